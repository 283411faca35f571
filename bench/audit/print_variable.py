"""Runs ./main.py and prints the final value of a variable, such as followers[6].leo.

The variable is a global or a local of a function that the module calls, or is reachable from one.
Nothing is printed if there is none.
"""

from __future__ import annotations

import contextlib
import io
import re
import sys
from pathlib import Path
from types import FrameType, ModuleType
from typing import Any

MAX_DEPTH = 5


def run() -> dict[str, Any]:
    module: dict[str, Any] = {"__name__": "__main__"}
    local: dict[str, Any] = {}

    def keep_locals(frame: FrameType, event: str, _: object) -> None:
        caller = frame.f_back
        if event == "return" and frame.f_globals is module and caller and caller.f_code is code:
            local.update(frame.f_locals)

    code = compile(Path("main.py").read_text(), "main.py", "exec")
    sys.setprofile(keep_locals)
    # A program that crashes still has variables.
    with contextlib.redirect_stdout(io.StringIO()), contextlib.suppress(Exception):
        exec(code, module)  # noqa: S102
    sys.setprofile(None)
    return {**local, **module}


def members(value: Any) -> dict[str, Any]:
    if isinstance(value, dict):
        items = list(value.items())
    elif isinstance(value, (list, tuple)):
        items = list(zip(getattr(value, "_fields", range(len(value))), value))
    elif isinstance(value, ModuleType):
        items = []
    else:
        items = list(getattr(value, "__dict__", {}).items())
    return {key_name(key): item for key, item in items if not str(key).startswith("__")}


def key_name(key: object) -> str:
    """Keeps the keys 7 and '7' apart, since a program can confuse them."""
    return repr(key) if str(key).isdigit() else str(key)


def follow(value: Any, path: list[str]) -> list[Any]:
    """Returns the values at a path, in which * stands for every member."""
    if not path:
        return [value]
    chosen = [item for key, item in members(value).items() if path[0] in (key, "*")]
    return [found for item in chosen for found in follow(item, path[1:])]


def describe(value: Any) -> str:
    if isinstance(value, set):
        return repr(sorted(map(describe, value)))
    if isinstance(value, (dict, list, tuple)) or hasattr(value, "__dict__"):
        return repr({key: describe(item) for key, item in members(value).items()})
    return repr(value)


def main() -> None:
    path = re.findall(r"'\d+'|\w+|\*", sys.argv[1])
    variables = run()
    # A report may leave out the objects that lead to the variable.
    for depth in range(MAX_DEPTH):
        found = follow(variables, ["*"] * depth + path)
        if found:
            print([describe(value) for value in found])
            return


main()
