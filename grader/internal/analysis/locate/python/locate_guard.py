"""Keeps edited programs from changing anything outside the scratch folder.

An edit can enable code that its author switched off. The guard blocks its effects at
every level of confinement. It does not stop a hostile program, which needs no edit.
"""

from __future__ import annotations

import contextlib
import importlib
import os
import sys
from typing import Any, NoReturn

# Audit events that are refused, by name or by the part before the dot. Without links, no
# path in the scratch folder leads out of it.
REFUSED = frozenset((
    "ctypes", "fcntl.ioctl", "os.exec", "os.fork", "os.forkpty", "os.kill", "os.killpg",
    "os.link", "os.posix_spawn", "os.spawn", "os.symlink", "os.system", "resource.prlimit",
    "socket", "sqlite3", "subprocess", "syslog", "_winapi", "os.startfile", "winreg",
))  # fmt: skip
# Audit events that change files, with the number of leading arguments that are paths.
CHANGES = {
    "os.chflags": 1, "os.chmod": 1, "os.chown": 1, "os.mkdir": 1, "os.remove": 1,
    "os.removexattr": 1, "os.rename": 2, "os.rmdir": 1, "os.setxattr": 1, "os.truncate": 1,
    "os.utime": 1,
}  # fmt: skip
# These have effects that raise no audit event.
UNAUDITED_MODULES = frozenset((
    "_ctypes", "_dbm", "_gdbm", "_interpreters", "_multiprocessing", "_posixshmem", "_ssl",
    "_tkinter", "_uuid", "_xxsubinterpreters", "readline", "_msi", "_overlapped", "_wmi",
))  # fmt: skip
UNAUDITED_FUNCTIONS = {
    "_posixsubprocess": ("fork_exec",),
    "_winapi": ("CopyFile2", "CreateFileMapping"),
    "os": ("mkfifo", "mknod"),
    "posix": ("mkfifo", "mknod"),
    "signal": ("pidfd_send_signal",),
}
WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND
STREAMS = (os.devnull, "/dev/stdout", "/dev/stderr", "/dev/fd/1", "/dev/fd/2")


class Refused(Exception):
    """The guard stopped an operation. A program may handle that as an ordinary error."""


class RefusedCall(Refused, PermissionError):
    pass


class RefusedImport(Refused, ImportError):
    pass


def refuse_unaudited(*_args: object, **_keywords: object) -> NoReturn:
    raise RefusedCall("a function without an audit event")


class Guard:
    """An audit hook. It cannot be removed, and forked children inherit it."""

    def __init__(self, writable: list[str]) -> None:
        self.writable = tuple(os.path.join(os.path.realpath(f), "") for f in writable)
        self.forking = self.lifted = False
        self.replaced: list[tuple[object, str, object]] = []

    def lift(self) -> None:
        """Allows everything from now on, for a user who has asked for that."""
        self.lifted = True
        for module, name, function in self.replaced:
            setattr(module, name, function)

    def install(self) -> bool:
        """Reports whether the guard works. Python before 3.8.2 lacks most audit events."""
        for module, names in UNAUDITED_FUNCTIONS.items():
            for name in names:
                with contextlib.suppress(ImportError, AttributeError):  # of another system
                    owner = importlib.import_module(module)
                    self.replaced.append((owner, name, getattr(owner, name)))
                    setattr(owner, name, refuse_unaudited)
        for module in UNAUDITED_MODULES:  # a site-wide hook may have imported it
            sys.modules.pop(module, None)
        sys.addaudithook(self.audit)
        with contextlib.suppress(OSError):
            try:  # A path that goes up is refused even if Python is in a writable folder.
                os.rmdir(os.path.join(sys.executable, "absent", os.pardir, "absent"))
            except Refused:
                return True
        return False

    def fork(self) -> int:
        """Forks for the search itself."""
        self.forking = True
        try:
            return os.fork()
        finally:
            self.forking = False

    def audit(self, event: str, args: tuple[Any, ...]) -> None:
        if self.lifted or event == "object.__getattr__":  # raised for each traced line
            return
        if event == "open":
            self.check_open(*args)
        elif event == "import":
            self.check_import(*args[:2])
        elif event in CHANGES:
            self.check_change(event, args[: CHANGES[event]])
        elif event in REFUSED or event.partition(".")[0] in REFUSED:
            is_our_fork = event == "os.fork" and self.forking
            if not is_our_fork and event != "socket.gethostname":
                raise RefusedCall(event)

    def inside(self, path: str) -> bool:
        """Reports whether a path is writable, also if it is relative to a dir_fd.

        The event of os.open omits the dir_fd. So only writable folders can be opened, and
        no path may go up from one.
        """
        real = os.path.join(os.path.realpath(path), "")
        return os.pardir not in path.split(os.sep) and real.startswith(self.writable)

    def check_open(self, file: Any, mode: str | None, flags: int) -> None:
        if isinstance(file, int):
            return
        path = os.fsdecode(file)
        if flags & WRITE_FLAGS:
            allowed = path in STREAMS or self.inside(path)
        elif mode is None:  # os.open, which alone can open a folder
            up = os.pardir in path.split(os.sep) and not os.path.isabs(path)
            allowed = self.inside(path) or not (up or os.path.isdir(path))
        else:
            allowed = True
        if not allowed:
            raise RefusedCall(f"open {path}")

    def check_change(self, event: str, files: tuple[Any, ...]) -> None:
        for file in files:
            if isinstance(file, int):  # the others work on a read-only descriptor too
                allowed = event == "os.truncate"
            else:  # later runs need the scratch folder itself
                path = os.fsdecode(file)
                itself = os.path.join(os.path.realpath(path), "") in self.writable
                allowed = self.inside(path) and not itself
            if not allowed:
                raise RefusedCall(f"{event} {file}")

    def check_import(self, name: str, native_file: str | None) -> None:
        """Refuses native code, except the standard modules that the guard can watch."""
        foreign = native_file and {"lib-dynload", "DLLs"}.isdisjoint(native_file.split(os.sep))
        if foreign or name in UNAUDITED_MODULES:
            raise RefusedImport(f"import {name}")
