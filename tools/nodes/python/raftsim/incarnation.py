"""Runs one incarnation of a node, from a start to a crash, in a forked process.

In each step, raftsim sends one input, such as a timer, and the node sends one output.
"""

import errno
import functools
import gc
import inspect
import os
import signal as signals
import sys
from os import _exit, fork, waitpid
from typing import Any, NoReturn

from . import busy_loops, frames, prints, problems
from .addresses import addresses
from .admin_requests import AdminRequests, members_in
from .channels import traffic
from .clock import wall
from .declaration import declare, features_of, timeouts_us
from .forks import forks
from .machine import machine
from .marks import marks
from .node import Node
from .observer import Observer
from .patching import replace
from .paths import paths
from .pipe import Json, pipe
from .preemption import Preemptor
from .preload import preload
from .process import process
from .proposals import Proposals
from .randomness import entropy
from .scheduler import Signal, scheduler
from .service import Service
from .threads import threads
from .tracing import Tracer
from .unseen import watcher

MAX_START_US = 60_000_000  # how long the Raft may sleep while it starts up
MAX_START_TIMEOUTS = 10  # that limit grows by this many longest election timeouts

# Within this many election timeouts, a node must listen on its port in Node.address().
TIMEOUTS_TO_LISTEN = 3

# The steps between garbage collections. It is fixed, because finalizers close sockets.
STEPS_PER_GC = 200

# To save time, a non-leader is quiet after this many timer steps in a row without a send.
STEPS_UNTIL_QUIET = 2
# A quiet node is woken at most this often per shortest election timeout, or per the
# difference between the longest and the shortest one, if that is less.
QUIET_TICKS = 10

# After this many such steps in a row, raftsim is told where the thread waits.
STEPS_UNTIL_POLLING = 3

NEVER_US = 10**13  # a duration longer than any run


def begin_debugger(stop: Json) -> None:
    """Starts pdb, to stop at the "function" and "line" in `stop`. Its import is slow."""
    from .debug import Debugger
    scheduler.on_resume = Debugger(stop).resume


