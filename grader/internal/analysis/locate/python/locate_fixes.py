"""Lists edits and runs edited programs for the search in search.go; see python_source.go."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from typing import Any

from locate_coverage import observe
from locate_edits import Edit, Editor, apply
from locate_patch import Patcher
from locate_run import Edited, Runner, Trace, compiled, exact_runner


class EditSource:
    """Answers the questions of the search. An edit's id is its index in `edits`."""

    def __init__(
        self, runner: Runner, sources: dict[str, bytes], traces: list[Trace], request: Any
    ) -> None:
        self.runner, self.sources, self.traces = runner, sources, traces
        self.runs: int = request["runs"]
        self.late_edits: float = request["late_edits"] or float("inf")  # what is left of them
        self.is_late = False
        self.patchers = {path: Patcher(text, runner.program.code(path)) for path, text in sources.items()}
        self.confirmer = exact_runner(runner.program)
        self.edits: list[Edit] = []
        self.listed: dict[object, list[Iterator[Edit]]] = {}
        self.latest: tuple[list[Edit], Edited] = ([], ())

    def answer(self, question: Any) -> dict[str, object]:
        base = [self.edits[i] for i in question["edits"]]
        traces = [self.traces[i] for i in question["traces"]]
        if question["ask"] == "next":
            self.is_late = question["late"]
            if self.is_late and self.late_edits < 0:
                return {"edit": None}
            return {"edit": self.next_fix(question["round"], base, traces)}
        code = self.compile(base)
        runner = self.confirmer if question["exact"] else self.runner
        rejected = (t.number for t in traces if code is None or not runner.passes(code, t))
        return {"rejected": next(rejected, None)}

    def next_fix(self, number: int, base: list[Edit], targets: list[Trace]) -> object:
        key = (*base, *(target.number for target in targets))
        if key not in self.listed:
            rounds = self.rounds(base, targets)
            self.listed[key] = [self.fixing_edits(edits, base, targets) for edits in rounds]
        edit = next(self.listed[key][number], None)
        if edit is None:
            return None
        self.edits.append(edit)
        return {
            "id": len(self.edits) - 1,
            "file": edit.path,
            "line": edit.line,
            "from": edit.start,
            "to": edit.end,
            "text": edit.text.decode(errors="replace"),
            "change": edit.change,
            "note": edit.note,
        }

    def fixing_edits(
        self, edits: Iterator[Edit], base: list[Edit], targets: list[Trace]
    ) -> Iterator[Edit]:
        """Yields the edits with which the search accepts the run on one of the targets."""
        verdicts: dict[int, bool] = {}  # most edits print what an earlier one printed
        spent = 0
        for edit in edits:
            if self.is_late:
                self.late_edits -= 1
            if spent >= self.runs * len(targets) or (self.is_late and self.late_edits < 0):
                return
            patched = None if base else self.patchers[edit.path].apply(edit)
            code = (patched,) if patched else self.compile([*base, edit])
            if code is None:
                continue
            for target in targets:
                before = self.runner.runs
                outcome = self.runner.outcome(code, target)
                spent += self.runner.runs - before
                key = hash((target.number, outcome))
                if key not in verdicts:
                    verdicts[key] = self.runner.program.grader.accepts(target, *outcome)
                if verdicts[key]:
                    yield edit
                    break

    def rounds(self, base: list[Edit], targets: list[Trace]) -> list[Iterator[Edit]]:
        """Returns edits of the original text, so that all line numbers refer to it."""
        executed: dict[str, set[int]] = {path: set() for path in self.sources}
        for code, target in itertools.product({(), self.compile(base) or ()}, targets):
            coverage = observe(self.runner, code, target.text)
            for path, lines in executed.items():
                lines.update(coverage.lines.get(path, ()))
        editors = [Editor(path, self.sources, executed[path]) for path in self.sources]
        tried: set[object] = set()
        groups = zip(*(editor.rounds_of_search() for editor in editors))
        return [self.unique(itertools.chain(*group), tried) for group in groups]

    def unique(self, edits: Iterator[Edit], tried: set[object]) -> Iterator[Edit]:
        for edit in edits:
            self.runner.program.check_deadline()
            key = (edit.path, edit.start, edit.end, edit.text)
            if key not in tried:
                tried.add(key)
                yield edit

    def compile(self, edits: list[Edit]) -> Edited | None:
        """Returns the edited files, or None if one is invalid."""
        if edits == self.latest[0]:
            return self.latest[1]
        codes = []
        for path in {edit.path for edit in edits}:
            in_file = [edit for edit in edits if edit.path == path]
            code = compiled(path, apply(self.sources[path], in_file))
            if code is None:
                return None
            codes.append(code)
        self.latest = (edits, tuple(codes))
        return self.latest[1]
