"""Reports where the Raft's threads and coroutines wait, to explain a stall.
A trace item is a JSON object for raftsim that describes one wait or lock holder."""

import collections
import gc
import sys
from collections.abc import Iterable
from types import CoroutineType, FrameType

from .frames import is_raft_frame, json_of, raft_stack, walk_up
from .pipe import Json
from .scheduler import Scheduler, Task
from .threads import Lock, QuietLock

BLOCKING_CODE = Scheduler.block.__code__, Scheduler.end_step.__code__  # where tasks wait

# The functions in which the simulator, and not the Raft, holds a thread up.
PAUSING_CODE = Scheduler.pause.__code__, Scheduler.end_step.__code__

MANY_THREADS = 500  # this many waiting at one location are pointed out as a likely leak


def blocked_frames(tops: Iterable[FrameType]) -> dict[Task, FrameType]:
    """Returns the frame in which each task blocks, given each thread's innermost."""
    found = {}
    for top in tops:
        for frame in walk_up(top):
            if frame.f_code in BLOCKING_CODE:
                found[frame.f_locals["task"]] = frame
                break
    return found


def library_frames(frame: FrameType) -> list[FrameType]:
    """Returns the library frames that the Raft's code has called, innermost first."""
    frames: list[FrameType] = []
    for each in walk_up(frame):
        if is_raft_frame(each):
            return frames
        frames.append(each)
    return []


def awaited_lock(frames: list[FrameType]) -> Lock | None:
    """Returns the lock that the thread waits for without a timeout."""
    for frame in frames:
        if frame.f_code is QuietLock.acquire.__code__:
            lock = frame.f_locals["self"]
            if isinstance(lock, Lock) and frame.f_locals["timeout"] < 0:
                return lock
    return None


def name_of(frame: FrameType) -> str:  # describes the wait, as in "waits in recv()"
    name = frame.f_code.co_name
    return "sleeps" if name == "sleep" else f"waits in {name}()"


def holder_items(lock: Lock, task: Task, blocked: dict[Task, FrameType]) -> list[Json]:
    """Returns a list with the trace item about the holder of `lock`, if known."""
    if lock.owner is task:
        return [{"what": "holds", "text": "is that thread itself", "stack": []}]
    if lock.owner in blocked:
        return [{"what": "holds", "stack": json_of(raft_stack(blocked[lock.owner]))}]
    if lock.owner is not None and lock.owner.function is None:
        return [{"what": "holds", "text": "has ended", "stack": []}]
    return []


def thread_waits() -> list[Json]:  # trace items for blocked threads and lock holders
    items: list[Json] = []
    blocked = blocked_frames(sys._current_frames().values())
    for task in sorted(blocked, key=lambda task: task.number):
        frames = library_frames(blocked[task])
        if not frames or any(frame.f_code in PAUSING_CODE for frame in frames):
            continue
        lock = awaited_lock(frames)
        items.append({"what": "wait", "value": int(lock is not None),
                      "text": name_of(frames[-1]) if lock is None else "waits for a lock",
                      "stack": json_of(raft_stack(blocked[task]))})
        if lock is not None:
            items += holder_items(lock, task, blocked)
    counts = collections.Counter(str(item["stack"]) for item in items)
    for item in items:
        if item["what"] == "wait" and counts[str(item["stack"])] >= MANY_THREADS:
            item["text"] += ", like hundreds of others"
    return items


def coroutine_waits() -> list[Json]:
    """Returns a trace item for each chain of the Raft's suspended coroutines."""
    own = [thing for thing in gc.get_objects() if type(thing) is CoroutineType
           and thing.cr_suspended and thing.cr_frame and is_raft_frame(thing.cr_frame)]
    awaited = {id(coroutine.cr_await) for coroutine in own}
    items = []
    for outer in own:
        stack, inner = [], outer
        while id(outer) not in awaited and inner in own and inner.cr_frame:
            stack.append((inner.cr_code, inner.cr_frame.f_lineno))
            inner = inner.cr_await  # type: ignore[assignment]
        if stack:
            name = getattr(inner, "__qualname__", "")
            items.append({"what": "wait", "value": int(name == "Lock.acquire"),
                          "text": f"awaits {name}()" if name else "awaits a future",
                          "stack": json_of(reversed(stack))})
    return sorted(items, key=str)


def report() -> list[Json]:  # returns a trace item for each wait, and each lock's holder
    return thread_waits() + (coroutine_waits() if "asyncio" in sys.modules else [])
