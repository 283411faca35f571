"""Lists the slips that break a program's control flow.

The search for the faulty line has edits that repair a program, such as removing a statement. These
are their inverses, which that search has no use for.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator

from locate_edits import DECLARATIONS, FUNCTIONS, MAX_MOVE, Edit, Editor, own_nodes

LOOPS = (ast.For, ast.While)
JUMPS = (ast.Return, ast.Break, ast.Continue, ast.Raise)


def slips(editor: Editor) -> Iterator[Edit]:
    yield from nestings(editor)
    yield from repetitions(editor)
    yield from early_exits(editor)


def starts_line(editor: Editor, node: ast.stmt) -> bool:
    """Reports whether another statement could stand on the line above a node, or below it."""
    line = editor.lines[node.lineno - 1]
    return not line[: node.col_offset].strip() and not line.lstrip().startswith(b"elif")


def inner_blocks(editor: Editor, node: ast.AST) -> Iterator[list[ast.stmt]]:
    """Yields the blocks of a loop or an if, and of those in it."""
    if not isinstance(node, (ast.If, ast.For, ast.While)):
        return
    for block in (node.body, node.orelse):
        if block and starts_line(editor, block[0]):
            yield block
        for child in block:
            yield from inner_blocks(editor, child)


def end_of(editor: Editor, node: ast.stmt) -> int:
    """Returns the offset of the line after a statement."""
    return editor.starts[node.end_lineno or 0]


def nestings(editor: Editor) -> Iterator[Edit]:
    """Moves the statements after a loop or an if into it, and likewise the one before it."""
    for block, i, node in editor.statements():
        after = block[i + 1 : i + 1 + MAX_MOVE]
        for inner in inner_blocks(editor, node):
            for count in range(1, len(after) + 1):
                yield from nest(editor, after[:count], inner, end_of(editor, inner[-1]))
            if i > 0:
                yield from nest(editor, [block[i - 1]], inner, editor.starts[inner[0].lineno - 1])


def nest(editor: Editor, nodes: list[ast.stmt], block: list[ast.stmt], to: int) -> Iterator[Edit]:
    """Moves consecutive statements to the offset `to`, which is in the given block."""
    if any(isinstance(node, DECLARATIONS) or not starts_line(editor, node) for node in nodes):
        return
    line = nodes[0].lineno
    start, end = editor.starts[line - 1], end_of(editor, nodes[-1])
    moved = b"".join(editor.indent(node, block[0].col_offset).text for node in nodes)
    note = f"move lines {line} to {nodes[-1].end_lineno} into the block at line {block[0].lineno}"
    if to <= start:
        yield Edit(editor.path, line, to, end, moved + editor.source[to:start], "", note)
    else:
        yield Edit(editor.path, line, start, to, editor.source[end:to] + moved, "", note)


def add_after(editor: Editor, node: ast.stmt, text: bytes, note: str) -> Iterator[Edit]:
    if starts_line(editor, node) and not isinstance(node, (*JUMPS, *DECLARATIONS)):
        end = end_of(editor, node)
        indent = editor.lines[node.lineno - 1][: node.col_offset]
        yield Edit(editor.path, node.lineno, end, end, indent + text + b"\n", "", note)


def repetitions(editor: Editor) -> Iterator[Edit]:
    """Repeats a call or an update. Repeating another statement rarely has an effect."""
    for _, _, node in editor.statements():
        is_call = isinstance(node, ast.Expr) and isinstance(node.value, ast.Call)
        if is_call or is_update(editor, node):
            yield from add_after(editor, node, editor.text(node), "repeat")


def is_update(editor: Editor, node: ast.stmt) -> bool:
    """Reports whether a statement assigns to something that it seems to read."""
    if isinstance(node, ast.Assign):
        return editor.text(node.targets[0]) in editor.text(node.value)
    return isinstance(node, ast.AugAssign)


def early_exits(editor: Editor) -> Iterator[Edit]:
    """Leaves a function or a loop after one of its statements."""
    for scope in ast.walk(editor.tree):
        if isinstance(scope, FUNCTIONS):
            last = list(last_statements(scope.body))
            yield from exits(editor, [node for node in own_nodes(scope) if node not in last], "return")
        if isinstance(scope, LOOPS):
            yield from exits(editor, list(own_nodes(scope)), "break")


def last_statements(block: list[ast.stmt]) -> Iterator[ast.stmt]:
    """Yields the statements after which a block ends anyway."""
    for node in block[-1:]:
        yield node
        if isinstance(node, ast.If):
            yield from last_statements(node.body)
            yield from last_statements(node.orelse)


def exits(editor: Editor, nodes: list[ast.AST], word: str) -> Iterator[Edit]:
    for node in nodes:
        if isinstance(node, ast.stmt):
            yield from add_after(editor, node, word.encode(), f"add a {word} after it")
