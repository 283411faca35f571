"""Runs one Python program on many inputs, each in a forked child.

Arguments: FOLDERS MAIN [ARG...], or FOLDERS -m MODULE [ARG...]

FOLDERS lists, separated by colons, the folders that a child must leave unchanged.
Standard input is a socket; server.go describes what is said on it.
"""

from __future__ import annotations

import atexit
import gc
import os
import signal
import sys
import time
from types import CodeType

from isrgrade_launch import run_as_main

# Beyond these limits, starting an interpreter is not what takes the time.
CHILD_CPU_SECONDS = 0.5
MAX_OUTPUT_BYTES = 1 << 20

# Importing these has no side effects, and often takes longer than the program runs.
PRELOADABLE = (
    "argparse", "bisect", "collections", "collections.abc", "copy", "dataclasses",
    "decimal", "enum", "fileinput", "fractions", "functools", "heapq", "itertools",
    "json", "logging", "math", "pathlib", "re", "runpy", "string", "traceback", "typing",
)  # fmt: skip

# A traceback omits the frames of these modules.
DRIVER_FILES = ("isrgrade_warm", "isrgrade_launch")

# A process that a child starts could outlive it.
PROCESS_EVENTS = frozenset(
    ("os.fork", "os.forkpty", "os.posix_spawn", "os.system", "subprocess.Popen")
)
# What ended a child, for the debug log.
SIGNAL_CAUSES: dict[int, str] = {
    signal.SIGKILL: "the program starts a process, or was killed",
    signal.SIGPROF: "the program is too slow to gain from a warm start",
}


def receive() -> bytes | None:
    """Reads an input without touching sys.stdin, whose buffer the children inherit."""
    with open(0, "rb", closefd=False) as stream:
        header = stream.readline()
        return stream.read(int(header)) if header else None


def send(data: bytes) -> None:
    with open(0, "wb", closefd=False) as stream:
        stream.write(data)


def compile_file(path: str) -> CodeType:
    with open(path, "rb") as source:
        return compile(source.read(), path, "exec", dont_inherit=True)


def try_compile(path: str) -> CodeType | None:
    try:
        return compile_file(path)
    except (OSError, SyntaxError, ValueError):
        return None  # A child reports a broken module itself.


def collect_names(code: CodeType, folder: str, names: set[str]) -> None:
    """Adds the global names of code, and of the modules in folder that it names."""
    new = set(code.co_names) - names
    names.update(new)
    for name in new:
        if module := try_compile(os.path.join(folder, name + ".py")):
            collect_names(module, folder, names)


def preload(names: set[str], folders: list[str]) -> None:
    """Imports the standard modules among names. The program's own modules are in folders."""
    for name in PRELOADABLE:
        if name in names:
            __import__(name)
    own = {name.partition(".")[0] for folder in folders for name in os.listdir(folder)}
    if not (own - {"__main__"}).isdisjoint(sys.modules):
        sys.exit("a file of the program has the name of a module that is loaded")


def load_script(path: str) -> CodeType:
    """Compiles the program, and imports the standard modules that it or its modules name."""
    code = compile_file(path)
    folder = os.path.dirname(os.path.realpath(path))
    names: set[str] = set()
    collect_names(code, folder, names)
    preload(names, [folder])
    return code


def load_package(module: str) -> None:
    """Imports the standard modules that a program for -m names. It runs none of its code."""
    folders = os.environ["PYTHONPATH"].split(os.pathsep)
    names = {"runpy"}
    for at, _, files in os.walk(os.path.join(folders[0], module.partition(".")[0])):
        for file in files:
            if file.endswith(".py") and (code := try_compile(os.path.join(at, file))):
                names.update(code.co_names)
    preload(names, folders)


def unnamed_file(content: bytes) -> int:
    """Returns a descriptor of a regular file, as the runner gives to a fresh process."""
    descriptor = os.open("stream", os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600)
    os.unlink("stream")
    os.pwrite(descriptor, content, 0)
    return descriptor


def listing(folders: list[str]) -> list[set[str]]:
    return [set(os.listdir(folder)) for folder in folders if os.path.isdir(folder)]


