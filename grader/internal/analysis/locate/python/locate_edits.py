"""Lists small edits of a program, like the mutation operators of mutation testing.

The syntax tree finds the places, but an edit replaces text, so that the layout is kept.
"""

from __future__ import annotations

import ast
import bisect
import itertools
import re
from collections.abc import Iterator
from typing import NamedTuple

# An edit replaces an operator, word or method with another one of its group.
OPERATORS = [
    [b"<", b"<=", b">", b">=", b"==", b"!="],
    [b"+", b"-"],
    [b"+=", b"-=", b"="],
    [b"|=", b"&=", b"^=", b"-=", b"="],
    [b"|", b"&", b"^", b"-"],
    [b"*", b"//", b"/"],
    [b"and", b"or"],
    [b"in", b"not in"],
    [b"is", b"is not"],
]
WORDS = [
    [b"min", b"max"],
    [b"any", b"all"],
    [b"True", b"False"],
    [b"break", b"continue", b"return"],
]
METHODS = [
    [b"add", b"append", b"extend", b"update", b"union", b"discard", b"remove", b"pop"],
    [b"keys", b"values", b"items"],
]
# These return a changed copy of their first argument or their object.
COPYING_FUNCTIONS = (b"replace", b"copy.replace", b"dataclasses.replace", b"sorted")
COPYING_METHODS = ("_replace", "union", "difference", "intersection")
JOINS = rb"(?i)(isr|sync).*(\.(add|append)\(|=\s*True)"
RETURNS = rb"(?i)(out|lag|late)\w*\.(discard|remove)\("  # from a set of those outside the ISR
WORD = rb"""(["'])\w+\1"""
KEY = rb"(?<=\[)" + WORD + rb"(?=\])"
VARIABLES = (ast.Name, ast.Attribute, ast.Subscript)
MAX_MOVE = 3  # statements that a moved one may pass
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
DECLARATIONS = (*FUNCTIONS, ast.ClassDef, ast.Import, ast.ImportFrom, ast.Global)


class Edit(NamedTuple):
    """Replaces the bytes of a file from start up to end."""

    path: str
    line: int  # to report, from 1
    start: int
    end: int
    text: bytes
    change: str  # see the Change constants in grader/result/location.go
    note: str = ""  # describes a change that is not on the reported line


def unix_text(source: bytes) -> bytes:
    """Does what sourceedit.UnixText does, since the grader applies the edits to that text."""
    source = re.sub(rb"^\xef\xbb\xbf", b"", source)
    return source.replace(b"\r\n", b"\n").rstrip(b"\n") + b"\n"


def apply(source: bytes, edits: list[Edit]) -> bytes:
    for edit in sorted(edits, key=lambda e: -e.start):
        source = source[: edit.start] + edit.text + source[edit.end :]
    return source


def alternatives(groups: list[list[bytes]], text: bytes) -> list[bytes]:
    return [new for group in groups if text in group for new in group if new != text]


def own_nodes(node: ast.AST) -> Iterator[ast.AST]:
    """Walks a scope without the functions and classes in it."""
    for child in ast.iter_child_nodes(node):
        if not isinstance(child, (*FUNCTIONS, ast.ClassDef)):
            yield child
            yield from own_nodes(child)


def operands(node: ast.AST) -> list[ast.expr]:
    if isinstance(node, ast.Compare):
        return [node.left, *node.comparators]
    if isinstance(node, ast.BinOp):
        return [node.left, node.right]
    if isinstance(node, ast.BoolOp):
        return node.values
    if isinstance(node, ast.AugAssign):
        return [node.target, node.value]
    if isinstance(node, ast.Assign):
        return [node.targets[-1], node.value]
    return []


def assigned_names(scope: ast.AST) -> dict[str, int]:
    """Returns the names that a scope assigns, each with its last such line."""
    names = [node for node in own_nodes(scope) if isinstance(node, ast.Name)]
    return {n.id: n.lineno for n in names if isinstance(n.ctx, ast.Store)}


def assigned_constants(scope: ast.AST) -> list[ast.expr]:
    values = [node.value for node in own_nodes(scope) if isinstance(node, ast.Assign)]
    return [value for value in values if isinstance(value, ast.Constant)]


