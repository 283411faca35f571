"""Compiles only the function that an edit changes, which is much faster than compiling its file."""

from __future__ import annotations
import __future__

import ast
import itertools
from types import CodeType

from locate_edits import Edit


def descend(code: CodeType, name: str) -> list[CodeType]:
    """Returns the functions and classes of that name that code defines directly."""
    return [c for c in code.co_consts if isinstance(c, CodeType) and c.co_name == name]


def grafted(old: CodeType, new: CodeType, names: list[str]) -> CodeType | None:
    """Returns old with the function that the names lead to taken from new, or None if it does not fit."""
    if not names:
        return new if new.co_freevars == old.co_freevars else None
    olds, news = descend(old, names[0]), descend(new, names[0])
    inner = grafted(olds[0], news[0], names[1:]) if len(olds) == len(news) == 1 else None
    if inner is None:
        return None
    return old.replace(co_consts=tuple(inner if c is olds[0] else c for c in old.co_consts))


class Patcher:
    """Applies edits to the code of one file. The line numbers of an edited function are wrong."""

    def __init__(self, source: bytes, code: CodeType) -> None:
        self.source, self.code = source, code
        self.starts = [0, 0, *itertools.accumulate(map(len, source.splitlines(keepends=True)))]  # by line number
        self.functions: list[tuple[list[str], ast.FunctionDef]] = []  # each after the name of its class, if any
        for top in ast.parse(source).body:
            owner, members = ([top.name], top.body) if isinstance(top, ast.ClassDef) else ([], [top])
            self.functions += [(owner, node) for node in members if isinstance(node, ast.FunctionDef)]

    def apply(self, edit: Edit) -> CodeType | None:
        """Returns the code of the edited file, or None if the whole file must be compiled."""
        if edit.change == "indent":  # the statement may leave its function
            return None
        for owner, node in self.functions:
            start, end = self.starts[node.lineno], self.starts[(node.end_lineno or 0) + 1]
            if not start < self.starts[node.body[0].lineno] <= edit.start <= edit.end <= end:
                continue
            head = "".join(f"class {name}:\n" for name in owner).encode()
            text = head + self.source[start : edit.start] + edit.text + self.source[edit.end : end]
            flags = self.code.co_flags & __future__.annotations.compiler_flag
            try:
                new = compile(text, edit.path, "exec", flags, dont_inherit=True)
            except (SyntaxError, ValueError):
                return None
            return grafted(self.code, new, [*owner, node.name])
        return None
