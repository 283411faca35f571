"""Traces a run to see which lines write one variable.

Variables are compared by identity, not by name: two names can refer to one object, and one
attribute name to many.
"""

from __future__ import annotations

import ast
import collections
import contextlib
import json
import os
import sys
import types
from collections.abc import Iterator
from typing import Any, NamedTuple

from locate_edits import FUNCTIONS, own_nodes
from locate_origin import Call, Origin, Origins
from locate_run import WAIT_SECONDS, Program, Runner
from locate_snapshot import Recorder, scope_id

CPU_SECONDS = 2
COLLECTIONS = (set, frozenset, list, tuple, dict)
MUTATORS = {
    "add", "append", "clear", "difference_update", "discard", "extend", "insert", "pop",
    "remove", "update",
}  # fmt: skip


class Writes(NamedTuple):
    """What a run did to the variable. A line is "FILE:NUMBER"."""

    changes: list[tuple[list[str], str]]  # the Origin of each change of its value
    # The lines that were seen to refer to it as their target, and how often each ran so.
    writers: dict[str, int]


class Site(NamedTuple):
    line: int
    target: ast.expr
    mutates: bool  # the object, as opposed to assigning to the target


def sites(scope: ast.AST) -> Iterator[Site]:
    for node in own_nodes(scope):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
            if node.func.attr in MUTATORS:
                yield Site(node.lineno, node.func.value, True)
        elif isinstance(node, (ast.Name, ast.Attribute, ast.Subscript)):
            stores = not isinstance(node.ctx, ast.Load)
            if stores:
                yield Site(node.lineno, node, False)
            if stores and isinstance(node, ast.Subscript):
                yield Site(node.lineno, node.value, True)


def evaluate(node: ast.AST, frame: types.FrameType) -> Any:
    """Evaluates a simple expression without side effects, or raises an exception."""
    if isinstance(node, ast.Name):
        variables = frame.f_locals
        return (variables if node.id in variables else frame.f_globals)[node.id]
    if isinstance(node, ast.Attribute):
        owner = evaluate(node.value, frame)
        if not isinstance(getattr(type(owner), node.attr, None), property):
            return getattr(owner, node.attr)
    if isinstance(node, ast.Subscript):
        owner, key = evaluate(node.value, frame), evaluate(node.slice, frame)
        if not isinstance(owner, dict) or key in owner:  # a defaultdict would add it
            return owner[key]
    if isinstance(node, ast.BinOp) and isinstance(node.op, (ast.Add, ast.Sub)):
        left, right = evaluate(node.left, frame), evaluate(node.right, frame)
        return left + right if isinstance(node.op, ast.Add) else left - right
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "int":
        return int(evaluate(node.args[0], frame))
    if type(node).__name__ == "Index":  # Python 3.8
        return evaluate(vars(node)["value"], frame)
    return ast.literal_eval(node)


def slot(node: ast.AST, frame: types.FrameType) -> tuple[int, object]:
    """Identifies where a target is stored."""
    if isinstance(node, ast.Subscript):
        return id(evaluate(node.value, frame)), evaluate(node.slice, frame)
    if isinstance(node, ast.Attribute):
        owner = evaluate(node.value, frame)
        return id(vars(owner) if type(owner) is types.ModuleType else owner), node.attr
    name, code = vars(node)["id"], frame.f_code
    if name in code.co_cellvars + code.co_freevars:
        return 0, name
    return id(frame if name in code.co_varnames else frame.f_globals), name


def is_shared(node: ast.AST, frame: types.FrameType) -> bool:
    """Reports whether a variable is part of an object that a container holds twice."""
    owner = getattr(node, "value", None)
    if isinstance(owner, ast.Subscript):
        record, container = evaluate(owner, frame), evaluate(owner.value, frame)
        entries = container.values() if isinstance(container, dict) else container
        if sum(entry is record for entry in entries) > 1:
            return True
    return isinstance(owner, ast.AST) and is_shared(owner, frame)


