package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/internal/testing/pythonpath"
)

// benchmarkRoutes grades one right program in each of four languages with the settings of `isrgrade init`, and prints
// the CPU time of batch, of autograde, and of check as the workflow for GitHub runs it. If o.base is set, it measures
// that build too.
func benchmarkRoutes(o options) error {
	temp, err := os.MkdirTemp("", "isrgrade-audit")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	if err := pythonpath.Prefer(filepath.Join(temp, "python")); err != nil {
		return err
	}
	binaries := where([]string{o.binary, o.base}, func(name string) bool { return name != "" })
	for _, file := range []string{"leader.c", "leader.py", "Leader.java", "leader.ts"} {
		text, err := os.ReadFile(filepath.Join("submissions/isr/accepted", file))
		if err != nil {
			return err
		}
		fmt.Println(file)
		for i, binary := range binaries {
			dir := filepath.Join(temp, fmt.Sprint(file, i))
			class := &txtar.Archive{Files: []txtar.File{{Name: "class/student/" + file, Data: text}}}
			if err := txtar.Write(class, dir); err != nil {
				return err
			}
			if err := printRoutes(binary, dir); err != nil {
				return err
			}
		}
	}
	return nil
}

// printRoutes measures one build on the submission in the folder class/student of dir.
func printRoutes(binary, dir string) error {
	absolute, err := filepath.Abs(binary)
	if err != nil {
		return err
	}
	cpu := map[string]time.Duration{}
	for _, args := range [][]string{
		{"init"},
		{"batch", "class", "-o", "graded"},
		{"autograde", "--config", "grading.yaml", "--results", "results.json", "class/student"},
		{"check", "--format", "github", "class/student"},
	} {
		cmd := exec.Command(absolute, args...)
		cmd.Dir = dir
		if text, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s %s: %w\n%s", binary, args[0], err, text)
		}
		cpu[args[0]] = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	batch, autograde := cpu["batch"].Seconds(), cpu["autograde"].Seconds()
	const format = "batch %.1f s, autograde %.1f s (%.2f of batch), check %.1f s"
	printRow("  "+binary, fmt.Sprintf(format, batch, autograde, autograde/batch, cpu["check"].Seconds()))
	return nil
}
