"""Grades a submission with isrgrade. Classroom 50 runs this in the student's checkout."""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
import urllib.request
from pathlib import Path

# Where to download isrgrade. If this is empty, it is taken from the student's repository.
URL = ""
# Students can change their copy, so only the exported executable is run.
SHA256 = "BINARY_SHA256"
DEADLINE = "DEADLINE_SECONDSs"
MAX_BYTES = 256 << 20


def read_executable() -> bytes:
    try:
        with urllib.request.urlopen(URL, timeout=60) if URL else open("isrgrade", "rb") as source:
            data = source.read(MAX_BYTES)
    except OSError as error:
        sys.exit(f"Nothing was graded: cannot read isrgrade ({error}). Restore it from the template repository.")
    if hashlib.sha256(data).hexdigest() != SHA256:
        sys.exit("Nothing was graded: isrgrade is not the one for this assignment. Restore it from the template repository.")
    return data


def install_languages(submission: Path, folder: Path) -> None:
    """Puts the submission's languages on PATH, in the versions of languages/versions.txt."""
    scripts = Path(__file__).with_name("languages")
    try:
        missing = subprocess.check_output(["bash", scripts / "missing.sh", submission], text=True)
        subprocess.check_call(["bash", scripts / "install.sh", folder, *missing.split()])
    except subprocess.CalledProcessError:
        sys.exit("Nothing was graded: the program's language could not be installed, for the reason above. "
                 "Submit again later, and tell your instructor if it stays so.")
    os.environ["PATH"] = f"{folder / 'bin'}{os.pathsep}{os.environ['PATH']}"


def main() -> int:
    # Classroom 50 would publish these if the student had committed them.
    for name in ("result.json", "release-body.md"):
        Path(name).unlink(missing_ok=True)
    data = read_executable()
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as tools:
        # As root at the level limits, isrgrade runs programs as another user, who must reach the languages.
        os.chmod(tools, 0o755)
        executable = Path(folder, "isrgrade")
        executable.write_bytes(data)
        executable.chmod(0o755)
        # The executable in the repository must not be taken for the student's program.
        submission = Path(folder, "submission")
        shutil.copytree(".", submission, symlinks=True,
                        ignore=lambda parent, _: ["isrgrade", ".git"] if parent == "." else [])
        install_languages(submission, Path(tools, "languages"))
        config = Path(__file__).with_name("grading.yaml")
        return subprocess.call([executable, "autograde", "--platform", "classroom50", "--config", config,
                                "--deadline", DEADLINE, "--results", "result.json", submission])


if __name__ == "__main__":
    sys.exit(main())
