"""Interrupts a run that takes too long. Windows has no interval timers, and uses a thread."""

from __future__ import annotations

import _thread
import contextlib
import signal
import sys
import time
from collections.abc import Iterator
from typing import Callable

REPEAT_SECONDS = 0.1  # after which a program that survives is interrupted again
POLL_SECONDS = 0.02
NEVER = float("inf")

Handler = Callable[[bool], None]  # its argument is true if the run was waiting


class SignalTimer:
    def on_expiry(self, handler: Handler | None) -> None:
        """Sets the handler. Without one, the process ends."""
        for number in (signal.SIGPROF, signal.SIGALRM):
            signal.signal(number, signal.SIG_DFL)
            if handler:
                signal.signal(number, lambda n, _: handler(n == signal.SIGALRM))

    def start(self, cpu: float, wall: int) -> None:
        signal.setitimer(signal.ITIMER_PROF, cpu, REPEAT_SECONDS)
        signal.alarm(wall)

    def cancel(self) -> None:
        self.start(0, 0)

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        left = signal.setitimer(signal.ITIMER_PROF, 0)
        try:
            yield
        finally:
            signal.setitimer(signal.ITIMER_PROF, *left)


class ThreadTimer:
    def __init__(self) -> None:
        self.cpu_end = self.wall_end = NEVER
        self.waited = False
        self.sleep = time.sleep
        time.sleep = self.sleep_in_steps  # type: ignore[assignment]
        _thread.start_new_thread(self.watch, ())

    def sleep_in_steps(self, seconds: float) -> None:
        """Replaces time.sleep, which interrupt_main does not wake (python/cpython#74112)."""
        end = time.monotonic() + seconds
        self.sleep(min(seconds, POLL_SECONDS))  # a negative time is still an error
        while time.monotonic() < end:
            self.sleep(POLL_SECONDS)

    def watch(self) -> None:
        while True:
            self.sleep(POLL_SECONDS)
            waited = time.monotonic() > self.wall_end
            if waited or time.process_time() > self.cpu_end:
                self.waited = waited
                _thread.interrupt_main()
                self.sleep(REPEAT_SECONDS - POLL_SECONDS)

    def on_expiry(self, handler: Handler | None) -> None:
        signal.signal(signal.SIGINT, lambda *_: handler and handler(self.waited))

    def start(self, cpu: float, wall: int) -> None:
        self.cpu_end, self.wall_end = time.process_time() + cpu, time.monotonic() + wall

    def cancel(self) -> None:
        self.cpu_end = self.wall_end = NEVER

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        left, self.cpu_end = self.cpu_end - time.process_time(), NEVER
        try:
            yield
        finally:
            self.cpu_end = time.process_time() + left


def new_timer() -> SignalTimer | ThreadTimer:
    return ThreadTimer() if sys.platform == "win32" else SignalTimer()
