package processtree

import (
	"bytes"
	"errors"
	"os"
	"strconv"

	"golang.org/x/sys/unix"
)

// errNoChildLists reports that /proc has no "children" files, which list the children of each thread. They are missing
// if the kernel was built without CONFIG_PROC_CHILDREN.
var errNoChildLists = errors.New("the kernel lists no children")

// listedDescendants finds the descendants of root by following the list of children that /proc has for
// each thread. The lists are not read atomically, so a process may be missed until the next call.
func listedDescendants(root int, progress Progress) ([]process, error) {
	next, err := childrenOf(root)
	if err != nil {
		return nil, err
	}
	var found []process
	seen := make(map[int]bool)
	for ; len(next) > 0; next = next[1:] {
		progress.report(len(found) + len(next))
		pid := next[0]
		if seen[pid] {
			continue
		}
		seen[pid] = true
		p, alive, err := readProcess(pid)
		if err != nil {
			return nil, err
		}
		if !alive {
			continue
		}
		found = append(found, p)
		children, err := childrenOf(pid)
		if err != nil && !errors.Is(err, errNoChildLists) {
			return nil, err
		}
		next = append(next, children...)
	}
	return found, nil
}

// childrenOf returns the pids of the children of a process, or nil if the process has exited.
func childrenOf(pid int) ([]int, error) {
	folder := "/proc/" + strconv.Itoa(pid) + "/task"
	threads, err := os.ReadDir(folder)
	if err != nil {
		return nil, nil
	}
	var children []int
	for _, thread := range threads {
		line, err := os.ReadFile(folder + "/" + thread.Name() + "/children")
		if errors.Is(err, os.ErrNotExist) && unix.Access(folder+"/"+thread.Name()+"/stat", unix.F_OK) == nil {
			return nil, errNoChildLists
		}
		for field := range bytes.FieldsSeq(line) {
			if child, err := strconv.Atoi(string(field)); err == nil {
				children = append(children, child)
			}
		}
	}
	return children, nil
}
