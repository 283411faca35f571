"""Records which lines of a program run."""

from __future__ import annotations

import json
import os
import sys
import types
from typing import Any, NamedTuple

from locate_guard import Refused
from locate_run import STOPPED_RUN_COST, Edited, Runner, scratch_file


class Coverage(NamedTuple):
    lines: dict[str, list[int]]  # the lines of each file that ran
    refused: str  # the operation that the run crashed on, if the guard refused one


def interrupt(_waited: bool) -> None:
    raise KeyboardInterrupt


def observe(runner: Runner, edited: Edited, text: bytes) -> Coverage:
    """Runs the program on an input. A crash or an endless loop keeps the lines up to it."""
    executed: dict[str, set[int]] = {}

    def on_line(frame: types.FrameType, event: str, _arg: object) -> Any:
        if event == "line":
            executed.setdefault(frame.f_code.co_filename, set()).add(frame.f_lineno)
        return on_line

    def on_call(frame: types.FrameType, _event: str, _arg: object) -> Any:
        return on_line if runner.program.owns(frame.f_code.co_filename) else None

    def work() -> None:
        refused = ""
        with open(os.dup(1), "w", encoding="utf-8") as out:
            with open(scratch_file(), "rb") as printed:
                os.dup2(printed.fileno(), 1)
            runner.program.timer.on_expiry(interrupt)
            sys.settrace(on_call)
            try:
                runner.execute(edited)
            except BaseException as error:  # noqa: BLE001
                refused = str(error) if isinstance(error, Refused) else ""
                runner.runs += STOPPED_RUN_COST * isinstance(error, KeyboardInterrupt)
            sys.settrace(None)
            lines = {path: list(numbers) for path, numbers in executed.items()}
            out.write(json.dumps(Coverage(lines, refused)))

    output = runner.run(text, work)
    return Coverage(*json.loads(output)) if output else Coverage({}, "")
