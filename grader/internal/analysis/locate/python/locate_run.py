"""Runs versions of a program, in a forked child or, much faster, in this process.

Windows cannot fork, so there every run is in this process.
"""

from __future__ import annotations

import atexit
import contextlib
import json
import os
import signal
import sys
import time
import types
from importlib.machinery import SourceFileLoader
from typing import Any, Callable, NamedTuple, Tuple

from isrgrade_launch import run_as_main
from locate_edits import unix_text
from locate_guard import Guard
from locate_timer import new_timer

SCRATCH = os.getcwd()  # a program may change the working directory
CAN_FORK = hasattr(os, "fork")
MAX_OUTPUT = 4 << 20
BASE_SECONDS = 0.1
SECONDS_PER_BYTE = 1e-5
WAIT_SECONDS = 3
# A run that is stopped takes as long as this many ordinary ones.
STOPPED_RUN_COST = 50
WAITING_RUN_COST = 800

Edited = Tuple[types.CodeType, ...]  # the files that replace the program's own


class OutOfTime(Exception):
    """The deadline of the search has passed."""


class Trace(NamedTuple):
    """An input, with its index in the request."""

    number: int
    text: bytes


class Grader:
    """The other end of the socket on standard input; see python_source.go."""

    def __init__(self) -> None:
        self.socket = os.dup(0)  # runs redirect the original
        self.stream = open(self.socket, "rb", closefd=False)  # noqa: SIM115

    def request(self) -> Any:
        return json.loads(self.stream.readline())

    def send(self, index: int, ended_well: bool, data: bytes) -> None:
        with open(self.socket, "wb", closefd=False) as stream:
            stream.write(b"%d %d %d\n" % (index, ended_well, len(data)) + data)

    def reply(self, reply: dict[str, object]) -> Any:
        """Answers a question of the search, and returns the next."""
        self.send(-1, True, json.dumps(reply).encode())
        return self.request()

    def accepts(self, trace: Trace, ended_well: bool, output: bytes) -> bool:
        self.send(trace.number, ended_well, output)
        return self.stream.read(1) == b"y"


def scratch_file() -> int:
    """Opens a file that is removed when it is closed."""
    path = os.path.join(SCRATCH, "locate-" + os.urandom(8).hex())
    flags = os.O_RDWR | os.O_CREAT
    if sys.platform == "win32":
        return os.open(path, flags | os.O_TEMPORARY | os.O_BINARY)
    descriptor = os.open(path, flags, 0o600)
    os.unlink(path)
    return descriptor


def read_at(descriptor: int, start: int, size: int) -> bytes:
    os.lseek(descriptor, start, os.SEEK_SET)
    return os.read(descriptor, size)


def compiled(path: str, source: bytes) -> types.CodeType | None:
    try:
        return compile(source, path, "exec", dont_inherit=True)
    except (SyntaxError, ValueError):
        return None


class Program:
    """The files in a folder. It takes over their import, so that one can be edited."""

    def __init__(
        self, folder: str, argv: list[str], guard: Guard, grader: Grader
    ) -> None:
        self.folder = os.path.join(folder, "")
        self.argv = argv
        self.guard = guard
        self.grader = grader
        self.timer = new_timer()
        self.deadline = float("inf")  # of time.monotonic, for starting a run
        self.cpu_limit = float("inf")  # the same for the CPU time, with the children's
        self.edited: Edited = ()
        self.codes: dict[str, types.CodeType] = {}
        original, execute = SourceFileLoader.get_code, SourceFileLoader.exec_module

        def get_code(loader: SourceFileLoader, name: str) -> types.CodeType | None:
            owned = self.owns(loader.path)
            return self.code(loader.path) if owned else original(loader, name)

        def exec_module(loader: SourceFileLoader, module: types.ModuleType) -> None:
            # On a slow machine, loading a library can take longer than a whole run may.
            with contextlib.nullcontext() if self.owns(loader.path) else self.timer.paused():
                execute(loader, module)

        SourceFileLoader.get_code = get_code  # type: ignore[assignment,method-assign]
        SourceFileLoader.exec_module = exec_module  # type: ignore[assignment,method-assign]

    def check_deadline(self) -> None:
        if time.monotonic() > self.deadline or sum(os.times()[:4]) > self.cpu_limit:
            raise OutOfTime

    def owns(self, path: str) -> bool:
        return path.startswith(self.folder) and "site-packages" not in path

    def source(self, path: str) -> bytes:
        with open(path, "rb") as file:
            return unix_text(file.read())

    def all_sources(self) -> list[bytes]:
        """Returns the text of the Python files in the folder."""
        files = (os.path.join(at, name) for at, _, names in os.walk(self.folder) for name in names)
        return [self.source(path) for path in files if path.endswith(".py") and self.owns(path)]

    def code(self, path: str) -> types.CodeType:
        for code in self.edited:
            if code.co_filename == path:
                return code
        if path not in self.codes:
            source = self.source(path)
            # Compiling a large file can take longer than a whole run may.
            with self.timer.paused():
                self.codes[path] = compile(source, path, "exec", dont_inherit=True)
        return self.codes[path]

    def start(self, edited: Edited) -> None:
        """Runs the program as `python3 ARGV` would, with the edited files."""
        self.edited = edited
        run_as_main(self.argv, None if self.argv[0] == "-m" else self.code(self.argv[0]))

    def unload(self, names: list[str]) -> None:
        """Forgets the modules that may hold the program's state: its own, and fileinput."""
        for name in names:
            module = vars(sys.modules[name]) if sys.modules[name] else {}
            paths = [module.get("__file__") or "", *module.get("__path__", ())]
            owned = any(self.owns(os.path.join(path, "")) for path in paths)
            if owned or name == "fileinput":
                del sys.modules[name]


