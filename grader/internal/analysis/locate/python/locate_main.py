"""Searches for the fault in a student's Python program, on behalf of python.go.

It reads a JSON request from the socket on standard input. It then runs the edited programs
that the search in search.go asks for. Why it stopped early, if it did, goes to standard output
as JSON, and the log to standard error.
"""

from __future__ import annotations

import gc
import json
import os
import re
import sys
import time
import warnings
from typing import Any

from locate_coverage import observe
from locate_fixes import EditSource
from locate_guard import Guard
from locate_run import (
    CAN_FORK,
    Grader,
    InlineRunner,
    OutOfTime,
    Program,
    Runner,
    Trace,
    exact_runner,
)

MAX_MEMORY = 384 << 20
MAX_SOURCE = 64 << 10  # bytes of all files that run
# A program that uses one of these needs a process of its own for each run.
NEEDS_PROCESS = re.compile(
    rb"thread|_exit\(|atexit|signal|setrecursionlimit|__stdout__"
)
# Of those, these cannot be run in the driver at all.
ESCAPES_RUN = re.compile(rb"(?m)^\s*(?:import|from)\s[^#\n]*(?:thread|atexit|signal)|\b_exit\(|__stdout__")
# Imported once, if the program names them, and not in every run.
COMMON_MODULES = ("dataclasses", "enum", "heapq", "logging", "math")


class Search:
    """Serves the search, and records why it stopped early."""

    def __init__(self) -> None:
        self.answer: dict[str, object] = {}
        self.output, self.errors = os.dup(1), os.dup(2)  # runs redirect the originals
        os.dup2(os.open(os.devnull, os.O_WRONLY), 2)

    def log(self, text: str) -> None:
        os.write(self.errors, text.encode(errors="replace") + b"\n")

    def stop(self, code: str, reason: str) -> None:
        """Records why the search is incomplete; stopNote in python_answer.go has the codes."""
        self.answer["stopped"] = code
        self.log(reason)

    def limit_memory(self) -> None:
        if sys.platform == "win32":  # the limit of the Job Object applies
            return
        import resource

        try:
            resource.setrlimit(resource.RLIMIT_DATA, (MAX_MEMORY, MAX_MEMORY))
        except (ValueError, OSError) as error:  # macOS may refuse
            self.log(f"continuing without RLIMIT_DATA: {error}")

    def read_sources(self, program: Program, trace: Trace, allowed: bool) -> dict[str, bytes]:
        """Returns the files that the unedited program runs, or none if it cannot be edited."""
        coverage = observe(exact_runner(program), (), trace.text)
        if coverage.refused and allowed:
            program.guard.lift()
            return self.read_sources(program, trace, allowed=False)
        if coverage.refused:
            self.stop("refused", f"the guard refused: {coverage.refused}")
            return {}
        sources = {p: program.source(p) for p in coverage.lines}
        if sum(map(len, sources.values())) > MAX_SOURCE:
            self.stop("size", "the program is too large")
            return {}
        if not sources:
            self.log("the unedited program could not be traced")
        return sources

    def serve(self, source: EditSource) -> None:
        """Answers questions until the search is over."""
        grader = source.runner.program.grader
        question = grader.request()
        while question["ask"] != "finish":
            try:
                reply = source.answer(question)
            except OutOfTime:
                by_clock = time.monotonic() > source.runner.program.deadline
                self.stop("time" if by_clock else "cpu", "trying edits ran out of time")
                reply = {"out_of_time": True}
            question = grader.reply(reply)

    def run(self, program: Program, traces: list[Trace], request: Any) -> None:
        started, seconds = time.monotonic(), request["seconds"]
        if not CAN_FORK and any(map(ESCAPES_RUN.search, program.all_sources())):
            self.stop("process", "the program needs a process of its own")
            return
        sources = self.read_sources(program, traces[0], request["allow_edits"])
        if not sources:
            return
        runner = choose_runner(program, b"".join(sources.values()))
        source = EditSource(runner, sources, traces, request)
        program.deadline = started + seconds
        program.cpu_limit = request["cpu"] or float("inf")
        self.serve(source)
        self.log(f"trying edits took {time.monotonic() - started:.3f}s")


def choose_runner(program: Program, text: bytes) -> Runner:
    for name in COMMON_MODULES:
        if name.encode() in text:
            __import__(name)
    if program.argv[0] == "-m":
        __import__("runpy")
    gc.freeze()  # so that a child does not copy our memory to collect it
    return exact_runner(program) if NEEDS_PROCESS.search(text) else InlineRunner(program)


def main() -> None:
    warnings.simplefilter("ignore")
    grader = Grader()
    request = grader.request()
    traces = [Trace(i, text.encode()) for i, text in enumerate(request["traces"])]
    search, guard = Search(), Guard(request["writable"])
    search.limit_memory()
    try:
        if guard.install() or request["allow_edits"]:
            program = Program(request["folder"], request["argv"], guard, grader)
            search.run(program, traces, request)
        else:
            search.stop("unguarded", "this Python lacks the audit events")
    except OutOfTime:
        search.stop("time", "the driver ran out of time")
    except BaseException:  # noqa: BLE001
        import traceback  # it is slow to load

        search.stop("failed", traceback.format_exc())
    os.write(search.output, json.dumps(search.answer).encode())
    os._exit(0)  # without the finalizers of what edited programs left
