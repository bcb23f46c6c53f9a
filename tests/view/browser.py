"""Drives a headless Chromium for tests, by the DevTools protocol over pipes."""

import itertools
import json
import os
import shutil
import subprocess
import tempfile
import time

# These flags make Chromium headless, controlled by pipes, and free of background work.
CHROMIUM_FLAGS = (
    "--headless=new --no-sandbox --disable-gpu --no-first-run --disable-extensions "
    "--disable-background-networking --disable-component-update --disable-sync "
    "--disable-dev-shm-usage --remote-debugging-pipe"
).split()


def find():
    """Returns the path of the browser, or None if there is none."""
    return shutil.which("chromium") or shutil.which("chromium-browser")


class Browser:
    """One page, in a browser with a profile of its own."""

    def __init__(self, program, width=1400, height=900):
        self.profile = tempfile.mkdtemp()
        self.numbers = itertools.count(1)
        self.events = []
        self.rest = b""
        read_end, self.send_to = os.pipe()
        self.receive_from, write_end = os.pipe()
        self.process = subprocess.Popen(
            ["sh", "-c", f'exec "$@" 3<&{read_end} 4>&{write_end}', "sh", program,
             *CHROMIUM_FLAGS, f"--user-data-dir={self.profile}",
             f"--window-size={width},{height}", "about:blank"],
            pass_fds=(read_end, write_end),
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )
        os.close(read_end)
        os.close(write_end)
        self.session = None
        pages = self.call("Target.getTargets")["targetInfos"]
        page = next(target for target in pages if target["type"] == "page")
        self.session = self.call(
            "Target.attachToTarget", targetId=page["targetId"], flatten=True
        )["sessionId"]
        self.call("Page.enable")
        self.call("Runtime.enable")
        self.call("Network.enable")

    def close(self):
        """Ends the browser."""
        self.process.terminate()
        self.process.wait()
        os.close(self.send_to)
        os.close(self.receive_from)
        shutil.rmtree(self.profile, ignore_errors=True)

    def read(self):
        """Returns the next DevTools message from the browser."""
        while b"\0" not in self.rest:
            more = os.read(self.receive_from, 1 << 20)
            if not more:
                raise EOFError("the browser ended")
            self.rest += more
        text, self.rest = self.rest.split(b"\0", 1)
        return json.loads(text)

    def call(self, method, **parameters):
        """Calls a method by its name in the DevTools protocol."""
        number = next(self.numbers)
        message = {"id": number, "method": method, "params": parameters}
        if self.session is not None:
            message["sessionId"] = self.session
        os.write(self.send_to, json.dumps(message).encode() + b"\0")
        while True:
            response = self.read()
            if response.get("id") == number:
                if "error" in response:
                    raise RuntimeError(f"{method}: {response['error']['message']}")
                return response["result"]
            self.events.append(response)

    def open(self, url):
        """Loads the URL by way of an empty page, so that it is always reloaded."""
        self.call("Page.navigate", url="about:blank")
        self.call("Page.navigate", url=url)

    def evaluate(self, text):
        """Returns the value of an expression."""
        result = self.call(
            "Runtime.evaluate", expression=text, returnByValue=True, awaitPromise=True
        )
        if "exceptionDetails" in result:
            raise RuntimeError(f"{text}: {result['exceptionDetails']}")
        return result["result"].get("value")

    def wait_for(self, text, seconds=30):
        """Waits until the expression is true."""
        end = time.monotonic() + seconds
        while not self.evaluate(text):
            if time.monotonic() > end:
                raise TimeoutError(f"never true: {text}")
            time.sleep(0.02)

    def press(self, key, text=""):
        """Presses a key, such as "ArrowRight"; `text` is what it types."""
        for kind in ("keyDown", "keyUp"):
            self.call("Input.dispatchKeyEvent", type=kind, key=key, text=text)

    def click(self, x, y):
        """Clicks the left button at these coordinates of the window."""
        for kind in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left",
                      clickCount=1)

    def requests(self):
        """Returns the URLs that the pages have requested."""
        return [event["params"]["request"]["url"] for event in self.events
                if event.get("method") == "Network.requestWillBeSent"]

    def faults(self):
        """Returns the uncaught exceptions and log entries that the browser reported."""
        return [event["params"] for event in self.events
                if event.get("method") in ("Runtime.exceptionThrown", "Log.entryAdded")]
