"""Runs a program as __main__ in this interpreter."""

import builtins
import os
import sys
from importlib.machinery import SourceFileLoader
from types import CodeType, ModuleType


def run_as_main(argv: "list[str]", code: "CodeType | None" = None) -> None:
    """Does what `python3 ARGV` would, for a file or for -m. code is the compiled file."""
    module = ModuleType("__main__")
    vars(module)["__builtins__"] = builtins
    if sys.version_info < (3, 14):
        vars(module)["__annotations__"] = {}
    sys.modules["__main__"] = module
    if argv[0] == "-m":
        import runpy  # it is slow to load

        sys.argv, sys.path[0] = ["-m", *argv[2:]], os.getcwd()
        # The interpreter itself calls this. Unlike run_module, it leaves the module in place for exit handlers.
        vars(runpy)["_run_module_as_main"](argv[1])
        return
    path = argv[0]
    if code is None:
        with open(path, "rb") as source:
            code = compile(source.read(), path, "exec", dont_inherit=True)
    vars(module).update(__file__=path, __loader__=SourceFileLoader("__main__", path))
    if sys.version_info < (3, 15):
        vars(module)["__cached__"] = None
    sys.argv = list(argv)
    sys.path[0] = os.path.dirname(os.path.realpath(path) if os.path.islink(path) else path)
    exec(code, vars(module))  # noqa: S102