def is_guard(node: ast.AST) -> bool:
    """Reports whether a node is an if or a for that does nothing without its body."""
    return isinstance(node, (ast.If, ast.For)) and not node.orelse


def is_truth_value(node: ast.AST) -> bool:
    if isinstance(node, ast.BoolOp):
        return any(map(is_truth_value, node.values))
    if isinstance(node, ast.UnaryOp):
        return isinstance(node.op, ast.Not)
    return isinstance(node, ast.Compare) or isinstance(node, ast.Constant) and isinstance(node.value, bool)


def last_name(target: ast.AST) -> str:
    """Returns the name, attribute or key by which other code reaches the same variable."""
    if isinstance(target, ast.Subscript):
        key = target.slice
        return repr(key.value) if isinstance(key, ast.Constant) else last_name(target.value)
    return str(getattr(target, "attr", getattr(target, "id", "")))


def wrappable(node: ast.AST) -> list[tuple[ast.expr, list[bytes]]]:
    """Returns the values in a node, each with the patterns to try around it."""
    converted = [b"int(%s)", b"str(%s)"]
    if isinstance(node, (ast.For, ast.comprehension)):
        return [(node.iter, [b"%s[1:]", b"sorted(%s)", b"map(int, %s)"])]
    if isinstance(node, ast.Assign) and not isinstance(node.value, ast.Constant):
        return [(node.value, [*converted, b"list(%s)", b"set(%s)", b"%s()"])]
    if isinstance(node, ast.Call):
        return [(argument, converted) for argument in node.args]
    if isinstance(node, ast.DictComp) and node.value:  # {**d for d in ...} has no value
        return [(node.key, converted), (node.value, [b"%s()", b"%s.copy()"])]
    return []


