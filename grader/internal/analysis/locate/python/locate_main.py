"""Searches for the fault in a student's Python program, on behalf of python.go.

It reads a JSON request from the socket on standard input. It then runs the edited programs
that the search in search.go asks for, and looks for the first variable that differs from the
reference's state. The answer goes to standard output as JSON, and the log to standard error.
"""

from __future__ import annotations

import contextlib
import gc
import json
import os
import re
import sys
import time
import warnings
from collections.abc import Iterator
from typing import Any

from locate_fixes import EditSource
from locate_guard import Guard
from locate_match import collect, match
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
from locate_snapshot import observe
from locate_state import first_wrong

MAX_MEMORY = 384 << 20
EDITS_SHARE = 0.85  # of the time; the rest is for the variables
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
    """Fills in the answer step by step, so that it keeps what was found in time."""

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

    @contextlib.contextmanager
    def phase(self, name: str) -> Iterator[None]:
        """Times a phase, and ends it when it runs out of time."""
        started = time.monotonic()
        try:
            yield
        except OutOfTime:
            self.stop("time", f"{name} ran out of time")
        self.log(f"{name} took {time.monotonic() - started:.3f}s")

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
        snapshot = observe(exact_runner(program), (), trace.text(), count_lines=True)
        if snapshot and snapshot.refused and allowed:
            program.guard.lift()
            return self.read_sources(program, trace, allowed=False)
        if snapshot and snapshot.refused:
            self.stop("refused", f"the guard refused: {snapshot.refused}")
            return {}
        sources = {p: program.source(p) for p in (snapshot.counts if snapshot else ())}
        if sum(map(len, sources.values())) > MAX_SOURCE:
            self.stop("size", "the program is too large")
            return {}
        if not sources:
            self.log("the unedited program could not be traced")
        return sources

    def serve(self, source: EditSource) -> Any:
        """Answers questions until the search sends its result, which it returns."""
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
        return question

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
        program.deadline = started + EDITS_SHARE * seconds
        program.cpu_limit = request["cpu"] or float("inf")
        with self.phase("trying edits"):
            found = self.serve(source)
        if not found["traces"]:
            return
        program.deadline, program.cpu_limit = started + seconds, float("inf")
        fixed = source.compile([source.edits[i] for i in found["edits"]]) or ()
        with self.phase("comparing variables"):
            # A fixed program shows what each variable means, on every trace.
            matched = match(collect(runner, fixed, traces[: request["cases"]]))
            for trace in (traces[i] for i in found["traces"]):
                wrong = first_wrong(runner, sources, trace, matched)
                if not wrong:
                    continue
                # A variable that stays wrong in a run that passes is harmless.
                if not runner.passes(fixed, trace) or wrong.corrected_by(runner, fixed):
                    self.answer["state"] = wrong.answer(runner, sources)
                    self.answer["trace"] = trace.number
                return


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
    traces = [Trace(i, **trace) for i, trace in enumerate(request["traces"])]
    search, guard = Search(), Guard(request["writable"])
    search.limit_memory()
    try:
        if guard.install() or request["allow_edits"]:
            program = Program(request["folder"], request["argv"], guard, grader)
            with search.phase("the driver"):
                search.run(program, traces, request)
        else:
            search.stop("unguarded", "this Python lacks the audit events")
    except BaseException:  # noqa: BLE001
        import traceback  # it is slow to load

        search.stop("failed", traceback.format_exc())
    os.write(search.output, json.dumps(search.answer).encode())
    os._exit(0)  # without the finalizers of what edited programs left
