"""Finds the first matched variable that is wrong, and the lines that write it."""

from __future__ import annotations

import re

from locate_match import (
    MEMBERSHIP,
    Match,
    Reading,
    Sample,
    Variable,
    of_follower,
    readings,
)
from locate_run import Runner, Trace
from locate_snapshot import ANY_KEY, Snapshot, observe
from locate_watch import watch

MAX_COMMANDS = 60  # of the failing trace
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
    actual = [broker for broker in sample.trace.brokers if broker in value]
    return {
        "variable": name,
        "actual": "{" + ", ".join(actual) + "}",
        "expected": "{" + ", ".join([leader] * (leader in value) + expected) + "}",
    }


def unhelpful(sample: Sample, field: str, variable: Variable) -> bytes:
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

    wrote = new.changes[len(old.changes) :][-1:] or [
        line for line, runs in new.writers.items() if runs > old.writers.get(line, 0)
    ]
    places = [line.rpartition(":") for line in wrote or filter(is_idle, new.writers)]
    lines = sorted((file, int(number)) for file, _, number in places)
    return {"lines": [{"file": f, "line": n} for f, n in lines], "not_run": not wrote}


def first_wrong(
    runner: Runner,
    sources: dict[str, bytes],
    trace: Trace,
    matched: dict[str, list[Match]],
) -> dict[str, object] | None:
    """Finds the first command after which all variables of a field are wrong."""
    start = before = observe(runner, (), trace.text(0), count_lines=True)
    if start is None or before is None:
        return None
    for commands in range(1, min(len(trace.states), MAX_COMMANDS + 1)):
        after = observe(runner, (), trace.text(commands), count_lines=True)
        if after is None or after.crashed:
            return None
        sample = Sample(trace, commands, after, trace.states[commands])
        for field, matches in matched.items():
            if matches and all(is_wrong(sample, before, field, m) for m in matches):
                variable = min((m.variable for m in matches), key=lambda v: len(v.path))
                found = describe(sample, field, variable)
                watched = (found["variable"], after.scopes[variable.path])
                excluded = unhelpful(sample, field, variable)
                return {
                    **found,
                    **blame(runner, sources, sample, watched, (start, before), excluded),
                    "command": commands - 1,
                }
        before = after
    return None
