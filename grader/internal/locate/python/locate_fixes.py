"""Searches for one edit, or two, with which a program passes."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from typing import NamedTuple

from locate_edits import Edit, Editor, apply
from locate_run import Edited, Runner, Trace, compiled
from locate_snapshot import observe

MAX_FIXES = 3
MAX_PARTIAL = 40  # edits that help, per search, to run on all traces
MAX_SECOND_SEARCHES = 2
# The last round has more edits than all others, so pairs of those come before it.
PASSES = (slice(0, -1), slice(-1, None))


class Candidate(NamedTuple):
    edits: tuple[Edit, ...]
    code: Edited
    failing: list[Trace]

    def suffices(self) -> bool:
        return not any(trace.required for trace in self.failing)


def passes_all(runner: Runner, code: Edited, traces: list[Trace]) -> bool:
    """Moves a trace that fails to the front: it is likely to fail the next edit too."""
    for i, trace in enumerate(traces):
        if not runner.passes(code, trace):
            traces.insert(min(i, 1), traces.pop(i))
            return False
    return True


class FixSearch:
    """Collects candidates as it goes, so that they survive the deadline."""

    def __init__(
        self, runner: Runner, sources: dict[str, bytes], traces: list[Trace], runs: int
    ) -> None:
        self.runner, self.sources, self.traces, self.runs = runner, sources, traces, runs
        self.found: list[Candidate] = []
        self.failing: list[Trace] = []  # without any edit

    def run(self, failing: list[Trace], required_only: bool) -> None:
        """Searches from the unedited program, then from the edits that help most.

        With required_only, it seeks no second edit for the traces that are not required.
        """
        self.failing = failing
        searched: list[tuple[Candidate, slice]] = []
        for count, rounds in enumerate(PASSES, 1):
            self.extend(Candidate((), (), failing), rounds)
            for first in self.starts():
                if required_only and first.suffices():
                    return
                # A stage that seems unwritten may have a small fault, so try briefly.
                for second in PASSES[: 1 if first.suffices() else count]:
                    if not self.done(first) and (first, second) not in searched:
                        searched.append((first, second))
                        self.extend(first, second)
            if any(not c.failing for c in self.found):
                return

    def done(self, first: Candidate) -> bool:
        """Reports whether a pair that starts with first would add nothing."""
        best = self.ranked()[0]
        return not best.failing or (best.suffices() and not first.suffices())

    def starts(self) -> list[Candidate]:
        """Returns the single edits that help most, each with different failures left."""
        chosen: list[Candidate] = []
        for one in self.ranked():
            if len(one.edits) == 1 and all(one.failing != c.failing for c in chosen):
                chosen.append(one)
        return chosen[:MAX_SECOND_SEARCHES]

    def ranked(self) -> list[Candidate]:
        return sorted(self.found, key=lambda c: (not c.suffices(), len(c.failing), len(c.edits)))

    def extend(self, base: Candidate, rounds: slice) -> None:
        """Finds the further edits that fix a required trace and break none.

        If base passes the required traces, a further edit must pass all.
        """
        target = next((t for t in base.failing if t.required), base.failing[0])
        keep = [t for t in self.traces if t.required and t not in base.failing]
        if base.suffices():
            keep = self.traces
        gate, rest = [target, *keep], [t for t in self.traces if t not in (target, *keep)]
        fixed: set[tuple[str, int]] = set()
        partial, limit = 0, self.runner.runs + self.runs
        for edits in self.rounds(base, target)[rounds]:
            for edit in edits:
                if self.runner.runs >= limit or len(fixed) == MAX_FIXES:
                    return
                if (edit.path, edit.line) in fixed:
                    continue
                both = (*base.edits, edit)
                code = self.compile(both)
                if not code or not passes_all(self.runner, code, gate):
                    continue
                if partial < MAX_PARTIAL:
                    failing = [t for t in rest if not self.runner.passes(code, t)]
                elif passes_all(self.runner, code, rest):
                    failing = []
                else:
                    continue
                if base.edits and failing and not self.helps_alone(edit):
                    partial += 1
                    continue
                self.found.append(Candidate(both, code, failing))
                if failing:
                    partial += 1
                elif base.edits:
                    return  # only one pair is reported
                else:
                    fixed.add((edit.path, edit.line))
            if fixed:
                return

    def helps_alone(self, edit: Edit) -> bool:
        """Reports whether an edit fixes a required trace and breaks none.

        If not, and its pair leaves traces failing, it may only offset another fault.
        """
        code, required = self.compile((edit,)), [t for t in self.traces if t.required]
        keep = [t for t in required if t not in self.failing]
        fixes = (self.runner.passes(code, t) for t in required if t in self.failing)
        return bool(code) and passes_all(self.runner, code, keep) and any(fixes)

    def rounds(self, base: Candidate, target: Trace) -> list[Iterator[Edit]]:
        """Returns edits of the original text, so that all line numbers refer to it."""
        ran: dict[str, set[int]] = {path: set() for path in self.sources}
        for code in {(), base.code}:
            seen = observe(self.runner, code, target.text(), count_lines=True)
            for path, lines in ran.items():
                lines.update(map(int, seen.counts.get(path, ()) if seen else ()))
        editors = [Editor(path, self.sources, ran[path]) for path in self.sources]
        tried: set[object] = set()
        groups = zip(*(editor.rounds() for editor in editors))
        return [self.fresh(itertools.chain(*group), base, tried) for group in groups]

    def fresh(
        self, edits: Iterator[Edit], base: Candidate, tried: set[object]
    ) -> Iterator[Edit]:
        for edit in edits:
            self.runner.program.check_deadline()
            key = (edit.path, edit.start, edit.end, edit.lines)
            if key not in tried and not any(map(edit.overlaps, base.edits)):
                tried.add(key)
                yield edit

    def compile(self, edits: tuple[Edit, ...]) -> Edited:
        """Returns the edited files, or none if one is invalid."""
        codes = []
        for path in {edit.path for edit in edits}:
            own = [edit for edit in edits if edit.path == path]
            code = compiled(path, apply(self.sources[path], own))
            if code is None:
                self.runner.runs += 1
                return ()
            codes.append(code)
        return tuple(codes)

    def confirmed(self) -> Iterator[Candidate]:
        """Yields the best candidates that also pass with a process for each trace."""
        ranked, confirmer = self.ranked(), Runner(self.runner.program)
        lines: set[tuple[str, int]] = set()
        removed: list[Edit] = []
        best = None
        for one in filter(Candidate.suffices, ranked):
            pair = best and len(best.edits) + len(one.edits) > 2  # is reported alone
            if pair or (best and len(one.failing) > len(best.failing)):
                return
            if any(map(one.edits[0].overlaps, removed)):
                continue  # it only disables a statement that is not needed
            line = (one.edits[0].path, one.edits[0].line)
            claimed = [t for t in self.traces if t.required or not one.failing]
            if line not in lines and passes_all(confirmer, one.code, claimed):
                best = one
                lines.add(line)
                removed += [edit for edit in one.edits if edit.change == "remove"]
                yield one
            if len(lines) == MAX_FIXES:
                return