class Editor:
    """Edits one file. An expression is edited only if its line is among `executed`."""

    def __init__(self, path: str, sources: dict[str, bytes], executed: set[int]) -> None:
        self.path = path
        self.source = source = sources[path]
        self.all_nodes = [n for s in sources.values() for n in ast.walk(ast.parse(s))]
        self.tree = ast.parse(source)
        self.lines = source.splitlines(keepends=True)
        self.starts = [0, *itertools.accumulate(map(len, self.lines))]
        statements = (node for node in ast.walk(self.tree) if isinstance(node, ast.stmt))
        self.has_tabs = any(self.lines[node.lineno - 1].startswith(b"\t") for node in statements)
        self.executed = set(executed)
        for node in ast.walk(self.tree):
            if isinstance(node, ast.stmt) and not hasattr(node, "body"):
                span = range(node.lineno, (node.end_lineno or 0) + 1)
                self.executed.update(span if executed.intersection(span) else ())

    def span(self, node: ast.expr | ast.stmt) -> tuple[int, int]:
        end = self.starts[(node.end_lineno or 0) - 1] + (node.end_col_offset or 0)
        return self.starts[node.lineno - 1] + node.col_offset, end

    def text(self, node: ast.expr | ast.stmt) -> bytes:
        start, end = self.span(node)
        return self.source[start:end]

    def splice(
        self, start: int, end: int, texts: list[bytes], change: str = ""
    ) -> Iterator[Edit]:
        line = bisect.bisect_right(self.starts, start)
        for text in texts:
            if line in self.executed and text != self.source[start:end]:
                yield Edit(self.path, line, start, end, text, change)

    def replace(self, node: ast.expr | ast.stmt, texts: list[bytes]) -> Iterator[Edit]:
        return self.splice(*self.span(node), texts)

    def rounds(self) -> list[Iterator[Edit]]:
        """Returns the edits in rounds, the small rounds first."""
        return [
            itertools.chain(
                self.misspellings(), self.globals(), self.missing_self(), self.aliases()
            ),
            # The removals come first, because the search compares other edits of a statement with them.
            itertools.chain(
                self.removals(), self.tokens(), self.indents(), self.expressions(), self.moves()
            ),
            itertools.chain(self.conditions(), self.wrappers()),
            self.variables(),
        ]

    def rounds_of_search(self) -> list[Iterator[Edit]]:
        """Adds the edits of tests, ahead of those that could have the same effect on another line."""
        first, second, third, last = self.rounds()
        rounds = [
            itertools.chain(first, self.line_ends(), self.lost_results(), self.case_moves()),
            itertools.chain(self.removals(), self.needless_tests(), self.cleared_bits(), self.kept_flags(), second),
            itertools.chain(self.join_tests(), third),
            last,
        ]
        accidents = set(self.arithmetic_on_flags())
        return [(edit for edit in edits if edit not in accidents) for edits in rounds]

    def flag_assignments(self) -> list[ast.Assign | ast.AugAssign]:
        """Returns the assignments to the variables that get a truth value somewhere."""
        assignments = (ast.Assign, ast.AugAssign)
        everywhere = [operands(node) for node in self.all_nodes if isinstance(node, assignments)]
        flags = {last_name(target) for target, value in everywhere if is_truth_value(value)}
        nodes = [node for node in ast.walk(self.tree) if isinstance(node, assignments)]
        return [node for node in nodes if last_name(operands(node)[0]) in flags]

    def kept_flags(self) -> Iterator[Edit]:
        """Lets an assignment only set a flag, or only clear it."""
        for node in self.flag_assignments():
            if isinstance(node, ast.Assign) and not isinstance(node.value, ast.Constant):
                target, value = map(self.text, operands(node))
                if isinstance(node.value, (ast.BoolOp, ast.IfExp)):
                    value = b"(%s)" % value
                yield from self.replace(node.value, [b"%s or %s" % (target, value), b"%s and %s" % (target, value)])

    def arithmetic_on_flags(self) -> Iterator[Edit]:
        """Yields the edits that treat a flag as a number. They may pass, but nobody would write them."""
        for node in self.flag_assignments():
            yield from (e for e in self.operators(node) if e.text.strip(b"() \n\\") in (b"+=", b"-=", b"^="))
            yield from (e for e in self.replace(node, self.replacements(node)) if b" = max(" in e.text)

    def line_ends(self) -> Iterator[Edit]:
        """Splits at all white space, so that the last word loses its line end."""
        for node in ast.walk(self.tree):
            if isinstance(node, ast.Call) and re.search(rb"""\.split\((["']) \1\)$""", self.text(node)):
                yield from self.replace(node.args[0], [b""])

    def lost_results(self) -> Iterator[Edit]:
        """Assigns the copy that a call returns, or assigns always in place of setdefault."""
        for node in ast.walk(self.tree):
            if not isinstance(node, ast.Expr) or not isinstance(node.value, ast.Call):
                continue
            function, args = node.value.func, list(map(self.text, node.value.args))
            if self.text(function) in COPYING_FUNCTIONS and args:
                yield from self.replace(node, [args[0] + b" = " + self.text(node)])
            elif isinstance(function, ast.Attribute):
                owner = self.text(function.value)
                if function.attr in COPYING_METHODS:
                    yield from self.replace(node, [owner + b" = " + self.text(node)])
                if function.attr == "setdefault" and len(args) == 2:
                    yield from self.replace(node, [b"%s[%s] = %s" % (owner, *args)])

    def cleared_bits(self) -> Iterator[Edit]:
        """Clears a bit in place of toggling, subtracting or keeping it."""
        operators = (ast.BitXor, ast.BitAnd, ast.BitOr, ast.Sub)
        for node in ast.walk(self.tree):
            if isinstance(node, ast.AugAssign) and isinstance(node.op, operators):
                yield from self.replace(node, [b"%s &= ~(%s)" % (self.text(node.target), self.text(node.value))])

    def case_moves(self) -> Iterator[Edit]:
        """Moves a case of a match statement above the one before it, if that has a guard."""
        for node in ast.walk(self.tree):
            cases = getattr(node, "cases", [])  # Python 3.9 has no ast.Match
            for first, second in zip(cases, cases[1:]):
                above, line = first.pattern.lineno, second.pattern.lineno
                if first.guard and above in self.executed:
                    start, middle = self.starts[above - 1], self.starts[line - 1]
                    end = self.starts[second.body[-1].end_lineno]
                    text = self.source[middle:end] + self.source[start:middle]
                    yield Edit(self.path, line, start, end, text, "move", f"move above line {above}")

    def needless_tests(self) -> Iterator[Edit]:
        """Replaces an if with one of its branches."""
        for node in ast.walk(self.tree):
            if not isinstance(node, ast.If) or node.lineno not in self.executed:
                continue
            yield from self.unwrap(node)
            start, end = self.span(node)
            for branch, note in ((node.orelse, "its else branch"), (node.body, "the code under it")):
                if branch:
                    text = self.in_place_of(node, branch)
                    note = "remove this test, and keep only " + note
                    yield Edit(self.path, node.lineno, start, end, text, "remove-test", note)

    def in_place_of(self, node: ast.If, branch: list[ast.stmt]) -> bytes:
        """Returns a branch of an if or an elif as the text that replaces the whole statement."""
        first = branch[0]
        text = self.source[self.span(first)[0] : self.span(branch[-1])[1]]
        indent = b"\n" + self.lines[first.lineno - 1][: first.col_offset]
        is_elif = self.text(node).startswith(b"elif")
        if text.startswith(b"elif"):
            return text if is_elif else text[2:]
        if is_elif:
            return b"else:" + (indent if indent.isspace() else b" ") + text
        return text.replace(indent, b"\n" + self.lines[node.lineno - 1][: node.col_offset])

    def tokens(self) -> Iterator[Edit]:
        """Changes one operator, word or constant, or a test of truth."""
        for node in ast.walk(self.tree):  # an if comes before its comparison
            yield from self.unwrap(node)
            yield from self.none_tests(node)
            yield from self.operators(node)
            if isinstance(node, (ast.Constant, ast.Name, ast.Break, ast.Continue, ast.Return)):
                yield from self.replace(node, self.replacements(node))
        yield from self.strings()

    def none_tests(self, node: ast.AST) -> Iterator[Edit]:
        """Compares with None in place of a test of truth, which 0 fails too."""
        tested = [node.test] if isinstance(node, (ast.If, ast.IfExp, ast.While)) else []
        if isinstance(node, ast.comprehension):
            tested = node.ifs
        if isinstance(node, ast.BoolOp):
            tested = node.values
        for value in tested:
            if isinstance(value, VARIABLES):
                yield from self.replace(value, [self.text(value) + b" is not None"])
        if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not) and isinstance(node.operand, VARIABLES):
            yield from self.replace(node, [self.text(node.operand) + b" is None"])

    def strings(self) -> Iterator[Edit]:
        """Puts another word of the program in the place of each one, unless it is a key."""
        nodes = [n for n in ast.walk(self.tree) if isinstance(n, ast.Constant)]
        keys = {key.span() for key in re.finditer(KEY, self.source)}
        words = [n for n in nodes if re.fullmatch(WORD, self.text(n)) and self.span(n) not in keys]
        pool = sorted({self.text(node) for node in words})
        for node in words:
            is_upper = self.text(node).isupper()
            yield from self.replace(node, [word for word in pool if word.isupper() == is_upper])

    def expressions(self) -> Iterator[Edit]:
        for node in ast.walk(self.tree):
            if isinstance(node, (ast.UnaryOp, ast.BinOp, ast.BoolOp, ast.If, ast.Assign, ast.Expr)):
                yield from self.replace(node, self.replacements(node))
            if isinstance(node, ast.Subscript) and isinstance(node.slice, ast.BinOp):
                yield from self.replace(node.slice, [b"0"])
            if isinstance(node, ast.For):
                yield from self.replace(node.iter, [b"list(%s)" % self.text(node.iter)])
            if isinstance(node, (ast.If, ast.IfExp)):
                yield from self.replace(node.test, [b"not (%s)" % self.text(node.test)])
            if isinstance(node, ast.Call) and not self.is_symmetric(node):
                for left, right in itertools.combinations(node.args[:5], 2):
                    yield from self.swap(left, right)
            if isinstance(node, ast.Attribute):
                yield from self.rename(node, alternatives(METHODS, node.attr.encode()))
            if isinstance(node, ast.BinOp) and isinstance(node.op, ast.Sub):
                yield from self.swap(node.left, node.right)

    def unwrap(self, node: ast.AST) -> Iterator[Edit]:
        """Turns `if a > b: b = a` into `b = a`, which is clearer than the change to !=."""
        if isinstance(node, ast.If) and is_guard(node) and self.text(node).startswith(b"if"):
            compared, assigned = (set(map(self.text, operands(n))) for n in (node.test, node.body[0]))
            if len(node.body) == 1 and compared and compared == assigned:
                yield from self.splice(*self.span(node), [self.text(node.body[0])], "unwrap")

    def is_symmetric(self, call: ast.Call) -> bool:
        return self.text(call.func) in (b"min", b"max")

    def swap(self, left: ast.expr, right: ast.expr) -> Iterator[Edit]:
        (start, gap), (gap_end, end) = self.span(left), self.span(right)
        text = self.text(right) + self.source[gap:gap_end] + self.text(left)
        return self.splice(start, end, [text])

    def operators(self, node: ast.AST) -> Iterator[Edit]:
        parts = operands(node)
        for left, right in zip(parts, parts[1:]):
            start, end = self.span(left)[1], self.span(right)[0]
            gap = self.source[start:end].replace(b"\t", b" ")
            old = gap.strip(b"() \n\\")
            others = alternatives(OPERATORS, old)
            if isinstance(left, ast.Constant) or isinstance(right, ast.Constant):
                # These are meant for sets. With a number, they would be right only by accident.
                others = [new for new in others if new not in (b"|", b"&", b"^")]
            texts = [gap.replace(old, new) for new in others]
            yield from self.splice(start, end, texts)

    def replacements(self, node: ast.expr | ast.stmt) -> list[bytes]:
        text = self.text(node)
        if isinstance(node, ast.Constant) and type(node.value) is int:
            wider = [2**63 - 1] if node.value == 2**31 - 1 else []
            values = dict.fromkeys([*wider, node.value - 1, node.value + 1, 0])
            return [b"%d" % value for value in values]
        if isinstance(node, ast.UnaryOp):
            return [self.text(node.operand)]
        if isinstance(node, (ast.BinOp, ast.BoolOp)):
            # Nobody corrects "n - 1" to "1".
            parts = [p for p in operands(node) if not isinstance(p, ast.Constant)]
            return [self.text(part) for part in parts]
        if isinstance(node, ast.If):
            swapped = text[2:] if text.startswith(b"elif") else b"el" + text
            return [swapped]
        if isinstance(node, ast.Assign):
            targets, value = list(map(self.text, node.targets)), self.text(node.value)
            if len(targets) > 1:  # each gets an object of its own
                return [b"; ".join(b"%s = %s" % (target, value) for target in targets)]
            return [b"%s = max(%s, %s)" % (targets[0], targets[0], value)]
        if isinstance(node, ast.Expr) and not isinstance(node.value, ast.Constant):
            return [b"return " + text, text.replace(b"==", b"=", 1), text + b"()"]
        return alternatives(WORDS, text)

    def offsets_and_marks(self) -> list[tuple[bytes, bytes]]:
        """Returns the pairs of names that may stand for a fetch's offset and the high watermark."""
        nodes = [n for n in ast.walk(self.tree) if isinstance(n, (ast.Name, ast.Attribute))]
        names = sorted({self.text(n) for n in nodes if isinstance(n.ctx, ast.Store)})
        marks = [name for name in names if re.search(rb"(?i)hw|water", name)]
        offsets = sorted(set(re.findall(rb"(?i)\b(?:fetch_?)?off(?:set)?\b", self.source)))
        return list(itertools.product(offsets, marks))

    def is_join(self, node: ast.AST) -> bool:
        return isinstance(node, (ast.Expr, ast.Assign)) and bool(re.search(JOINS, self.text(node)))

    def is_return(self, node: ast.AST) -> bool:
        return isinstance(node, ast.Expr) and bool(re.search(RETURNS, self.text(node)))

    def join_tests(self) -> Iterator[Edit]:
        """Makes an existing test compare the offset with the high watermark."""
        pairs = self.offsets_and_marks()
        for node in ast.walk(self.tree):
            if isinstance(node, ast.Compare):
                marks = [mark for offset, mark in pairs if offset == self.text(node.left)]
                yield from self.replace(node.comparators[0], marks)
        for node in ast.walk(self.tree):
            if isinstance(node, ast.If) and any(self.is_join(s) or self.is_return(s) for s in node.body):
                for form in (b"%s and %s >= %s", b"(%s) and %s >= %s"):
                    texts = [form % (self.text(node.test), *pair) for pair in pairs]
                    yield from self.replace(node.test, texts)
                yield from self.replace(node.test, [b"%s >= %s" % pair for pair in pairs])

    def conditions(self) -> Iterator[Edit]:
        """Lets a follower join only if its offset has reached the high watermark."""
        pairs = self.offsets_and_marks()
        for node in ast.walk(self.tree):
            if isinstance(node, ast.stmt) and self.is_join(node):
                texts = [b"if %s >= %s: %s" % (*pair, self.text(node)) for pair in pairs]
                yield from self.replace(node, texts)

    def wrappers(self) -> Iterator[Edit]:
        """Adds or removes a conversion, a copy, a call or a slice around a value."""
        for node in ast.walk(self.tree):
            if isinstance(node, ast.Call) and node.args:
                yield from self.replace(node, [self.text(a) for a in node.args[:2]])
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
                yield from self.replace(node, [self.text(node.func.value)])
                if node.func.attr == "fromkeys" and len(node.args) == 2:
                    keys, each = map(self.text, node.args)
                    yield from self.replace(node, [b"{k: %s for k in %s}" % (each, keys)])
            if isinstance(node, ast.Subscript) and isinstance(node.slice, ast.Slice):
                whole = self.text(node.value)
                yield from self.replace(node, [whole, whole + b"[1:]"])
            for value, patterns in wrappable(node):
                yield from self.replace(value, [p % self.text(value) for p in patterns])

    def globals(self) -> Iterator[Edit]:
        """Declares global a variable of the module that a function assigns."""
        outer = assigned_names(self.tree)
        for function in ast.walk(self.tree):
            if isinstance(function, FUNCTIONS):
                first = function.body[0]
                start, indent = self.span(first)[0], self.lines[first.lineno - 1]
                for name, line in assigned_names(function).items():
                    if name in outer:
                        text = (
                            b"global %s\n" % name.encode() + indent[: first.col_offset]
                        )
                        note = f"and begin this function with: global {name}"
                        yield Edit(self.path, line, start, start, text, "global", note)

    def missing_self(self) -> Iterator[Edit]:
        """Assigns to the attribute in place of a variable with its name."""
        fields = {n.attr for n in self.all_nodes if isinstance(n, ast.Attribute)}
        for node in ast.walk(self.tree):
            if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
                texts = [b"self." + self.text(node)] if node.id in fields else []
                yield from self.replace(node, texts)

    def aliases(self) -> Iterator[Edit]:
        """Assigns a copy of a list instead of the list itself."""
        for node in ast.walk(self.tree):
            if isinstance(node, ast.Assign) and isinstance(node.value, (ast.Name, ast.Attribute)):
                yield from self.replace(node.value, [b"%s[:]" % self.text(node.value)])

    def misspellings(self) -> Iterator[Edit]:
        """Renames an attribute that is written and never read."""
        used = [n for n in self.all_nodes if isinstance(n, ast.Attribute)]
        read = sorted({n.attr.encode() for n in used if isinstance(n.ctx, ast.Load)})
        for node in ast.walk(self.tree):
            if isinstance(node, ast.Attribute) and node.attr.encode() not in read:
                yield from self.rename(node, read)

    def rename(self, node: ast.Attribute, names: list[bytes]) -> Iterator[Edit]:
        end = self.span(node)[1]
        return self.splice(end - len(node.attr.encode()), end, names)

    def variables(self) -> Iterator[Edit]:
        """Puts another variable, attribute or key in the place of each one."""
        nodes = list(ast.walk(self.tree))
        yield from self.keys()
        called = {n.func for n in nodes + self.all_nodes if isinstance(n, ast.Call)}
        owners = {n.value for n in nodes if isinstance(n, ast.Attribute)}
        attributes = [n for n in nodes if isinstance(n, ast.Attribute)]
        fields = [n for n in self.all_nodes if isinstance(n, ast.Attribute)]
        names = sorted({n.attr.encode() for n in fields if n not in called})
        for attribute in attributes:
            if attribute not in called and attribute not in owners:
                yield from self.rename(attribute, names)
        for scope in [n for n in nodes if isinstance(n, FUNCTIONS)] + [self.tree]:
            used: list[ast.expr] = [
                node
                for node in own_nodes(scope)
                if isinstance(node, (ast.Name, ast.Attribute, ast.Subscript))
                and node not in called
                and self.text(node) != b"self"
                # Writing to a standard module would harm the runs that follow.
                and self.text(node).split(b".")[0] not in (b"sys", b"os")
            ]
            pool = {self.text(node) for node in used if node not in owners}
            pool |= {n.arg.encode() for n in own_nodes(scope) if isinstance(n, ast.arg)}
            used += assigned_constants(scope)
            pool |= {name.encode() for name in assigned_names(self.tree)}
            owner_pool = {self.text(node) for node in used if node in owners}
            for node in used:
                texts = owner_pool if node in owners else pool - {b"self"}
                yield from self.replace(node, sorted(texts))

    def keys(self) -> Iterator[Edit]:
        keys = list(re.finditer(KEY, self.source))
        declared = re.findall(rb"""["']\w+["'](?=:[ \t]+\S)""", self.source)
        names = sorted({key.group() for key in keys}.union(declared))
        for key in keys:
            yield from self.splice(*key.span(), names)

    def blocks(self) -> Iterator[list[ast.stmt]]:
        for node in ast.walk(self.tree):
            for field in ("body", "orelse"):
                block = getattr(node, field, None)
                if isinstance(block, list) and not isinstance(node, ast.ClassDef):
                    yield block

    def removals(self) -> Iterator[Edit]:
        """Removes statements, guards last. A guard goes with its only statement."""
        guarded = [vars(n)["body"] for n in ast.walk(self.tree) if is_guard(n)]
        blocks = [b for b in self.blocks() if len(b) > 1 or b not in guarded]
        nodes = [n for b in blocks for n in b if not isinstance(n, DECLARATIONS)]
        simple = [node for node in nodes if not hasattr(node, "body")]
        for node in simple + list(filter(is_guard, reversed(nodes))):
            yield from self.splice(*self.span(node), [b"pass"], "remove")

    def statements(self) -> Iterator[tuple[list[ast.stmt], int, ast.stmt]]:
        for block in self.blocks():
            for i, node in enumerate(block):
                if not isinstance(node, DECLARATIONS):
                    yield block, i, node

    def indents(self) -> Iterator[Edit]:
        for block, i, node in self.statements():
            if i > 0 and hasattr(block[i - 1], "body"):
                inner = (
                    getattr(block[i - 1], "orelse", None) or vars(block[i - 1])["body"]
                )
                yield self.indent(node, inner[-1].col_offset)
            if i == len(block) - 1:
                before = self.lines[: node.lineno][-30:]
                columns = {len(line) - len(line.lstrip()) for line in before if line.strip()}
                if not self.has_tabs and any(map(bytes.isspace, before)):
                    # This edit rarely compiles, but a seed's sample of mutants depends on it.
                    columns.add(1)
                for column in sorted(columns, reverse=True):
                    if column < node.col_offset:
                        yield self.indent(node, column)

    def moves(self) -> Iterator[Edit]:
        for block, i, node in self.statements():
            for other in block[max(0, i - MAX_MOVE) : i + MAX_MOVE + 1]:
                movable = other is not node and not isinstance(other, DECLARATIONS)
                if movable and node.lineno in self.executed:
                    yield self.move(node, other)

    def indent(self, node: ast.stmt, column: int) -> Edit:
        first, last, lines = node.lineno - 1, node.end_lineno or 0, self.lines
        blank = b"\t" if self.has_tabs else b" "
        shifted = [
            blank * column + line[node.col_offset :] if line.strip() else line
            for line in lines[first:last]
        ]
        start, end = self.starts[first], self.starts[last]
        return Edit(self.path, node.lineno, start, end, b"".join(shifted), "indent")

    def move(self, node: ast.stmt, other: ast.stmt) -> Edit:
        first, last, lines = node.lineno - 1, node.end_lineno or 0, self.lines
        if other.lineno < node.lineno:
            start, end, note = other.lineno - 1, last, f"move above line {other.lineno}"
            moved = lines[first:last] + lines[start:first]
        else:
            start, end = first, other.end_lineno or 0
            moved, note = lines[last:end] + lines[first:last], f"move below line {end}"
        start, end = self.starts[start], self.starts[end]
        return Edit(self.path, node.lineno, start, end, b"".join(moved), "move", note)
