"""Finds out which variable of a program holds each field of the reference's state.

It runs the program on prefixes of the traces, and samples its variables at the end of each
run. A variable matches a field if their values agree across the samples. The fields include
the high watermark (HW), the log end offset (LEO) and membership in the in-sync replicas (ISR).
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from locate_run import Edited, Runner, Trace
from locate_snapshot import ANY_KEY, Snapshot, observe

MAX_RUNS = 500
MAX_SAMPLES = 90  # of the traces that pass, and as many of those that fail
SAMPLES_PER_TRACE = 6
MIN_CHANGED = 8  # readings in which a field must differ from its first value
MIN_DISTINCT = 3  # different values among those readings
MIN_SCORE = 0.5  # of a follower's variable that does not always agree
MEMBERSHIP = "in ISR"
USUAL_NAMES = {"HW": "hw|high|mark|commit", "LEO": "leo|end|log"}


class Sample(NamedTuple):
    trace: Trace
    commands: int  # how many were run
    snapshot: Snapshot
    state: dict[str, list[int]]  # the reference's
    passes: bool = False  # the whole trace


class Variable(NamedTuple):
    path: str
    # How a broker selects a value: "plain" (not at all), "id", "index", "follower index",
    # or as a "member" or "nonmember" of a collection of ids.
    layout: str

    def name(self) -> str:
        return "".join(re.findall(r"\w+", self.path)[-1:])


class Match(NamedTuple):
    exact: bool  # it always equals the field on traces that pass
    score: float  # how often it agrees, on all traces
    variable: Variable
    printed: bool  # it always equals what the program prints for the field

    def rank(self) -> tuple[bool, float]:
        return self.exact, self.score


class Matches(NamedTuple):
    """The variables of one field."""

    best: list[Match]
    printed: list[Match]  # one of the best may be a copy of these


class Reading(NamedTuple):
    """One value of a variable, with the right and the initial value of the field."""

    key: str
    actual: int | None
    expected: int
    initial: int

    def agrees(self) -> bool:
        # Programs write "not set yet" as None, -1 or a missing entry.
        unset = self.actual is None or self.actual < 0
        return self.actual == self.expected or (unset and self.expected == 0)


def of_follower(field: str) -> bool:
    return field.startswith("follower ")


def readings(sample: Sample, field: str, variable: Variable) -> Iterator[Reading]:
    """Reads a field of the leader (one value) or of each follower (one a broker)."""
    trace, values = sample.trace, sample.snapshot.values.get(variable.path, {})
    first = 1 if of_follower(field) else 0
    for i, want in enumerate(sample.state.get(field, [])):
        broker = trace.brokers[first + i]
        key = {
            "id": broker if broker in values else repr(broker),
            "index": str(first + i),
            "follower index": str(first + i - 1),
        }.get(variable.layout, "")
        value = values.get(key)
        if variable.layout.endswith("member"):
            wanted = variable.layout == "member"
            value = (broker in value) == wanted if isinstance(value, list) else None
        actual = value if isinstance(value, int) else None
        yield Reading(key, actual, want, trace.states[0][field][i])


def candidates(samples: list[Sample], field: str) -> Iterator[Variable]:
    for path in sorted({path for s in samples for path in s.snapshot.values}):
        if ANY_KEY in path:
            yield from (Variable(path, k) for k in ("id", "index", "follower index"))
        elif field.endswith(MEMBERSHIP):
            yield from (Variable(path, k) for k in ("member", "nonmember"))
        elif not of_follower(field):
            yield Variable(path, "plain")


def always_agrees(samples: list[Sample], field: str, variable: Variable) -> bool:
    """Reports whether the variable always equals the field, which often changed."""
    changed, seen = [], set()
    for sample in samples:
        for reading in readings(sample, field, variable):
            if not reading.agrees():
                return False
            seen.add(reading.expected)
            if reading.expected != reading.initial:
                changed.append(reading.expected)
    # An ISR that never has a follower would agree with any collection of other things.
    varied = len(seen) > 1 if field.endswith(MEMBERSHIP) else len(set(changed)) >= MIN_DISTINCT
    return len(changed) >= MIN_CHANGED and varied


def score(samples: list[Sample], field: str, variable: Variable) -> float:
    """Returns how often the two agree. Agreeing on the first value does not count."""
    found = [r for sample in samples for r in readings(sample, field, variable)]
    counted = [r for r in found if r.expected != r.initial or not r.agrees()]
    return sum(r.agrees() for r in counted) / max(len(counted), MIN_CHANGED)


def parse(line: str, position: int, field: str, trace: Trace) -> list[int]:
    """Reads a field from a word of a reply."""
    numbers = re.findall(r"-?\d{1,19}", "".join(line.split()[position : position + 1]))
    if field.endswith(MEMBERSHIP):
        return [int(broker in numbers) for broker in trace.brokers[1:]]
    return [int(number) for number in numbers[:1]]


def as_printed(samples: list[Sample], field: str) -> list[Sample]:
    """Returns the samples that end with a reply, with the field as the program printed it.

    The right replies tell which word holds the field. If none does, there are no samples.
    """
    replies = [(s, s.trace.replies[s.commands - 1]) for s in samples]
    replies = [(s, reply) for s, reply in replies if reply]
    for at in range(len(replies[0][1].split()) if replies else 0):
        if all(
            parse(r, at, field, s.trace) == s.state.get(field, []) for s, r in replies
        ):
            return [
                s._replace(
                    state={field: parse(s.snapshot.last_line, at, field, s.trace)}
                )
                for s, _ in replies
            ]
    return []


def plausible_matches(samples: list[Sample], field: str) -> Iterator[Match]:
    """Returns the variables that may hold a field, even if they are wrong at times."""
    passing, printed = [s for s in samples if s.passes], as_printed(samples, field)
    for variable in candidates(samples, field):
        exact = always_agrees(passing, field, variable)
        is_printed = always_agrees(printed, field, variable)
        if printed and not exact and not is_printed:
            continue
        share = score(samples, field, variable)
        if exact or printed or share >= MIN_SCORE:
            yield Match(exact, share, variable, is_printed)


def break_ties_by_name(found: dict[str, list[Match]]) -> None:
    """Uses names where values cannot decide, as when the printed HW is always the LEO."""
    hw, leo = ({m.variable for m in found.get(f, ()) if m.printed} for f in USUAL_NAMES)
    for field in USUAL_NAMES.keys() & found.keys():
        found[field] = [
            m
            for m in found[field]
            if m.variable not in hw & leo
            or re.search(USUAL_NAMES[field], m.variable.name().lower())
        ]


def match(samples: list[Sample]) -> dict[str, Matches]:
    """Returns the best variables of each field, without those that fit another as well."""
    fields = {field for sample in samples for field in sample.trace.states[0]}
    # Causes come before effects: the HW follows from the ISR, and that from the rest.
    order = sorted(fields, key=lambda f: (f == "HW", f.endswith(MEMBERSHIP), f))
    found = {field: list(plausible_matches(samples, field)) for field in order}
    break_ties_by_name(found)
    matched = {}
    for field in order:
        # The leader's LEO may be kept among the followers', so the two do not compete.
        others = [
            f for f in order if f != field and of_follower(f) == of_follower(field)
        ]
        competing = [m for other in others for m in found[other]]
        kept = [
            m
            for m in found[field]
            if not any(
                r.variable.path == m.variable.path and r.rank() >= m.rank()
                for r in competing
            )
        ]
        best = [m for m in kept if m.rank() == max(kept).rank()]
        matched[field] = Matches(best, [m for m in kept if m.printed])
    return matched


def prefixes(trace: Trace) -> list[int]:
    """Chooses numbers of commands: half of them end with a reply."""
    chosen: list[int] = []
    for with_reply in (True, False):
        ends = [i + 1 for i, r in enumerate(trace.replies) if bool(r) == with_reply]
        chosen += ends[:: -max(1, 2 * len(ends) // SAMPLES_PER_TRACE)]
    return chosen


def collect(runner: Runner, edited: Edited, traces: list[Trace]) -> list[Sample]:
    """Samples prefixes of the traces, the longest first."""
    samples: dict[bool, list[Sample]] = {True: [], False: []}
    runner.runs = 0
    for trace in sorted(traces, key=lambda t: -len(t.states)):
        if not trace.states or runner.runs > MAX_RUNS:
            break
        passes = runner.passes(edited, trace)
        for commands in prefixes(trace):
            if len(samples[passes]) == MAX_SAMPLES or runner.runs > MAX_RUNS:
                break
            snapshot = observe(runner, edited, trace.text(commands), count_lines=False)
            if snapshot and not snapshot.crashed:
                state = trace.states[commands]
                samples[passes].append(Sample(trace, commands, snapshot, state, passes))
    return samples[True] + samples[False]