def report(child: int, started: float, streams: list[int]) -> None:
    """Sends the outcome of a child. Exits if a signal ended it or it printed too much."""
    _, status, usage = os.wait4(child, 0)
    wall = time.monotonic() - started
    sizes = [os.fstat(stream).st_size for stream in streams[1:]]
    if not os.WIFEXITED(status):
        number = os.WTERMSIG(status)
        sys.exit(SIGNAL_CAUSES.get(number, f"signal {number} ended the program"))
    if sum(sizes) > MAX_OUTPUT_BYTES:
        sys.exit("the program printed too much")
    cpu = usage.ru_utime + usage.ru_stime
    peak = usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
    stdout, stderr = (os.pread(s, size, 0) for s, size in zip(streams[1:], sizes))
    numbers = (os.WEXITSTATUS(status), wall * 1e6, cpu * 1e6, peak, *sizes)
    send(b"%d %d %d %d %d %d\n" % numbers + stdout + stderr)


def fork_for_each_input(folders: list[str]) -> bool:
    """Returns True in each child, with its descriptors in place, and at last False."""
    clean = listing(folders)
    gc.freeze()  # or each child's collector would copy all of the parent's memory
    send(b"ready\n")
    while (given := receive()) is not None:
        streams = [unnamed_file(given), unnamed_file(b""), unnamed_file(b"")]
        started = time.monotonic()
        child = os.fork()
        if child == 0:
            for number, stream in enumerate(streams):
                os.dup2(stream, number)
                os.close(stream)
            return True
        report(child, started, streams)
        if listing(folders) != clean:
            sys.exit("the program left a file behind")
        for stream in streams:
            os.close(stream)
    return False


def refuse_processes(event: str, args: tuple[object, ...]) -> None:
    # The start methods spawn and forkserver of multiprocessing raise no event of their own.
    if event in PROCESS_EVENTS or (event == "import" and args[0] == "_multiprocessing"):
        os.kill(os.getpid(), signal.SIGKILL)


def flush_streams() -> bool:
    try:
        sys.stderr.flush()
        sys.stdout.flush()
    except (AttributeError, OSError, ValueError):
        return False
    return True


class Shutdown:
    """Spares a child the teardown of the parent's modules, which copies most of its memory."""

    def __init__(self) -> None:
        self.status: int | None = None  # the exit status, once it is known
        atexit.register(self.exit_early)  # first, so it runs last

    def exit_early(self) -> None:
        """Exits unless the teardown has a finalizer to run, such as that of an open file."""
        types = set(map(type, gc.get_objects()))  # without the parent's, which are frozen
        plain = sys.stdout is sys.__stdout__ and not any(hasattr(t, "__del__") for t in types)
        if self.status is not None and plain and flush_streams():
            os._exit(self.status)
        gc.unfreeze()  # a frozen cache could keep the program's objects from being finalized


def run_child(code: CodeType | None, argv: list[str], shutdown: Shutdown) -> None:
    """Runs the program. Python's own shutdown follows: it joins threads and runs atexit."""
    sys.addaudithook(refuse_processes)
    signal.setitimer(signal.ITIMER_PROF, CHILD_CPU_SECONDS)
    try:
        run_as_main(argv, code)
        shutdown.status = 0
    except SystemExit as request:
        if request.code is None or (isinstance(request.code, int) and request.code == 0):
            shutdown.status = 0
        raise
    except Exception as error:  # noqa: BLE001
        frames = error.__traceback__
        while frames and frames.tb_frame.f_code.co_filename in DRIVER_FILES:
            frames = frames.tb_next
        sys.excepthook(type(error), error.with_traceback(frames), frames)
        shutdown.status = 1
        sys.exit(1)
    finally:
        flush_streams()  # Python does so after a script, before atexit, but not after -c


def main() -> None:
    folders, argv = sys.argv[1].split(":"), sys.argv[2:]
    shutdown = Shutdown()
    code = None
    if argv[0] == "-m":
        load_package(argv[1])
    else:
        code = load_script(argv[0])
    if fork_for_each_input(folders):
        run_child(code, argv, shutdown)
