"""Exchanges lines of JSON with the raftsim process, which drives this node.

In each step, raftsim sends an input, such as a timer, and the node answers by an output.
"""

import json
import os
from os import _exit, read, write
from typing import Any, NoReturn

Json = dict[str, Any]  # a JSON object

# The bytes that the first read() of a line asks for. Few, because Python allocates all.
FIRST_READ_SIZE = 4096

# The keys of an output whose values never need JSON escapes, and so can encode faster.
PLAIN_KEYS = {"accepted", "append", "commit", "deadline_us", "role", "sent_to",
              "snapshot", "term", "truncate", "unfinished", "vote"}


class Pipe:
    """The connection to raftsim. The sides take turns, so no input waits in a buffer."""

    def __init__(self) -> None:
        self.input_fd, self.output_fd = 0, 1  # the descriptors from and to raftsim
        self.owes_output = False  # whether the last input is still unanswered
        self.is_forked = False  # whether this is a child, forked for one start of a node
        self.is_traced = False  # whether the last input asks what each statement does
        self.suspicion: Json | None = None  # an unsent note that the user may have erred
        self.guesses: list[str] = []  # unsent notes to the user on what was assumed
        self.unsent: list[str] = []  # system calls that need no reply, not yet sent
        # The encoder is kept, because json.dumps() would make a new one for each call.
        parts: Any = json.encoder
        self.encode = parts.c_make_encoder(None, None, parts.encode_basestring_ascii,
                                           None, ":", ",", False, False, True)
        # This one does not look for what needs an escape, which is slow in long texts.
        self.encode_plain = parts.c_make_encoder(None, None, '"%s"'.__mod__,
                                                 None, ":", ",", False, False, True)
        self.decode = getattr(json.JSONDecoder(), "scan_once")

    def open(self) -> None:
        """Takes standard input and output away from the Raft."""
        self.input_fd, self.output_fd = os.dup(0), os.dup(1)
        nothing = os.open(os.devnull, os.O_RDWR)
        os.dup2(nothing, 0)
        os.dup2(nothing, 1)

    def read_line(self, head: bytes = b"") -> Any:
        """Returns the next line's value. Ends the process at the end of the input.
        `head` is the part of the line that has been read already."""
        line = head or read(self.input_fd, FIRST_READ_SIZE)
        while line[-1:] != b"\n":
            if not (more := read(self.input_fd, FIRST_READ_SIZE + 16 * len(line))):
                _exit(0)
            line += more
        return self.decode(line.decode(), 0)[0]

    def write_line(self, value: Any, is_plain: bool = False) -> None:
        encode = self.encode_plain if is_plain else self.encode
        line = "".join((*self.unsent, *encode(value, 0), "\n")).encode()
        self.unsent.clear()
        try:
            while (size := write(self.output_fd, line)) < len(line):
                line = line[size:]
        except BrokenPipeError:
            _exit(0)

    def receive(self, ends: bool = True, head: bytes = b"") -> Json:
        """Returns the next input. With `ends`, the input "stop" ends the process."""
        event: Json = self.read_line(head)
        if event["input"] == "stop" and ends:
            self.send({})
            _exit(0)
        self.owes_output, self.is_traced = True, "watch" in event
        return event

    def send(self, output: Json) -> None:
        if self.suspicion is not None:
            output["doubt"], self.suspicion = self.suspicion, None
        if self.guesses and "error" not in output:
            output.get("declare", output)["guesses"], self.guesses = self.guesses, []
        self.owes_output = False
        self.write_line(output, "append" in output and output.keys() <= PLAIN_KEYS)

    def ask(self, *question: str | int) -> list[Any]:
        """Sends a question such as ("role", NAME) within a step; returns the reply."""
        self.write_line(question)
        reply: list[Any] = self.read_line()
        return reply

    def give_up(self, output: Json) -> NoReturn:
        """Answers each input by `output` from now on, which no 'except' can prevent."""
        if self.is_forked and "crashed" in output:
            output["stays_alive"] = True
        if self.owes_output:
            self.send(output)
        while True:
            self.receive()
            self.send(output)


pipe = Pipe()  # the process's only connection to raftsim