class Watcher:
    def __init__(
        self, program: Program, sources: dict[str, bytes], variable: str, scope: str
    ) -> None:
        self.program, self.scope = program, scope
        self.variable = ast.parse(variable, mode="eval").body
        self.label = Recorder(program, count_lines=False).label
        self.home: types.FrameType | None = None  # the frame that holds the variable
        self.value: object = None
        self.line = ""  # that is running
        self.writes = Writes([], {})
        self.shared = ""  # the line that made other followers share the variable
        self.origins = Origins()
        self.calls: dict[types.FrameType, Call] = {}
        # By file, and by the first line of the function; 0 stands for the module.
        self.sites: dict[tuple[str, int], list[Site]] = collections.defaultdict(list)
        for path, source in sources.items():
            tree = ast.parse(source)
            self.sites[path, 0] += sites(tree)
            for node in ast.walk(tree):
                if isinstance(node, FUNCTIONS):
                    first = min(n.lineno for n in (node, *node.decorator_list))
                    self.sites[path, first] += sites(node)
            self.origins.add(path, tree)
        for (path, _), found in self.sites.items():
            for line, target, _ in found:
                if isinstance(target, ast.Name):
                    self.origins.targets[path, line, target.id] = target

    def trace(self, frame: types.FrameType, event: str, _: object) -> Any:
        if not self.program.owns(frame.f_code.co_filename):
            return None
        if self.home is None and scope_id(frame.f_code) == self.scope:
            self.home = frame
        with contextlib.suppress(Exception):  # the variable does not exist yet
            self.inspect(frame, event)
        self.record(frame, event)
        running = frame.f_back if event == "return" else frame
        while running and not self.program.owns(running.f_code.co_filename):
            running = running.f_back
        if running:
            self.line = f"{running.f_code.co_filename}:{running.f_lineno}"
        return self.trace

    def record(self, frame: types.FrameType, event: str) -> None:
        """Notes which lines each call ran, and which calls these made."""
        code = frame.f_code
        if event == "call":
            lasting = frame is self.home or code.co_name == "<module>"
            temporary = () if lasting else code.co_varnames
            self.calls[frame] = Call(code.co_filename, code.co_name, [], {}, temporary)
        elif event == "line":
            self.calls[frame].lines.append(frame.f_lineno)
        elif event == "return":
            call = self.calls.pop(frame)
            caller = self.calls.get(frame.f_back or frame)
            if caller and call.lines:
                caller.callees[len(caller.lines) - 1] = call

    def targeting(self, frame: types.FrameType, current: object) -> Iterator[Site]:
        """Yields the sites of the running function that refer to the variable."""
        code, watched = frame.f_code, slot(self.variable, self.home or frame)
        first = 0 if code.co_name == "<module>" else code.co_firstlineno
        for site in self.sites[code.co_filename, first]:
            with contextlib.suppress(Exception):  # the target cannot be evaluated yet
                if site.mutates:
                    same = evaluate(site.target, frame) is current
                    same = same and isinstance(current, COLLECTIONS)
                else:
                    same = slot(site.target, frame) == watched
                if same:
                    yield site

    def origin_of_change(self, frame: types.FrameType, writing: list[Site]) -> Origin:
        """Returns the origin of the change that the running line has just made."""
        if self.shared:
            return Origin([self.shared], "")
        for site in writing:
            if self.line == f"{frame.f_code.co_filename}:{site.line}":
                return self.origins.of_target(self.calls[frame], site.target)
        return Origin([self.line], "")

    def inspect(self, frame: types.FrameType, event: str) -> None:
        if self.home is None:
            return
        current = value = evaluate(self.variable, self.home)
        if isinstance(value, COLLECTIONS):
            value = sorted(map(self.label, value))
        shared = is_shared(self.variable, self.home)
        self.shared = (self.shared or self.line) if shared else ""
        writing = list(self.targeting(frame, current))
        if value != self.value:
            self.value = value
            self.writes.changes.append(self.origin_of_change(frame, writing))
        for site in writing:
            line, writers = f"{frame.f_code.co_filename}:{site.line}", self.writes.writers
            runs = event == "line" and frame.f_lineno == site.line
            writers[line] = writers.get(line, 0) + runs


def watch(
    runner: Runner, sources: dict[str, bytes], text: bytes, variable: str, scope: str
) -> Writes | None:
    """Runs the unedited program. The variable is an expression in the given scope."""

    def work() -> None:
        runner.program.timer.start(CPU_SECONDS, WAIT_SECONDS)
        watcher = Watcher(runner.program, sources, variable, scope)
        with open(os.dup(1), "w", encoding="utf-8") as out:
            with open(os.devnull, "wb") as discarded:
                os.dup2(discarded.fileno(), 1)
            sys.settrace(watcher.trace)
            runner.execute(())
            sys.settrace(None)
            out.write(json.dumps(watcher.writes))

    output = runner.run(text, work)
    return Writes(*json.loads(output)) if output else None