class Incarnation:  # runs the user's Node, and answers each input with one output
    def __init__(self, kind: type[Node], start: Json) -> None:
        self.event: Json | None = None  # the input received but not yet handled, if any
        self.output: Json = {}  # what this step will send to raftsim
        self.changed: list[Signal] = []  # the wait queues that this input wakes
        self.starting = True  # whether the node has yet to send its first output
        # The steps so far, and the timer steps in a row that have sent nothing.
        self.n_steps = self.n_quiet_steps = 0
        # The longest timeout and the number of threads that raftsim was last told.
        self.reported_wait_us = self.reported_threads = 0
        self.born_us = start["now_us"]  # the simulated time of this start
        me, seed = start["node"], start["seed"]
        node = self.node = kind()
        node.me, node.nodes = me, list(range(1, start["nodes"] + 1))
        node.peers = [other for other in node.nodes if other != me]
        node.first_start = start["life"] == 1
        has_members = "members" in features_of(kind)
        if has_members:
            node.members = members_in(start)
        shortest_us, self.longest_us = timeouts_us(kind)  # the election timeouts
        # The least time between two wake-ups of a quiet node.
        self.quiet_us = min(shortest_us, self.longest_us - shortest_us) // QUIET_TICKS
        prints.Prints.node = me
        prints.Prints.is_sent = "prints" in start
        wall.day_us = start["day_us"]
        threads.tolerated = node.tolerated
        entropy.begin(seed)
        process.begin(me, start["life"])
        addresses.begin(me, {other: node.address(other) for other in node.nodes})
        scheduler.begin(seed + 1, self.born_us, shortest_us, self.idle)
        machine.begin()
        if node.segment_size != Node.segment_size:
            machine.call("segment", node.segment_size)
        self.observer = Observer(node)  # the reader of the Raft's state
        self.observer.has_members = has_members
        self.admin_requests = AdminRequests(self.observer)  # membership and transfers
        self.proposals = Proposals(self.observer)  # the handler of commands for the log
        self.service = Service(self.proposals)  # the handler of key-value requests
        traffic.after_write = self.after_write
        end_us = start.get("preempts_until_us")
        self.preemptor = Preemptor(self.observer, seed + 2, end_us) if end_us else None
        problems.before_crash.append(marks.report)
        self.tracer: Tracer | None = None  # the recorder of what each statement does
        self.update_tracer()
        if "debug" in start:
            begin_debugger(start["debug"])

    def run(self) -> NoReturn:
        """Calls the user's start(), then blocks for ever, so that its threads go on."""
        if scheduler.on_resume is not None:
            scheduler.on_resume()
        try:
            result = self.node.start()
            if inspect.iscoroutine(result):
                import asyncio
                loop = asyncio.new_event_loop()
                asyncio.set_event_loop(loop)
                loop.run_until_complete(result)
                loop.run_forever()
        except BaseException as error:
            if not isinstance(error, SystemExit) or error.code:
                if self.starting and self.is_started_wrongly(error):
                    text = problems.text_of("start()", error, problems.advice_for(error))
                    problems.suspect("commands", text)
                problems.crashed(error)
        while True:
            scheduler.block((), None)

    def is_started_wrongly(self, error: BaseException) -> bool:
        """Tells whether the user's start() may be to blame, not the Raft: if node 1 fails
        its first start, or the last node fails a lookup, as when counting from 0."""
        node = self.node
        if isinstance(error, OSError) and error.errno in (errno.EIO, errno.ENOSPC):
            return False  # a fault of the disk
        return node.first_start and (
            node.me == 1 or node.me == node.nodes[-1] and isinstance(error, LookupError))

    def idle(self) -> None:
        """Does one thing that may wake a thread, when none can run."""
        try:
            if self.event is not None:
                if not scheduler.advance(self.event["now_us"] + scheduler.ahead_us):
                    event, self.event = self.event, None
                    self.take(event)
                    if not scheduler.runnable:
                        self.finish_step()
            else:
                self.finish_step()
        except Exception as error:
            problems.raised("the kit", error)

    def after_write(self, node: int) -> None:
        """After a send to `node`, ends the step if the term, vote or role has changed,
        because raftsim has to see each state in which the Raft has sent something."""
        if pipe.is_traced and self.tracer is not None:
            self.tracer.note_send(node)
        if not (self.starting or scheduler.current is scheduler.observer) and (
                scheduler.observe(self.observer.has_changed)):
            scheduler.end_step()

    def take(self, event: Json) -> None:  # handles one input
        kind = event["input"]
        self.n_quiet_steps = self.n_quiet_steps + 1 if kind == "timer" else 0
        if "day_us" in event:
            wall.day_us = event["day_us"]
        if kind == "ready":
            for signal in self.changed:
                signal.notify()
            machine.take_results(event["done"])
        elif kind == "command" and self.observer.role == "leader":
            self.output["accepted"] = True
            self.proposals.propose(event["command"])
        elif kind == "command":
            self.output["rejected"] = 0
        elif kind in ("write", "append", "delete", "read", "snapshot"):
            self.service.take(event)
        elif kind in ("change", "transfer"):
            self.admin_requests.take(event, self.output)
        elif not (traffic.has_sent and traffic.has_heard):
            self.check_peers()
        if scheduler.spinning:
            scheduler.spinning.notify()
        self.n_steps += 1
        if self.n_steps % STEPS_PER_GC == 0:
            gc.collect(2 if self.n_steps % (25 * STEPS_PER_GC) == 0 else 0)

    def finish_step(self) -> None:  # sends the output, and receives the next input
        output = self.output
        if scheduler.has_run:
            state = self.state_at_start() if self.starting else self.state()
            if state is None:
                return
            self.observer.update(state, traffic.sent_to, output)
        if traffic.sent_to:
            output["sent_to"] = sorted(traffic.sent_to)
            traffic.sent_to.clear()
            self.n_quiet_steps = 0
        if self.n_quiet_steps == STEPS_UNTIL_POLLING and scheduler.has_run:
            frames.report_poll(output)
        self.observer.report(output)
        self.service.report(output)
        if self.preemptor is not None:
            self.preemptor.report(output)
        marks.report(output)
        if watcher.watches:
            watcher.look(self.longest_us)
        if threads.endings:
            threads.report(output)
        if machine.write_back is not None and scheduler.has_run:
            machine.write_back()
        output["deadline_us"] = self.deadline_us() - scheduler.ahead_us
        if scheduler.longest_wait_us > self.reported_wait_us:
            self.reported_wait_us = scheduler.longest_wait_us
            output["longest_wait_us"] = min(self.reported_wait_us, NEVER_US)
        if not -3 < len(threads.active) - self.reported_threads < 3:
            output["threads"] = self.reported_threads = len(threads.active)
        if pipe.is_traced and self.tracer is not None:
            output["watched"] = self.tracer.report()
        self.output, scheduler.has_run = {}, False
        pipe.send(output)
        self.event = pipe.receive()
        if pipe.is_traced or self.tracer is not None:
            self.update_tracer()
        if "debug" in self.event:
            begin_debugger(self.event["debug"])
        # Timers come first, and the replies to their calls are newer than these events.
        self.changed = machine.take_input(self.event)

    def update_tracer(self) -> None:
        if pipe.is_traced:
            self.tracer = self.tracer or Tracer(self.observer, self.preemptor)
            self.tracer.begin()
        elif self.tracer is not None:
            self.tracer.end()

    def deadline_us(self) -> int:  # the instant at which raftsim has to wake the node
        now_us, timer = scheduler.now_us, scheduler.next_timer()
        deadline_us = timer[4] if timer else now_us + NEVER_US
        scheduler.slack_us = scheduler.tick_us
        if (self.n_quiet_steps >= STEPS_UNTIL_QUIET and self.observer.role != "leader"
                and not scheduler.unfinished and self.quiet_us > scheduler.tick_us):
            scheduler.slack_us = self.quiet_us
            deadline_us = max(deadline_us, now_us + self.quiet_us)
        return max(deadline_us, now_us)

    def state(self) -> Any:
        try:
            state = self.node.state()
        except Exception as error:
            # A wrong name shows when the file first reads a candidate or a leader.
            self.observer.refuse_error(
                isinstance(error, (AttributeError, LookupError))
                and self.observer.may_be_in_first_election(), "state()", error)
        if state is None:
            problems.invalid("state() returned None after it had returned a state")
        return state

    def state_at_start(self) -> Any:
        """Returns what the Raft has recovered, or None to go on. Until that can be read,
        and the Raft uses the network, sleeps take none of raftsim's time."""
        state, error = None, None
        try:
            state = self.node.state()
        except Exception as raised:
            error = raised
        timer = scheduler.next_timer()
        limit_us = self.born_us + MAX_START_US + MAX_START_TIMEOUTS * self.longest_us
        if state is None or not (traffic.ports or traffic.has_sent):
            if timer is not None and timer[0] <= limit_us:
                scheduler.advance(timer[0])
                skipped_us = scheduler.now_us - self.born_us - scheduler.ahead_us
                scheduler.ahead_us += skipped_us
                machine.call("skip", skipped_us)
                return None
        advice = ("It is called as soon as start() blocks. If a constructor never "
                  "returns, get its object with self.find('ClassName').")
        if error is not None:
            self.observer.refuse_error(self.node.first_start, "state()", error, advice)
        if state is None:
            self.observer.refuse(self.node.first_start,
                                 "state() never returned anything but None", advice)
        self.starting = False
        paths.end_start()
        return state

    def check_peers(self) -> None:
        """Flags wrong addresses, so that they are not reported as a stalled Raft."""
        age_us = scheduler.now_us - scheduler.ahead_us - self.born_us
        if not (self.node.peers and self.node.first_start):
            return
        own = [port for _, port in addresses.given[self.node.me]]
        ports = list(dict.fromkeys(traffic.ports))
        given = f"address({self.node.me}) is {self.node.address(self.node.me)!r}"
        advice = "Define address(self, node) to return the host and port of each node."
        if addresses.unknown and not traffic.has_sent and age_us > self.longest_us:
            problems.suspect(
                "commands", f"node {self.node.me} reaches no other node: it has tried "
                f"{', '.join(addresses.unknown)}, but {given}. {advice}")
        if not set(own) & set(ports) and age_us > TIMEOUTS_TO_LISTEN * self.longest_us:
            problems.suspect(
                "commands", f"node {self.node.me} listens on {ports or 'no port'}, but "
                f"{given}. start() must start the server. {advice}")


@functools.cache
def prepare_forks() -> None:
    """Does once what each incarnation would otherwise repeat."""
    preload(problems.GLUE)
    gc.disable()
    replace(gc, enable=lambda: None)
    gc.collect()
    gc.freeze()


def run(kind: type[Node]) -> NoReturn:
    """Runs the user's class `kind` until raftsim ends. Each incarnation is a fork of this
    process, and so begins with the imports done, and with nothing of an earlier one."""
    declaration = declare(kind)
    frames.glue_names += [f"{base.__qualname__}." for base in kind.__mro__]
    entropy.check_imports()
    busy_loops.count_in_loaded(problems.GLUE)
    while "life" not in (start := forks.receive()):
        if start["input"] == "fork":
            prepare_forks()
            forks.answer()
        else:
            pipe.send({"declare": declaration} if start["input"] == "start" else {})
    prepare_forks()
    while child := fork():
        status = os.waitstatus_to_exitcode(waitpid(child, 0)[1])
        if status != 0:
            _exit(status if status > 0 else 128 - status)
        start = pipe.receive()
    sys.argv[1:], pipe.is_forked = [], True
    signals.signal(signals.SIGWINCH, problems.show_stack)
    Incarnation(kind, start).run()
