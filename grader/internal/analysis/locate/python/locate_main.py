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
import resource
import time
import warnings
from collections.abc import Iterator
from typing import Any

from locate_edits import Edit
from locate_fixes import EditSource
from locate_guard import Guard
from locate_match import collect, match
from locate_run import Grader, InlineRunner, OutOfTime, Program, Runner, Trace
from locate_snapshot import observe
from locate_state import first_wrong

MAX_STOPPED_COST = 200  # of runs that hang, while finding the traces that fail
MAX_MEMORY = 384 << 20
EDITS_SHARE = 0.7  # of the time; the rest is for confirming and for the variables
MAX_SOURCE = 64 << 10  # bytes of all files that run
# A program that uses one of these needs a process of its own for each run.
NEEDS_PROCESS = re.compile(
    rb"thread|_exit\(|atexit|signal|setrecursionlimit|__stdout__"
)
# Imported once, if the program names them, and not in every run.
COMMON_MODULES = ("dataclasses", "enum", "heapq", "logging", "math")


def describe_edit(sources: dict[str, bytes], edit: Edit) -> dict[str, object]:
    lines = [line.rstrip(b"\r\n").decode(errors="replace") for line in edit.lines]
    text = lines[0]
    if edit.note:
        old = sources[edit.path].splitlines()[edit.line - 1]
        text = f"{old.decode(errors='replace')}  # {edit.note}"
    patch = {"line": edit.start + 1, "delete": edit.end - edit.start, "insert": lines}
    place = {"file": edit.path, "line": edit.line}
    return {**place, "text": text, "change": edit.change, "patch": patch}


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
        try:
            resource.setrlimit(resource.RLIMIT_DATA, (MAX_MEMORY, MAX_MEMORY))
        except (ValueError, OSError) as error:  # macOS may refuse
            self.log(f"continuing without RLIMIT_DATA: {error}")

    def read_sources(self, program: Program, trace: Trace) -> dict[str, bytes]:
        """Returns the files that the unedited program runs, or none if it cannot be edited."""
        snapshot = observe(Runner(program), (), trace.text(), count_lines=True)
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

    def serve(self, source: EditSource, failing: list[Trace], deadline: float) -> Any:
        """Answers questions until the search sends its result, which it returns.

        The deadline applies from the first confirmation on.
        """
        program = source.runner.program
        reply: dict[str, object] = {"failing": [trace.number for trace in failing]}
        while True:
            question = program.grader.reply({**reply, "runs": source.runner.runs})
            if question["ask"] in ("confirm", "finish"):
                program.deadline = deadline
            if question["ask"] == "finish":
                return question
            try:
                reply = source.answer(question)
            except OutOfTime:
                self.stop("time", "trying edits ran out of time")
                reply = {"out_of_time": True}

    def run(self, program: Program, traces: list[Trace], request: Any) -> None:
        started, seconds = time.monotonic(), request["seconds"]
        sources = self.read_sources(program, traces[0])
        if not sources:
            return
        runner = choose_runner(program, b"".join(sources.values()))
        program.deadline = started + EDITS_SHARE * seconds
        failing = list(failures(runner, traces))
        if not any(trace.required for trace in failing):
            self.log("the unedited program passes every required trace here")
            return
        source = EditSource(runner, sources, traces, request["runs"])
        with self.phase("trying edits"):
            found = self.serve(source, failing, started + seconds)
        self.log(f"{len(source.edits)} edits were listed, for {runner.runs} runs")
        ids = found["edits"]
        described = [describe_edit(sources, source.edits[i]) for i in ids]
        self.answer.update(fixes=described, joint=found["joint"], partial=found["partial"])
        examples = [t for t in failing if t.number < request["examples"]]
        alone = [(fix, source.compile([i])) for fix, i in zip(described, ids)]
        fixed = source.compile(ids if found["joint"] else ids[:1])
        with self.phase("running each edit alone"):
            for fix, code in alone:
                fix["passes"] = [t.number for t in examples if runner.passes(code, t)]
        with self.phase("comparing variables"):
            # A fixed program shows what each variable means, on every trace.
            matched = match(collect(runner, fixed, traces))
            for trace in examples or failing[:1]:
                wrong = first_wrong(runner, sources, trace, matched)
                if wrong:
                    for fix, code in alone:
                        fix["corrects"] = wrong.corrected_by(runner, code)
                    self.answer["state"] = wrong.answer(runner, sources)
                    self.answer["trace"] = trace.number
                    return


def failures(runner: Runner, traces: list[Trace]) -> Iterator[Trace]:
    """Yields the traces that fail. Once several runs hung, it assumes that the rest fail."""
    for trace in traces:
        if runner.runs > len(traces) + MAX_STOPPED_COST or not runner.passes((), trace):
            yield trace


def choose_runner(program: Program, text: bytes) -> Runner:
    for name in COMMON_MODULES:
        if name.encode() in text:
            __import__(name)
    if program.argv[0] == "-m":
        __import__("runpy")
    gc.freeze()  # so that a child does not copy our memory to collect it
    return Runner(program) if NEEDS_PROCESS.search(text) else InlineRunner(program)


def main() -> None:
    warnings.simplefilter("ignore")
    grader = Grader()
    request = grader.request()
    traces = [Trace(i, **trace) for i, trace in enumerate(request["traces"])]
    search, guard = Search(), Guard(request["writable"])
    search.limit_memory()
    try:
        if guard.install():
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
