"""Finds the first variable of a program that is wrong, and the lines that write it.

locate_match.py has matched the variables to the fields of the reference's state. This module
runs a failing trace one command further each time, until a variable differs from its field.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from locate_match import (
    MEMBERSHIP,
    Match,
    Matches,
    Reading,
    Sample,
    Variable,
    of_follower,
    readings,
)
from locate_run import Edited, Runner, Trace
from locate_snapshot import ANY_KEY, Snapshot, observe
from locate_watch import watch

MAX_COMMANDS = 60  # of the failing trace
ISR_NAME = r"(?i)isr|sync|member"
ADDS = rb"\.(add|append|insert)\(|\|=|= ?True\b"
REMOVES = rb"\.(discard|pop|remove)\(|-=|= ?False\b"


def wrong_reading(sample: Sample, field: str, variable: Variable) -> Reading | None:
    values = sample.snapshot.values.get(variable.path, {})
    found = readings(sample, field, variable)
    return next((r for r in found if r.key in values and not r.agrees()), None)


def is_wrong(sample: Sample, before: Snapshot, field: str, match: Match) -> bool:
    """Reports whether a variable differs from the field, and is not just updated later."""
    path = match.variable.path
    changed = sample.snapshot.values.get(path) != before.values.get(path)
    shown = bool(sample.trace.replies[sample.commands - 1])
    stored = of_follower(field) and not field.endswith(MEMBERSHIP)
    current = match.exact or stored or changed or shown
    return current and wrong_reading(sample, field, match.variable) is not None


def describe(sample: Sample, field: str, variable: Variable) -> dict[str, str]:
    reading = wrong_reading(sample, field, variable)
    assert reading is not None
    name = variable.path.replace(ANY_KEY, f"[{reading.key}]")
    value = sample.snapshot.values[variable.path][reading.key]
    if not isinstance(value, list):
        right = bool(reading.expected) if isinstance(value, bool) else reading.expected
        return {"variable": name, "actual": str(value), "expected": str(right)}
    leader, *followers = sample.trace.brokers
    wanted = variable.layout == "member"
    expected = [b for b, flag in zip(followers, sample.state[field]) if flag == wanted]
    if wanted and leader in value:  # the ISR may be kept with or without the leader
        expected.insert(0, leader)
    actual = [broker for broker in sample.trace.brokers if broker in value]
    return {
        "variable": name,
        "actual": "{" + ", ".join(actual) + "}",
        "expected": "{" + ", ".join(expected) + "}",
    }


def irrelevant_writes(sample: Sample, field: str, variable: Variable) -> bytes:
    """Returns a pattern of the writes that could not have corrected the variable."""
    reading = wrong_reading(sample, field, variable)
    if reading is None or not field.endswith(MEMBERSHIP):
        return rb"(?!)"
    lacks = bool(reading.expected) != (variable.layout == "nonmember")
    return REMOVES if lacks else ADDS


def blame(
    runner: Runner,
    sources: dict[str, bytes],
    sample: Sample,
    watched: tuple[str, str],
    earlier: tuple[Snapshot, Snapshot],
    excluded: bytes,
) -> dict[str, object]:
    """Chooses the line that wrote the variable or, if none did, those that could have.

    earlier holds the snapshots before the first command and before the last.
    """
    old, new = (
        watch(runner, sources, sample.trace.text(commands), *watched)
        for commands in (sample.commands - 1, sample.commands)
    )
    if old is None or new is None:
        return {}

    def is_idle(line: str) -> bool:
        file, _, number = line.rpartition(":")
        start, before, after = (
            snapshot.counts.get(file, {}).get(number, 0)
            for snapshot in (*earlier, sample.snapshot)
        )
        text = sources[file].splitlines()[int(number) - 1]
        initializes = start > 0
        return before == after and not initializes and not re.search(excluded, text)

    ran = [line for line, runs in new.writers.items() if runs > old.writers.get(line, 0)]
    wrote = new.changes[-1][0] if len(new.changes) > len(old.changes) else ran
    places = [line.rpartition(":") for line in wrote or filter(is_idle, new.writers)]
    lines = sorted((file, int(number)) for file, _, number in places)
    return {"lines": [{"file": f, "line": n} for f, n in lines], "not_run": not wrote}


class WrongVariable(NamedTuple):
    """A variable that is wrong in the last sample. There is a sample for each command."""

    samples: list[Sample]
    field: str
    match: Match

    def watched(self) -> tuple[str, str]:
        last, variable = self.samples[-1], self.match.variable
        name = describe(last, self.field, variable)["variable"]
        return name, last.snapshot.scopes[variable.path]

    def is_wrong(self) -> bool:
        before, last = self.samples[-2:]
        return is_wrong(last, before.snapshot, self.field, self.match)

    def original(
        self, runner: Runner, sources: dict[str, bytes], pool: list[Match]
    ) -> WrongVariable:
        """Returns the wrong variable of the pool that this one is a copy of, or else itself."""
        last, rest = self.samples[-1], [m for m in pool if m != self.match]
        wrong = [m for m in rest if wrong_reading(last, self.field, m.variable)]
        text = last.trace.text(last.commands)
        writes = watch(runner, sources, text, *self.watched()) if wrong else None
        copied = writes.changes[-1][1] if writes and writes.changes else ""
        for match in wrong:
            if match.variable.name() == copied:
                return self._replace(match=match).original(runner, sources, rest).earliest()
        return self

    def earliest(self) -> WrongVariable:
        """Goes back to the command that made the variable wrong, with this value."""
        path, found = self.match.variable.path, self
        values = self.samples[-1].snapshot.values.get(path)
        for end in range(len(self.samples) - 1, 1, -1):
            earlier = self._replace(samples=self.samples[:end])
            sample = self.samples[end - 1]
            same = sample.snapshot.values.get(path) == values
            if not same or not wrong_reading(sample, self.field, self.match.variable):
                break
            found = earlier if earlier.is_wrong() else found
        return found

    def corrected_by(self, runner: Runner, edited: Edited) -> bool:
        last = self.samples[-1]
        snapshot = observe(runner, edited, last.trace.text(last.commands), count_lines=False)
        if snapshot is None or snapshot.crashed:
            return False
        sample = last._replace(snapshot=snapshot)
        return wrong_reading(sample, self.field, self.match.variable) is None

    def answer(self, runner: Runner, sources: dict[str, bytes]) -> dict[str, object]:
        last, variable = self.samples[-1], self.match.variable
        earlier = (self.samples[0].snapshot, self.samples[-2].snapshot)
        excluded = irrelevant_writes(last, self.field, variable)
        return {
            **describe(last, self.field, variable),
            **blame(runner, sources, last, self.watched(), earlier, excluded),
            "command": last.commands - 1,
        }


def first_wrong(
    runner: Runner,
    sources: dict[str, bytes],
    trace: Trace,
    matched: dict[str, Matches],
) -> WrongVariable | None:
    """Finds the first command after which the best variables of a field are all wrong."""
    samples: list[Sample] = []
    for commands in range(min(len(trace.states), MAX_COMMANDS + 1)):
        after = observe(runner, (), trace.text(commands), count_lines=True)
        if after is None or (commands and after.crashed):
            return None
        samples.append(Sample(trace, commands, after, trace.states[commands]))
        for field, (best, printed) in matched.items() if commands else ():
            variables = [WrongVariable(samples, field, m) for m in best]
            if not all(v.is_wrong() for v in variables):
                continue
            if field.endswith(MEMBERSHIP) and len(variables) > 1:
                # The ISR may share its list with all replicas; only a name tells which it is.
                variables = [v for v in variables if re.search(ISR_NAME, v.match.variable.path)]
            if variables:
                shortest = min(variables, key=lambda v: len(v.match.variable.path))
                return shortest.original(runner, sources, printed)
    return None
