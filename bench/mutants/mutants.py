"""Runs mutants of one right program in this process, on behalf of python.go.

The first line of input is the program and the traces. Each further line is a question, which gets
one line of answer. The edits are those of the search for the faulty line, and those of slips.py.
"""

from __future__ import annotations

import io
import json
import re
import resource
import signal
import sys
import warnings
from types import CodeType
from typing import Any

from locate_edits import Edit, Editor, apply
from slips import slips

MAX_MEMORY = 2 << 30
MAX_SECONDS = 0.25  # of CPU time for a run; a right program needs a hundredth of it
UNORDERED = re.compile(r"\b(ISR|ELR)=([\d,]+)")

Trace = Any  # a test of python.go


class OutOfTime(BaseException):
    pass


def out_of_time(*_: object) -> None:
    raise OutOfTime


def normalized(output: str) -> str:
    """Removes the differences that the grader accepts."""
    output = UNORDERED.sub(lambda m: f"{m[1]}={sorted(m[2].split(','))}", output)
    return "\n".join(line.rstrip(" ") for line in output.splitlines())


def passes(code: CodeType, trace: Trace, seconds: float = MAX_SECONDS) -> bool:
    sys.stdin = io.TextIOWrapper(io.BytesIO(trace["input"].encode()))
    sys.stdout = output = io.StringIO()
    sys.stderr = io.StringIO()
    try:
        signal.setitimer(signal.ITIMER_PROF, seconds, seconds)
        try:
            exec(code, {"__name__": "__main__"})  # noqa: S102
        finally:
            signal.setitimer(signal.ITIMER_PROF, 0)
    except SystemExit as end:
        if end.code:
            return False
    except (Exception, OutOfTime):  # noqa: BLE001
        return False
    finally:
        sys.stderr = sys.__stderr__
    text = output.getvalue()
    return text == trace["output"] or normalized(text) == normalized(trace["output"])


def first_failed(code: CodeType, traces: list[Trace]) -> Trace | None:
    """Moves the failed trace to the front, because the next mutant is likely to fail it too."""
    for i, trace in enumerate(traces):
        if not passes(code, trace):
            traces.insert(0, traces.pop(i))
            return trace
    return None


def passes_quickly(code: CodeType, trace: Trace) -> bool:
    """Uses a shorter time limit, because an endless loop may reach it in every case."""
    return passes(code, trace, 0.02 + len(trace["input"]) / 1e5)


def points(traces: list[Trace]) -> float:
    return float(sum(t["points"] for t in traces))


class Program:
    def __init__(self, request: Any) -> None:
        self.source: bytes = request["source"].encode()
        self.cases: list[Trace] = request["cases"]
        self.variations: list[Trace] = request["variations"]
        self.edited: list[Trace] = request["edited"]
        self.max_edited: int = request["maxEdited"]
        self.random: list[Trace] = request["random"]
        every_line = set(range(self.source.count(b"\n") + 2))
        editor = Editor("main.py", {"main.py": self.source}, every_line)
        self.rounds = [list(dict.fromkeys(edits)) for edits in [*editor.rounds(), slips(editor)]]

    def judge(self, edits: list[Edit], trace: Trace | None, score: bool) -> dict[str, object]:
        """Runs the edited program on the given trace, or else on all traces."""
        try:
            code = compile(apply(self.source, edits), "main.py", "exec")
        except SyntaxError:
            return {"verdict": "invalid"}
        if trace:
            return {"verdict": "equivalent" if passes(code, trace) else "wrong"}
        case, variation = first_failed(code, self.cases), first_failed(code, self.variations)
        failed = case or variation or first_failed(code, self.random)
        if not failed:
            return {"verdict": "equivalent", "edit": self.describe(edits)}
        return {
            "verdict": "wrong",
            "input": failed["input"],
            "edit": self.describe(edits),
            "passesCases": not case,
            "passesVariations": not variation,
            **(self.grade(code) if score else {}),
        }

    def grade(self, code: CodeType) -> dict[str, object]:
        """Runs all cases and variations, and the edited cases that batch would choose."""
        passed = [t for t in self.cases if passes_quickly(code, t)]
        names = {t["name"] for t in passed}
        edited = [t for t in self.edited if t["name"] in names][: self.max_edited]
        return {
            "gain": points([t for t in self.variations if passes_quickly(code, t)]) - points(passed),
            "edited": {"run": len(edited), "failed": sum(not passes_quickly(code, t) for t in edited)},
        }

    def describe(self, edits: list[Edit]) -> str:
        def change(edit: Edit) -> str:
            old = self.source[edit.start : edit.end].decode()
            return edit.note or f"{old!r} => {edit.text.decode()!r}"

        lines = self.source.decode().splitlines()
        return "".join(f"line {e.line}: {change(e)}\n    {lines[e.line - 1].strip()}" for e in edits)


def main() -> None:
    warnings.simplefilter("ignore")
    resource.setrlimit(resource.RLIMIT_DATA, (MAX_MEMORY, MAX_MEMORY))
    signal.signal(signal.SIGPROF, out_of_time)
    questions, answers = sys.stdin, sys.stdout
    program = Program(json.loads(questions.readline()))
    answer = {**program.judge([], None, False), "rounds": [len(edits) for edits in program.rounds]}
    print(json.dumps(answer), file=answers, flush=True)
    for line in questions:
        question = json.loads(line)
        edit = program.rounds[question["round"]][question["edit"]]
        answer = program.judge([edit], question["trace"], question["score"])
        print(json.dumps(answer), file=answers, flush=True)


if __name__ == "__main__":
    main()
