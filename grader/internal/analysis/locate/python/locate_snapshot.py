"""Records a program's variables at the end of a run, and the lines that ran."""

from __future__ import annotations

import collections
import json
import os
import sys
import types
from typing import Any, NamedTuple

from locate_guard import Refused
from locate_run import STOPPED_RUN_COST, Edited, Program, Runner, read_at, scratch_file

MAX_DEPTH = 4
MAX_VALUES = 2000
MAX_ITEMS = 64
MAX_LINE = 4096
ANY_KEY = "[*]"  # stands for a numeric index or key in a path such as followers[*].leo
CO_OPTIMIZED = 1  # the flag in the code of a function, as opposed to a class body


class Snapshot(NamedTuple):
    # By path and by the key that ANY_KEY in the path stands for ("" without one):
    # a number, None, or the members of a collection as text.
    values: dict[str, dict[str, int | list[str] | None]]
    scopes: dict[str, str]  # the scope_id of the function or module of each path
    counts: dict[str, dict[str, int]]  # how often each line of each file ran
    last_line: str  # of the output
    crashed: bool
    refused: str  # the operation that it crashed on, if the guard refused one


def scope_id(code: types.CodeType) -> str:
    return f"{code.co_filename}:{code.co_firstlineno}:{code.co_name}"


class Recorder:
    def __init__(self, program: Program, count_lines: bool) -> None:
        self.program = program
        self.count_lines = count_lines
        self.counts: dict[str, dict[str, int]] = {}
        self.calls: dict[types.CodeType, int] = collections.Counter()
        self.frames: dict[types.CodeType, dict[str, Any]] = {}
        self.modules = {"__main__", "types"}  # whose objects are looked into
        self.values: dict[str, dict[str, int | list[str] | None]] = {}
        self.scopes: dict[str, str] = {}
        self.visited = 0

    def call(self, frame: types.FrameType, _event: str, _arg: object) -> Any:
        if not self.program.owns(frame.f_code.co_filename):
            return None
        frame.f_trace_lines = self.count_lines
        return self.trace

    def trace(self, frame: types.FrameType, event: str, _: object) -> Any:
        code = frame.f_code
        if event == "line":
            counts = self.counts.setdefault(code.co_filename, collections.Counter())
            counts[str(frame.f_lineno)] += 1
        elif event == "return" and code.co_name == "<module>":
            self.modules.add(frame.f_globals["__name__"])
            self.calls[code] = 1
            # The variables of an imported module change after its frame returns.
            imported = frame.f_globals["__name__"] != "__main__"
            self.frames[code] = frame.f_globals if imported else dict(frame.f_globals)
        elif event == "return" and code.co_flags & CO_OPTIMIZED:
            self.calls[code] += 1
            self.frames[code] = dict(frame.f_locals)
            self.update_enclosing(code)
        return self.trace

    def update_enclosing(self, inner: types.CodeType) -> None:
        """Copies nonlocal variables to their function, which may have returned long ago."""
        for name in self.frames[inner].keys() & inner.co_freevars:
            for outer, variables in self.frames.items():
                if name in outer.co_cellvars:
                    variables[name] = self.frames[inner][name]

    def collect(self) -> dict[str, dict[str, int | list[str] | None]]:
        """Collects the state: it lives in the frames that ran once, such as main."""
        for code, variables in reversed(list(self.frames.items())):
            if self.calls[code] == 1:
                for name, value in list(variables.items()):
                    if not name.startswith(("__", ".")):
                        self.add(name, "", value, 0)
                added = self.values.keys() - self.scopes.keys()
                self.scopes.update(dict.fromkeys(added, scope_id(code)))
        return self.values

    def add(self, path: str, key: str, value: object, depth: int) -> None:
        self.visited += 1
        if depth > MAX_DEPTH or self.visited > MAX_VALUES:
            return
        if isinstance(value, float) and value.is_integer():
            value = int(value)
        if value is None or isinstance(value, int):
            self.values.setdefault(path, {}).setdefault(key, value)
            return
        if isinstance(value, (set, frozenset, list, tuple, dict)):
            if len(value) > MAX_ITEMS:
                return
            if not key:
                members = sorted(map(self.label, value))
                self.values.setdefault(path, {}).setdefault(key, members)
        for step, child in self.children(value):
            if not key and step[0] == "[" and step.strip("[]'").isdigit():
                self.add(path + ANY_KEY, step[1:-1], child, depth + 1)
            if key or not step.strip("[]'").isdigit():
                self.add(path + step, key, child, depth + 1)

    def label(self, member: object) -> str:
        """Names a member of a collection. An object's first field is usually its id."""
        first = next((child for _, child in self.children(member)), member)
        return str(first)[:20] if isinstance(first, (int, str)) else "?"

    def children(self, value: object) -> list[tuple[str, object]]:
        if isinstance(value, dict):
            keys = [key for key in value if isinstance(key, (int, str))]
            return [(f"[{key!r}]", value[key]) for key in keys]
        names = getattr(value, "_fields", ()) if isinstance(value, tuple) else ()
        if isinstance(value, (list, tuple)) and not names:
            return [(f"[{i}]", item) for i, item in enumerate(value)]
        kind = value if isinstance(value, type) else type(value)
        if not names and kind.__module__ in self.modules:
            names = [
                *getattr(value, "__dict__", ()),
                *vars(kind),
            ]  # with class defaults
        fields = [name for name in dict.fromkeys(names) if not name.startswith("__")]
        plain = [n for n in fields if not isinstance(getattr(kind, n, 0), property)]
        return [("." + name, getattr(value, name, None)) for name in plain]


def interrupt(_waited: bool) -> None:
    raise KeyboardInterrupt


def last_line(descriptor: int) -> str:
    start = max(0, os.fstat(descriptor).st_size - MAX_LINE)
    text = read_at(descriptor, start, MAX_LINE).decode(errors="replace")
    return text.rstrip().rpartition("\n")[2]


def observe(
    runner: Runner, edited: Edited, text: bytes, count_lines: bool
) -> Snapshot | None:
    """Runs the program on an input. An endless loop counts as a crash."""

    def work() -> None:
        recorder, crashed, refused = Recorder(runner.program, count_lines), False, ""
        with open(os.dup(1), "w", encoding="utf-8") as out:
            with open(scratch_file(), "rb") as printed:
                os.dup2(printed.fileno(), 1)
            runner.program.timer.on_expiry(interrupt)
            sys.settrace(recorder.call)
            try:
                runner.execute(edited)
            except BaseException as error:  # noqa: BLE001
                crashed = True
                refused = str(error) if isinstance(error, Refused) else ""
                runner.runs += STOPPED_RUN_COST * isinstance(error, KeyboardInterrupt)
            sys.settrace(None)
            values, scopes, counts = recorder.collect(), recorder.scopes, recorder.counts
            found = Snapshot(values, scopes, counts, last_line(1), crashed, refused)
            out.write(json.dumps(found))

    output = runner.run(text, work)
    return Snapshot(*json.loads(output)) if output else None
