"""Operates Vault for vault.json: `init HOST...` or `unseal HOST`."""
import http.client
import json
import pathlib
import sys
import time
from typing import Any

KEY_FILE = pathlib.Path("unseal-key")


def ask(host: str, path: str, body: object = None, token: str = "") -> Any:
    """Repeats a request to Vault's API until it works; returns the reply."""
    while True:
        connection = http.client.HTTPConnection(host, 8200, timeout=10)
        try:
            connection.request("GET" if body is None else "POST", "/v1/" + path,
                               None if body is None else json.dumps(body),
                               {"X-Vault-Token": token})
            reply = connection.getresponse()
            if reply.status < 300:
                return json.loads(reply.read() or "{}")
            print(path, reply.read(), flush=True)
        except (OSError, http.client.HTTPException):
            pass
        connection.close()
        time.sleep(0.2)


def init(first: str, *others: str) -> None:
    keys = ask(first, "sys/init", {"secret_shares": 1, "secret_threshold": 1})
    root = keys["root_token"]
    KEY_FILE.write_text(keys["keys"][0])
    unseal(first)
    ask(first, "sys/mounts/kv", {"type": "kv"}, root)
    ask(first, "auth/token/create", {"id": "raftsim"}, root)
    for host in others:
        ask(host, "sys/storage/raft/join",
            {"leader_api_addr": f"http://{first}:8200"})
        unseal(host)
    while len(ask(first, "sys/storage/raft/autopilot/state", None,
                  root)["data"]["voters"]) <= len(others):
        time.sleep(1)


def unseal(host: str) -> None:
    ask(host, "sys/unseal", {"key": KEY_FILE.read_text()})


if sys.argv[1] == "init":
    init(*sys.argv[2:])
else:
    unseal(sys.argv[2])
