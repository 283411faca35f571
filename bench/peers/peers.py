"""Compares what isrgrade costs with two other graders, on the same cases.

usage: peers.py ISRGRADE REPOSITORY ROUNDS [FORM...]

Runs, one after the other and ROUNDS times, each on a right program in every form of
forms.py: a bare loop that compiles once and runs every built-in case (the floor),
`isrgrade check`, check50 and problemtools' verifyproblem, which must be installed for
the Python that runs this script. The programs themselves run with the tools of PATH.
Every one of them must accept the program. What is measured is the CPU time of each
command with all that it starts; printed are the medians of its ratios to the floor,
so that neither the machine nor what else runs on it matters much. Then isrgrade and
check50 grade a class in each form, in which half of the programs are wrong, with the
hidden cases that `isrgrade init` sets up.
"""

import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile

from forms import Form, all_forms

CHECK50 = str(pathlib.Path(sys.executable).with_name("check50"))
VERIFYPROBLEM = str(pathlib.Path(sys.executable).with_name("verifyproblem"))


def read_cases(repository):
    """Gives (name, input, expected output) of each built-in case."""
    cases = []
    for file in sorted(repository.glob("cases/isr/[1-7]-*/*.trace")):
        lines = file.read_text().splitlines()
        given = [line for line in lines if not line.startswith((">", "#")) and line]
        expected = [line[1:].strip() for line in lines if line.startswith(">")]
        cases.append((file.stem, "\n".join(given) + "\n", "\n".join(expected) + "\n"))
    return cases


def cpu_of(command, folder, exit_code=0, **options):
    """Runs a command and gives the CPU seconds of it and all that it waited for."""
    with tempfile.TemporaryFile("w+") as errors:
        process = subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, stderr=errors, text=True, **options)
        said = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        errors.seek(0)
        if process.returncode != exit_code:
            sys.exit(f"{command} ended with {process.returncode}:\n{said}{errors.read()}")
    return usage.ru_utime + usage.ru_stime, said


def floor(form, folder, cases):
    """The least that any grader does: compile, run each case. What comparing costs is not counted."""
    used = cpu_of(form.compile, folder)[0] if form.compile else 0
    for number, (name, _, expected) in enumerate(cases):
        with open(folder / f"inputs/{number:02}.in") as given:
            cpu, said = cpu_of(form.run, folder, stdin=given)
        if said != expected:
            sys.exit(f"{name}: not the right answer")
        used += cpu
    return used


def check50_package(form, folder, cases):
    package = folder / "checks"
    package.mkdir()
    source = min(form.files)
    # With check50's own time limits of a few seconds, a busy machine would fail right programs.
    lines = ["import check50", "PATIENCE = 60"]
    lines += ["@check50.check()", "def ready():", '    "the program is there"', f'    check50.exists("{source}")']
    if form.compile:
        lines.append(f"    check50.run({' '.join(form.compile)!r}).exit(0, PATIENCE)")
    # A terminal, which check50 gives a program for its input, has no end of input that every language takes.
    for number, (name, given, expected) in enumerate(cases):
        (package / f"{number:02}.in").write_text(given)
        lines += ["", "@check50.check(ready)", f"def case{number}():", f"    {name!r}", f'    check50.include("{number:02}.in")',
                  f"    process = check50.run({' '.join(form.run) + f' < {number:02}.in'!r})",
                  f"    process.stdout({expected!r}, regex=False, timeout=PATIENCE).exit(0, PATIENCE)"]
    (package / "__init__.py").write_text("\n".join(lines) + "\n")
    required = "".join(f"    - !require {name}\n" for name in form.files)
    (package / ".cs50.yaml").write_text(f'check50:\n  files:\n    - !exclude "*"\n{required}')
    return package


def problem_package(form, folder, cases):
    package = folder / "leaderproblem"
    for name in ("data/secret", "submissions/accepted", "problem_statement"):
        (package / name).mkdir(parents=True)
    for number, (_, given, expected) in enumerate(cases):
        (package / f"data/secret/{number:02}.in").write_text(given)
        (package / f"data/secret/{number:02}.ans").write_text(expected)
    (package / "problem.yaml").write_text("name: Leader\nvalidation: default\nlimits:\n  time_multiplier: 5\n")
    (package / "problem_statement/problem.en.tex").write_text("\\problemname{Leader}\n")
    write_files(package / "submissions/accepted", form.files)
    return package


