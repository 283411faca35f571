"""Lists edits and runs edited programs for the search in search.go; see python_source.go."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from typing import Any

from locate_edits import Edit, Editor, apply
from locate_run import Edited, Runner, Trace, compiled
from locate_snapshot import observe


class EditSource:
    """Answers the questions of the search. An edit's id is its index in `edits`."""

    def __init__(
        self, runner: Runner, sources: dict[str, bytes], traces: list[Trace], runs: int
    ) -> None:
        self.runner, self.sources, self.traces, self.runs = runner, sources, traces, runs
        self.confirmer = Runner(runner.program)  # has a process for each trace
        self.edits: list[Edit] = []
        self.listed: tuple[object, list[Iterator[Edit]]] = (None, [])
        self.latest: tuple[list[int], Edited] = ([], ())

    def answer(self, question: Any) -> dict[str, object]:
        ids, traces = question["edits"], [self.traces[i] for i in question["traces"]]
        if question["ask"] == "round":
            return {"edits": self.round(question["round"], ids, traces[0])}
        code = self.compile(ids)
        runner = self.confirmer if question["ask"] == "confirm" else self.runner
        failing = (t.number for t in traces if not code or not runner.passes(code, t))
        return {"failing": list(itertools.islice(failing, None if question["all"] else 1))}

    def round(self, number: int, base: list[int], target: Trace) -> list[object]:
        if self.listed[0] != (base, target.number):
            self.listed = ((base, target.number), self.rounds(base, target))
        first = len(self.edits)
        self.edits += itertools.islice(self.listed[1][number], self.runs)  # each takes a run
        keys = ("id", "file", "line", "start", "end", "change")
        return [
            dict(zip(keys, (i, e.path, e.line, e.start, e.end, e.change)))
            for i, e in enumerate(self.edits[first:], first)
        ]

    def rounds(self, base: list[int], target: Trace) -> list[Iterator[Edit]]:
        """Returns edits of the original text, so that all line numbers refer to it."""
        executed: dict[str, set[int]] = {path: set() for path in self.sources}
        for code in {(), self.compile(base)}:
            snapshot = observe(self.runner, code, target.text(), count_lines=True)
            for path, lines in executed.items():
                lines.update(map(int, snapshot.counts.get(path, ()) if snapshot else ()))
        editors = [Editor(path, self.sources, executed[path]) for path in self.sources]
        tried: set[object] = set()
        groups = zip(*(editor.rounds() for editor in editors))
        return [self.unique(itertools.chain(*group), tried) for group in groups]

    def unique(self, edits: Iterator[Edit], tried: set[object]) -> Iterator[Edit]:
        for edit in edits:
            self.runner.program.check_deadline()
            key = (edit.path, edit.start, edit.end, edit.lines)
            if key not in tried:
                tried.add(key)
                yield edit

    def compile(self, ids: list[int]) -> Edited:
        """Returns the edited files, or none if one is invalid."""
        if ids == self.latest[0]:
            return self.latest[1]
        codes, edits = [], [self.edits[i] for i in ids]
        for path in {edit.path for edit in edits}:
            in_file = [edit for edit in edits if edit.path == path]
            code = compiled(path, apply(self.sources[path], in_file))
            if code is None:
                self.runner.runs += 1
                return ()
            codes.append(code)
        self.latest = (ids, tuple(codes))
        return self.latest[1]
