"""The programs on which peers.py compares the graders."""

import dataclasses
import pathlib
import re
import sys


@dataclasses.dataclass
class Form:
    """A right program, in one way of writing a language."""

    name: str
    files: dict[str, str]
    run: list[str]
    # Each edit gives the program a mistake of the catalogue, or a slip that has no name.
    edits: list[tuple[str, str]]
    compile: list[str] | None = None

    def with_fault(self, number: int) -> dict[str, str]:
        old, new = self.edits[number]
        files = {name: text.replace(old, new, 1) for name, text in self.files.items()}
        if files == self.files:
            sys.exit(f"the program for {self.name} no longer has {old!r}")
        return files


def edits(lag: str, lag_at_limit: str, enough: str, one: str = "1") -> list[tuple[str, str]]:
    """Returns edits of a program's comparisons with the maximum lag and with the minimum size."""
    return [(lag, lag_at_limit), (enough, enough.replace(">=", ">")), (lag, f"{lag} + {one}")]


def all_forms(repository: pathlib.Path) -> list[Form]:
    def accepted(name: str) -> dict[str, str]:
        return {name: (repository / "submissions/isr/accepted" / name).read_text()}

    def modern(name: str) -> dict[str, str]:
        archive = (repository / f"bench/audit/programs/modern/{name}.txtar").read_text()
        _, *parts = re.split(r"(?m)^-- (.+) --\n", archive)
        return {name: text for name, text in zip(parts[::2], parts[1::2]) if not name.startswith("faults/")}

    gcc, javac = ["gcc", "-O2", "-pthread", "-o", "leader", "leader.c", "-lm"], ["javac", "Leader.java"]
    return [
        Form("C", accepted("leader.c"), ["./leader"], edits("> lag_max", ">= lag_max", "size >= min_isr"), gcc),
        Form("Python", accepted("leader.py"), ["python3", "leader.py"],
             edits("> self.lag_max", ">= self.lag_max", ">= self.min_isr")),
        Form("JavaScript", accepted("leader.js"), ["node", "leader.js"],
             edits("<= lagMax", "< lagMax", ">= Number(minIsr)", "1n")),
        Form("Java", accepted("Leader.java"), ["java", "Leader"],
             edits("> partition.lagMax", ">= partition.lagMax", ">= minIsr"), javac),
        Form("Python package", modern("python-package"), ["python3", "-m", "tracker"],
             edits("> lag_max", ">= lag_max", ">= int(min_isr)")),
        Form("ES module", modern("javascript-module"), ["node", "main.mjs"],
             edits("> this.lagMax", ">= this.lagMax", ">= this.minIsr", "1n")),
        Form("TypeScript", modern("typescript"), ["node", "main.ts"],
             edits("<= lagMax", "< lagMax", ">= Number(minIsr)", "1n")),
        Form("Java with IO", modern("java-compact"), ["java", "Leader"],
             edits("<= lagMax", "< lagMax", ">= minIsr"), javac),
    ]
