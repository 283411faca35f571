"""Answers one request of python.go: JSON on standard input and standard output.

Standard error gets the lines for the debug log.
"""

from __future__ import annotations

import contextlib
import gc
import itertools
import json
import os
import re
import resource
import sys
import time
import types
import warnings
from collections.abc import Iterator

from locate_edits import Edit, Editor
from locate_guard import Guard
from locate_match import collect, match
from locate_run import InlineRunner, OutOfTime, Program, Runner, Trace, compiled
from locate_snapshot import observe
from locate_state import first_wrong

MAX_FIXES = 3
CONFIRM_EVERY = 8  # a fix runs again on every 8th trace, in a process of its own
MAX_MEMORY = 384 << 20
EDITS_SHARE = 0.75  # of the time; the rest is for the variables
MAX_SOURCE = 64 << 10  # bytes of all files that run
# A program that uses one of these needs a process of its own for each run.
NEEDS_PROCESS = re.compile(
    rb"thread|_exit\(|atexit|signal|setrecursionlimit|__stdout__"
)
# Imported once, if the program names them, and not in every run.
COMMON_MODULES = ("dataclasses", "enum", "heapq", "logging", "math")


def passes_all(runner: Runner, code: types.CodeType, traces: list[Trace]) -> bool:
    """Moves a trace that fails to the front: it is likely to fail the next edit too."""
    for i, trace in enumerate(traces):
        if not runner.passes(code, trace):
            traces.insert(min(i, 1), traces.pop(i))
            return False
    return True


def find_fixes(
    runner: Runner, sources: dict[str, bytes], traces: list[Trace], runs: int
) -> Iterator[Edit]:
    """Yields edits of different lines that pass all traces. The first trace fails."""
    seen = observe(runner, None, traces[0].text(), count_lines=True)
    counts = seen.counts if seen else {}
    editors = [Editor(p, sources, set(map(int, counts.get(p, ())))) for p in sources]
    fixes: set[tuple[str, int]] = set()
    tried, confirmer = set(map(hash, sources.values())), Runner(runner.program)
    sample = traces[::CONFIRM_EVERY]
    for edits in zip(*(editor.rounds() for editor in editors)):
        for edit in itertools.chain(*edits):
            if runner.runs >= runs or len(fixes) == MAX_FIXES:
                return
            runner.program.check_deadline()
            if (edit.path, edit.line) in fixes or hash(edit.source) in tried:
                continue
            tried.add(hash(edit.source))
            code = compiled(edit.path, edit.source)
            if code is None:
                runner.runs += 1
            elif passes_all(runner, code, traces) and passes_all(
                confirmer, code, sample
            ):
                fixes.add((edit.path, edit.line))
                yield edit
        if fixes:
            return


def describe_fix(sources: dict[str, bytes], edit: Edit) -> dict[str, object]:
    line = (sources[edit.path] if edit.note else edit.source).splitlines()[
        edit.line - 1
    ]
    text = line.decode(errors="replace") + (f"  # {edit.note}" if edit.note else "")
    return {"file": edit.path, "line": edit.line, "text": text}


class Search:
    """Fills in the answer step by step, so that it keeps what was found in time."""

    def __init__(self) -> None:
        self.answer: dict[str, object] = {}
        self.output, self.errors = os.dup(1), os.dup(2)  # runs redirect the originals
        os.dup2(os.open(os.devnull, os.O_WRONLY), 2)

    def log(self, text: str) -> None:
        os.write(self.errors, text.encode(errors="replace") + b"\n")

    def stop(self, code: str, reason: str) -> None:
        """Records why the search is incomplete; pythonNote in python.go has the codes."""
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
        seen = observe(Runner(program), None, trace.text(), count_lines=True)
        if seen and seen.refused:
            self.stop("refused", f"the guard refused: {seen.refused}")
            return {}
        sources = {p: program.source(p) for p in (seen.counts if seen else ())}
        if sum(map(len, sources.values())) > MAX_SOURCE:
            self.stop("size", "the program is too large")
            return {}
        if not sources:
            self.log("the unedited program could not be traced")
        return sources

    def run(
        self, program: Program, traces: list[Trace], runs: int, seconds: float
    ) -> None:
        started = time.monotonic()
        sources = self.read_sources(program, traces[0])
        if not sources:
            return
        runner = choose_runner(program, b"".join(sources.values()))
        program.deadline = started + EDITS_SHARE * seconds
        failures = (t for t in traces if not runner.passes(None, t))
        failing = next(failures, None)
        if failing is None:
            self.log("the unedited program passes every trace here")
            return
        self.answer["trace"] = traces.index(failing)
        fixes: list[Edit] = []
        with self.phase("trying edits"):
            fixes.extend(find_fixes(runner, sources, [failing, *traces], runs))
        self.log(f"{len(fixes)} fixes after {runner.runs} of {runs} runs")
        self.answer["fixes"] = [describe_fix(sources, edit) for edit in fixes]
        program.deadline = started + seconds
        with self.phase("comparing variables"):
            # A fixed program shows what each variable means, on every trace.
            fixed = compiled(fixes[0].path, fixes[0].source) if fixes else None
            matched = match(collect(runner, fixed, traces))
            self.answer["state"] = first_wrong(runner, sources, failing, matched)


def choose_runner(program: Program, text: bytes) -> Runner:
    for name in COMMON_MODULES:
        if name.encode() in text:
            __import__(name)
    gc.freeze()  # so that a child does not copy our memory to collect it
    return Runner(program) if NEEDS_PROCESS.search(text) else InlineRunner(program)


def main() -> None:
    warnings.simplefilter("ignore")
    request = json.load(sys.stdin)
    traces = [Trace(**trace) for trace in request["traces"]]
    search, guard = Search(), Guard(request["writable"])
    search.limit_memory()
    try:
        if guard.install():
            program = Program(request["folder"], request["argv"], guard)
            with search.phase("the driver"):
                search.run(program, traces, request["runs"], request["seconds"])
        else:
            search.stop("unguarded", "this Python lacks the audit events")
    except BaseException:  # noqa: BLE001
        import traceback  # it is slow to load

        search.stop("failed", traceback.format_exc())
    os.write(search.output, json.dumps(search.answer).encode())
    os._exit(0)  # without the finalizers of what edited programs left
