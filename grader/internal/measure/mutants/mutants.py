"""Runs mutants of one right program in this process, on behalf of python.go.

The first line of input is the program and the traces. Each further line is a question, which gets
one line of answer. The edits are those of the search for the faulty line.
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

MAX_MEMORY = 2 << 30
MAX_SECONDS = 0.25  # of CPU time for a run; a right program needs a hundredth of it
UNORDERED = re.compile(r"\b(ISR|ELR)=([\d,]+)")


class OutOfTime(BaseException):
    pass


def out_of_time(*_: object) -> None:
    raise OutOfTime


def normalized(output: str) -> str:
    """Removes the differences that the grader accepts."""
    output = UNORDERED.sub(lambda m: f"{m[1]}={sorted(m[2].split(','))}", output)
    return "\n".join(line.rstrip(" ") for line in output.splitlines())


def passes(code: CodeType, trace: dict[str, str]) -> bool:
    sys.stdin = io.TextIOWrapper(io.BytesIO(trace["input"].encode()))
    sys.stdout = output = io.StringIO()
    sys.stderr = io.StringIO()
    try:
        signal.setitimer(signal.ITIMER_PROF, MAX_SECONDS, MAX_SECONDS)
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


def first_failed(code: CodeType, traces: list[dict[str, str]]) -> dict[str, str] | None:
    """Moves the failed trace to the front, because the next mutant is likely to fail it too."""
    for i, trace in enumerate(traces):
        if not passes(code, trace):
            traces.insert(0, traces.pop(i))
            return trace
    return None


class Program:
    def __init__(self, request: Any) -> None:
        self.source: bytes = request["source"].encode()
        self.cases: list[dict[str, str]] = request["cases"]
        self.random: list[dict[str, str]] = request["random"]
        every_line = set(range(self.source.count(b"\n") + 2))
        editor = Editor("main.py", {"main.py": self.source}, every_line)
        self.rounds = [list(dict.fromkeys(edits)) for edits in editor.rounds()]

    def judge(self, edits: list[Edit], trace: dict[str, str] | None) -> dict[str, object]:
        """Runs the edited program on the given trace, or else on all traces."""
        try:
            code = compile(apply(self.source, edits), "main.py", "exec")
        except SyntaxError:
            return {"verdict": "invalid"}
        if first_failed(code, [trace] if trace else self.cases):
            return {"verdict": "killed"}
        failed = None if trace else first_failed(code, self.random)
        if not failed:
            return {"verdict": "equivalent"}
        return {"verdict": "survived", "input": failed["input"], "edit": self.describe(edits)}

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
    answer = {**program.judge([], None), "rounds": [len(edits) for edits in program.rounds]}
    print(json.dumps(answer), file=answers, flush=True)
    for line in questions:
        question = json.loads(line)
        edit = program.rounds[question["round"]][question["edit"]]
        print(json.dumps(program.judge([edit], question["trace"])), file=answers, flush=True)


if __name__ == "__main__":
    main()
