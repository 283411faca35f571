"""Run a program and, if it does not end, print the first line of its loop to standard error.

The arguments are those of the interpreter: a file, or -m and a module.
"""

from __future__ import annotations

import _thread
import os
import signal
import sys
import time
from types import FrameType
from typing import Any

from isrgrade_launch import run_as_main

CPU_SECONDS = 0.5
TRACED_LINES = 20000
executed: list[tuple[int, int, str]] = []


def trace(frame: FrameType, event: str, _: object) -> Any:
    """Record lines, then print the first of the outermost function that is still running."""
    if event == "line":
        depth = 0
        caller: FrameType | None = frame
        while caller:
            depth, caller = depth + 1, caller.f_back
        executed.append((depth, frame.f_lineno, frame.f_code.co_filename))
    if len(executed) == TRACED_LINES:
        _, line, file = min(executed)
        os.write(2, os.fsencode(f'\n  File "{file}", line {line}\n'))
        os._exit(1)
    return trace


def start_tracing(_: int, frame: FrameType | None) -> None:
    """Trace the frames that are running. One sample would name a different line each time."""
    while frame:
        frame.f_trace = trace
        frame = frame.f_back
    sys.settrace(trace)


def interrupt_later() -> None:
    """Wait for the CPU time to pass. This is a thread because Windows has no interval timers."""
    end = time.process_time() + CPU_SECONDS
    while time.process_time() < end:
        time.sleep(0.02)
    _thread.interrupt_main()


def main() -> None:
    """Run the program as the interpreter would."""
    signal.signal(signal.SIGINT, start_tracing)
    _thread.start_new_thread(interrupt_later, ())
    run_as_main(sys.argv[1:])
