"""Follows a value back through returns and local copies to the line that computed it.

It stops at a parameter, at a variable that outlives the call and at a number from the input.
Their values may well be right, and then the fault is in the line that takes them.
"""

from __future__ import annotations

import ast
from typing import NamedTuple

SEQUENCES = (ast.Tuple, ast.List)


class Call(NamedTuple):
    """One call of a function, or the run of a module."""

    path: str
    name: str
    lines: list[int]  # in the order in which they ran
    callees: dict[int, Call]  # the last call that each element of lines made
    temporary: tuple[str, ...]  # its variables that do not hold the program's state


class Value(NamedTuple):
    node: ast.expr
    part: int | None  # which element of it is meant, if it is unpacked


class Origin(NamedTuple):
    lines: list[str]  # each is "FILE:NUMBER"
    copied: str  # the last name in the variable that the value was read from, if any


def name_of(node: ast.AST) -> str:
    if isinstance(node, ast.Subscript):
        return str(getattr(node.slice, "value", ""))
    return str(getattr(node, "attr", getattr(node, "id", "")))


def assigned(statement: ast.AST | None, target: ast.expr) -> Value | None:
    """Returns the value that a plain assignment gives to one of its targets."""
    for whole in statement.targets if isinstance(statement, ast.Assign) else ():
        value = vars(statement)["value"]
        if whole is target:
            return Value(value, None)
        if isinstance(whole, SEQUENCES) and target in whole.elts:
            return Value(value, whole.elts.index(target))
    return None


def reads_input(value: Value) -> bool:
    return any(getattr(node, "id", "") == "int" for node in ast.walk(value.node))


class Origins:
    def __init__(self) -> None:
        self.statements: dict[tuple[str, int], ast.Assign | ast.Return] = {}
        # The local variables that a line assigns or changes, by their names.
        self.targets: dict[tuple[str, int, str], ast.expr] = {}

    def add(self, path: str, tree: ast.AST) -> None:
        for node in ast.walk(tree):
            if isinstance(node, (ast.Assign, ast.Return)):
                for line in range(node.lineno, (node.end_lineno or 0) + 1):
                    self.statements[path, line] = node

    def of_target(self, call: Call, target: ast.expr) -> Origin:
        """Returns the origin of the value that the call's last line wrote to target."""
        step = len(call.lines) - 1
        value = assigned(self.statements.get((call.path, call.lines[step])), target)
        last, first, name = self.follow(call, step, value) if value else (call, step, "")
        # A copy within a function may itself lack a condition, so it is kept.
        steps = [first, step] if last is call else [first]
        return Origin(sorted({f"{last.path}:{last.lines[s]}" for s in steps}), name)

    def follow(self, call: Call, step: int, value: Value) -> tuple[Call, int, str]:
        node, part = value
        if isinstance(node, SEQUENCES) and part is not None and part < len(node.elts):
            node, part = node.elts[part], None
        callee = call.callees.get(step)
        if isinstance(node, ast.Call) and callee and name_of(node.func) == callee.name:
            end = self.statements.get((callee.path, callee.lines[-1]))
            if isinstance(end, ast.Return) and end.value:
                return self.follow(callee, len(callee.lines) - 1, Value(end.value, part))
        local = isinstance(node, ast.Name) and node.id in call.temporary
        for earlier in reversed(range(step if local else 0)):
            line = (call.path, call.lines[earlier])
            target = self.targets.get((*line, name_of(node)))
            if target is None:
                continue
            copied = assigned(self.statements.get(line), target)
            if copied is None:  # such as += or append
                return call, earlier, ""
            if reads_input(copied):
                break
            whole = copied.part is None
            return self.follow(call, earlier, copied._replace(part=part) if whole else copied)
        return call, step, name_of(node)