class Runner:
    """Runs a program in a child, and counts the runs."""

    def __init__(self, program: Program) -> None:
        self.program = program
        self.runs = 0
        self.input = scratch_file()
        self.printed = b""  # by the latest run, even if it did not end well

    def outcome(self, edited: Edited, trace: Trace) -> tuple[bool, bytes]:
        """Returns whether a run ends well, and what it prints."""
        output = self.run(trace.text, lambda: self.execute(edited))
        return output is not None, self.printed

    def passes(self, edited: Edited, trace: Trace) -> bool:
        return self.program.grader.accepts(trace, *self.outcome(edited, trace))

    def execute(self, edited: Edited) -> None:
        """Runs the program in this process, and leaves it changed."""
        try:
            self.program.start(edited)
        except SystemExit as end:
            if end.code:
                raise
        self.finish()
        with contextlib.suppress(ValueError):  # the program closed it
            sys.stdout.flush()

    def finish(self) -> None:
        if "threading" in sys.modules:
            sys.modules["threading"]._shutdown()
        atexit._run_exitfuncs()

    def begin(self, text: bytes) -> float:
        """Stores the input of a run, and returns the CPU time that it may take."""
        self.program.check_deadline()
        self.runs += 1
        os.chdir(SCRATCH)
        os.lseek(self.input, 0, os.SEEK_SET)
        os.write(self.input, text)
        os.ftruncate(self.input, len(text))
        os.lseek(self.input, 0, os.SEEK_SET)
        return BASE_SECONDS + SECONDS_PER_BYTE * len(text)

    def run(self, text: bytes, work: Callable[[], None]) -> bytes | None:
        """Returns what work prints for the input, or None if it does not end well."""
        seconds = self.begin(text)
        reader, writer = os.pipe()
        child = self.program.guard.fork()
        if child == 0:
            try:
                os.close(reader)
                self.program.timer.on_expiry(None)
                self.redirect(writer, seconds)
                work()
                os._exit(0)
            finally:
                with contextlib.suppress(BaseException):
                    sys.stdout.flush()
                os._exit(1)
        os.close(writer)
        output = b""
        while len(output) < MAX_OUTPUT:
            chunk = os.read(reader, 1 << 16)
            if not chunk:
                break
            output += chunk
        os.close(reader)
        status = os.waitpid(child, 0)[1]
        if os.WIFSIGNALED(status) or len(output) >= MAX_OUTPUT:
            self.runs += STOPPED_RUN_COST
        if os.WIFSIGNALED(status) and os.WTERMSIG(status) == signal.SIGALRM:
            self.runs += WAITING_RUN_COST
        self.printed = output
        return output if status == 0 else None

    def redirect(self, output: int, seconds: float) -> None:
        """Connects the standard streams, and starts the timers."""
        os.dup2(self.input, 0)
        os.dup2(output, 1)
        sys.stdin = open(0, encoding="utf-8", closefd=False)  # noqa: SIM115
        sys.stdout = open(1, "w", encoding="utf-8", newline="\n", closefd=False)  # noqa: SIM115
        sys.stderr = sys.__stderr__  # an earlier run may have replaced it
        self.program.timer.start(seconds, WAIT_SECONDS + int(10 * seconds))


class InlineRunner(Runner):
    """Saves the fork. Runs can affect each other, so a Runner must confirm a fix."""

    def __init__(self, program: Program) -> None:
        super().__init__(program)
        self.output = scratch_file()
        self.running = False

    def finish(self) -> None:
        """Does nothing: programs with threads or exit handlers are not run inline."""

    def stop(self, waited: bool) -> None:
        if self.running:
            self.runs += WAITING_RUN_COST if waited else STOPPED_RUN_COST
            raise KeyboardInterrupt  # which `except Exception` does not catch

    def run(self, text: bytes, work: Callable[[], None]) -> bytes | None:
        seconds, loaded = self.begin(text), len(sys.modules)
        os.ftruncate(self.output, 0)
        os.lseek(self.output, 0, os.SEEK_SET)
        self.program.timer.on_expiry(self.stop)
        self.redirect(self.output, seconds)
        try:
            self.running = True
            work()
        except BaseException:  # noqa: BLE001
            return None
        finally:
            self.running = False
            self.program.timer.cancel()
            sys.settrace(None)
            with contextlib.suppress(ValueError, OSError):
                sys.stdout.close()
            self.program.unload(list(sys.modules)[loaded:][::-1])
            size = min(os.fstat(self.output).st_size, MAX_OUTPUT)
            self.printed = read_at(self.output, 0, size)
        return self.printed


def exact_runner(program: Program) -> Runner:
    """Returns the runner whose runs affect each other least."""
    return Runner(program) if CAN_FORK else InlineRunner(program)
