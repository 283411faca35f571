"""Runs one Python program on many inputs, each in a forked child.

Arguments: FOLDERS MAIN [ARG...], or FOLDERS -m MODULE [ARG...]

FOLDERS lists, separated by colons, the folders that a child must leave unchanged.
Standard input is a socket; server.go describes what is said on it.
"""

from __future__ import annotations

import _io
import atexit
import gc
import os
import signal
import sys
import time
from importlib import machinery
from types import CodeType, GeneratorType

from isrgrade_launch import run_as_main

# Beyond these limits, starting an interpreter is not what takes the time.
CHILD_CPU_SECONDS = 0.5
MAX_OUTPUT_BYTES = 1 << 20

# A folder with more Python files than this has many that the program does not import.
MAX_PRECOMPILED = 12

# Importing these has no side effects, and often takes longer than the program runs. Some are
# here because other modules import them on first use, as printing a traceback does.
PRELOADABLE = (
    "_colorize", "annotationlib", "argparse", "ast", "bisect", "collections", "collections.abc",
    "contextlib", "copy", "dataclasses", "decimal", "difflib", "enum", "fileinput", "fractions",
    "functools", "heapq", "inspect", "io", "itertools", "json", "linecache", "logging", "math",
    "operator", "pathlib", "re", "runpy", "string", "string.templatelib", "textwrap", "tokenize",
    "traceback", "typing", "unicodedata", "warnings",
)  # fmt: skip

# A file with a flag for each of them, which the children set. The number is high, so that the
# program's own files get the descriptors that they would in a fresh process.
FLAGS_DESCRIPTOR = 63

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


def precompile(folder: str, main: str) -> None:
    """Compiles the modules in a folder once, so that importing one only has to run it."""
    paths = {os.path.join(folder, name) for name in os.listdir(folder) if name.endswith(".py")}
    if len(paths) > MAX_PRECOMPILED:
        return
    codes: dict[str, CodeType] = {}
    for path in paths - {main}:
        try:
            codes[path] = compile_file(path)
        except (OSError, SyntaxError, ValueError):
            continue  # A child reports a broken module itself.

    def new_loader(name: str, path: str) -> machinery.SourceFileLoader:
        loader = machinery.SourceFileLoader(name, path)
        if path in codes:
            vars(loader)["get_code"] = lambda _: codes[path]
        return loader

    sys.path_importer_cache[folder] = machinery.FileFinder(
        folder,
        (machinery.ExtensionFileLoader, machinery.EXTENSION_SUFFIXES),
        (new_loader, machinery.SOURCE_SUFFIXES),  # type: ignore[arg-type]
        (machinery.SourcelessFileLoader, machinery.BYTECODE_SUFFIXES),
    )


class Preloader:
    """Imports into the server the standard modules that its children have needed."""

    def __init__(self, folders: list[str]) -> None:
        """The program's own modules are in folders."""
        self.own = {name.partition(".")[0] for folder in folders for name in os.listdir(folder)}
        self.own.discard("__main__")
        self.loaded = b""  # the flags at the latest load
        flags = unnamed_file(bytes(len(PRELOADABLE)))
        os.dup2(flags, FLAGS_DESCRIPTOR, inheritable=False)
        os.close(flags)

    def note(self, name: object) -> None:
        """Records, in a child, that it imports a module."""
        if name not in PRELOADABLE:
            return
        try:
            os.pwrite(FLAGS_DESCRIPTOR, b"\1", PRELOADABLE.index(name))
        except OSError:
            return  # The program has closed it.

    def load(self) -> None:
        flags = os.pread(FLAGS_DESCRIPTOR, len(PRELOADABLE), 0)
        if flags == self.loaded:
            return
        self.loaded = flags
        for name, wanted in zip(PRELOADABLE, flags):
            if wanted and name.partition(".")[0] not in self.own:
                try:
                    __import__(name)
                except ImportError:
                    continue  # This Python is older than the module.
        if not self.own.isdisjoint(sys.modules):
            sys.exit("a file of the program has the name of a module that is loaded")
        gc.freeze()  # or each child's collector would copy all of the parent's memory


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


def fork_for_each_input(folders: list[str], preloader: Preloader) -> bool:
    """Returns True in each child, with its descriptors in place, and at last False."""
    clean = listing(folders)
    send(b"ready\n")
    while (given := receive()) is not None:
        preloader.load()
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


def watch_child(preloader: Preloader, event: str, args: tuple[object, ...]) -> None:
    if event == "import":
        preloader.note(args[0])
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


def needs_finalizer(value: object) -> bool:
    """Reports whether the __del__ of a value could have a visible effect."""
    kind = type(value)
    if isinstance(value, GeneratorType):
        return value.gi_frame is not None and value.gi_code.co_name != "<genexpr>"
    if isinstance(value, _io._IOBase) and kind in (_io.TextIOWrapper, _io.BufferedReader, _io.FileIO):
        try:
            return bool(value.writable())
        except ValueError:  # It is closed or detached.
            return False
    # FileInput only closes the file that it reads, which is checked separately.
    return (kind.__module__, kind.__name__) != ("fileinput", "FileInput")


class Shutdown:
    """Spares a child the teardown of the parent's modules, which copies most of its memory."""

    def __init__(self) -> None:
        self.status: int | None = None  # the exit status, once it is known
        atexit.register(self.exit_early)  # first, so it runs last

    def exit_early(self) -> None:
        """Exits unless the teardown has a finalizer to run, such as that of an open file."""
        values = gc.get_objects()  # without the parent's, which are frozen
        types = {kind for kind in set(map(type, values)) if hasattr(kind, "__del__")}
        pending = types and any(needs_finalizer(value) for value in values if type(value) in types)
        plain = sys.stdout is sys.__stdout__ and not pending
        if self.status is not None and plain and flush_streams():
            os._exit(self.status)
        gc.unfreeze()  # a frozen cache could keep the program's objects from being finalized


def run_child(code: CodeType | None, argv: list[str], shutdown: Shutdown) -> None:
    """Runs the program. Python's own shutdown follows: it joins threads and runs atexit."""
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
    if argv[0] == "-m":
        code, sources = None, os.environ["PYTHONPATH"].split(os.pathsep)
    else:
        code, sources = compile_file(argv[0]), [os.path.dirname(os.path.realpath(argv[0]))]
    for folder in sources:
        precompile(folder, argv[0])
    preloader = Preloader(sources)
    if not fork_for_each_input(folders, preloader):
        os._exit(0)  # The server has nothing to finalize.
    sys.addaudithook(lambda event, args: watch_child(preloader, event, args))
    run_child(code, argv, shutdown)