def write_files(folder: pathlib.Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def measure(isrgrade, repository, rounds, forms):
    cases = read_cases(repository)
    print(f"{len(cases)} cases; CPU time against compiling once and running each case, median of {rounds} rounds")
    for form in forms:
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            # The floor leaves its products in folder, so the graders get a copy without them.
            write_files(folder, form.files)
            write_files(folder / "student", form.files)
            (folder / "inputs").mkdir()
            for number, (_, given, _) in enumerate(cases):
                (folder / f"inputs/{number:02}.in").write_text(given)
            checks = check50_package(form, folder, cases)
            commands = {
                "isrgrade": [isrgrade, "check", "--jobs", "1", "--format", "json", "."],
                "check50": [CHECK50, "--dev", "-o", "json", "--", str(checks)],
            }
            if form.name == "C":  # it runs Python by PyPy alone
                package = problem_package(form, folder, cases)
                commands["problemtools"] = [VERIFYPROBLEM, str(package), "-p", "submissions"]
            ratios = {name: [] for name in commands}
            for _ in range(rounds):
                least = floor(form, folder, cases)
                for name, command in commands.items():
                    used, said = cpu_of(command, folder / "student")
                    must_accept(name, said, len(cases))
                    ratios[name].append(used / least)
        for name, found in ratios.items():
            spread = f"{min(found):.2f} to {max(found):.2f}"
            print(f"  {form.name:16} {name:14} {statistics.median(found):5.2f} times   ({spread})")


HIDDEN_SEED = "20260131"
CLASS_SIZE = 6


def write_class(form: Form, folder: pathlib.Path) -> None:
    """Writes submissions that all differ, so that none shares a result. Every second one is wrong."""
    for number in range(CLASS_SIZE):
        files = form.with_fault(number // 2) if number % 2 == 1 else form.files
        write_files(folder / f"student{number}", {name: text + "\n" * number for name, text in files.items()})


def write_settings(isrgrade: str, folder: pathlib.Path) -> None:
    """Writes the grading.yaml of `isrgrade init`, with a fixed seed in place of its random one."""
    cpu_of([isrgrade, "init"], folder)
    settings = folder / "grading.yaml"
    settings.write_text(re.sub(r"seed: \d+", f"seed: {HIDDEN_SEED}", settings.read_text()))


def batch_cpu(binary: str, folder: pathlib.Path) -> float:
    out = pathlib.Path(tempfile.mkdtemp(dir=folder))
    used, _ = cpu_of([binary, "batch", "--config", "grading.yaml", "class", "-o", out], folder, exit_code=1)
    verdicts = [result["verdict"] for result in json.loads((out / "results.json").read_text())["results"]]
    if verdicts != ["accepted", "wrong_answer"] * (CLASS_SIZE // 2):
        sys.exit(f"{binary} gave the verdicts {verdicts}")
    return float(used)


def check50_cpu(checks: pathlib.Path, folder: pathlib.Path) -> float:
    total = 0.0
    for number in range(CLASS_SIZE):
        used, said = cpu_of([CHECK50, "--dev", "-o", "json", "--", str(checks)], folder / f"class/student{number}", exit_code=number % 2)
        if all(check["passed"] for check in json.loads(said)["results"]) != (number % 2 == 0):
            sys.exit(f"check50 misjudged student{number}:\n{said}")
        total += used
    return total


def measure_class(isrgrade: str, repository: pathlib.Path, rounds: int, forms: list[Form]) -> None:
    print(f"a class of {CLASS_SIZE} with hidden cases; CPU seconds for each submission, median of {rounds} rounds")
    for form in forms:
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            write_class(form, folder / "class")
            write_settings(isrgrade, folder)
            cpu_of([isrgrade, "gen", "--vary", "--seed", HIDDEN_SEED, "--pairs", "-o", "hidden"], folder)
            hidden = [(file.stem, file.read_text(), file.with_suffix(".out").read_text()) for file in sorted(folder.glob("hidden/*.in"))]
            checks = check50_package(form, folder, read_cases(repository) + hidden)
            used: dict[str, list[float]] = {"isrgrade": [], "check50": []}
            for _ in range(rounds):
                used["isrgrade"].append(batch_cpu(isrgrade, folder))
                used["check50"].append(check50_cpu(checks, folder))
        for grader, seconds in used.items():
            print(f"  {form.name:16} {grader:14} {statistics.median(seconds) / CLASS_SIZE:6.2f} s")


def must_accept(name, said, count):
    """A peer that did not run the cases would be cheap."""
    if name == "problemtools":
        accepted = " AC " in said and "0 errors" in said
    elif name == "check50":
        accepted = [check["passed"] for check in json.loads(said)["results"]] == [True] * (count + 1)
    else:
        accepted = [case["verdict"] for case in json.loads(said)["cases"]] == ["accepted"] * count
    if not accepted:
        sys.exit(f"{name} did not accept the right program:\n{said}")


def skip_python_shim(folder: str) -> None:
    """Puts the Python that python3 starts first on PATH. A version manager's shim takes longer than Python itself."""
    python = subprocess.check_output(["python3", "-c", "import sys; print(sys.executable, end='')"], text=True)
    os.symlink(python, os.path.join(folder, "python3"))
    os.environ["PATH"] = folder + os.pathsep + os.environ["PATH"]


if __name__ == "__main__":
    # Node would read these certificates at every start, but only for the other graders: isrgrade does not pass the variable on.
    os.environ.pop("NODE_EXTRA_CA_CERTS", None)
    root = pathlib.Path(sys.argv[2]).resolve()
    known = {form.name: form for form in all_forms(root)}
    arguments = os.path.abspath(sys.argv[1]), root, int(sys.argv[3]), [known[name] for name in sys.argv[4:] or known]
    with tempfile.TemporaryDirectory() as links:
        skip_python_shim(links)
        measure(*arguments)
        measure_class(*arguments)
