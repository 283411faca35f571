// Package gitrepo finds out which commit a clone has checked out.
//
// A repository is hostile input, and its configuration can name programs for Git to run. So Git never runs in it.
// It runs in a temporary repository with a copy of the references, which only borrows the clone's objects.
package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/internal/osfile"
)

// Head describes what a clone has checked out.
type Head struct {
	Commit   string
	History  []string // abbreviated ids: Commit and its nearest ancestors
	Upstream string   // the commit that was fetched for the current branch, or ""
	IsPinned bool     // somebody has checked out a commit, or a branch that follows none of the remote's
}

// These limit the work for one repository.
const (
	maxHistory   = 200
	maxRefFiles  = 2000
	maxFileBytes = 1 << 20
	timeout      = 20 * time.Second
)

// IsClone reports whether a folder is the top of a work tree.
func IsClone(folder string) bool {
	_, err := os.Lstat(filepath.Join(folder, ".git"))
	return err == nil
}

// Read returns the head of the clone in a folder.
func Read(folder string) (Head, error) {
	original := filepath.Join(osfile.AbsPath(folder), ".git")
	if info, err := os.Lstat(original); err != nil || !info.IsDir() {
		return Head{}, errors.New(".git is not a folder")
	}
	temp, err := os.MkdirTemp("", "isrgrade-git")
	if err != nil {
		return Head{}, err
	}
	defer os.RemoveAll(temp)
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()

	r := repository{original: original, dir: temp}
	config, err := r.copyReferences(ctx)
	if err != nil {
		return Head{}, err
	}
	commits, err := r.git(ctx, "rev-list", fmt.Sprint("--max-count=", maxHistory), "HEAD", "--")
	if err != nil {
		return Head{}, err
	}
	var head Head
	for commit := range strings.FieldsSeq(commits) {
		head.Commit = cmp.Or(head.Commit, commit)
		head.History = append(head.History, fmt.Sprintf("%.12s", commit))
	}

	ref, _ := r.git(ctx, "symbolic-ref", "--quiet", "HEAD") // it fails if a commit is checked out
	section := "branch." + strings.TrimPrefix(ref, "refs/heads/")
	remote, branch := config[section+".remote"], strings.TrimPrefix(config[section+".merge"], "refs/heads/")
	head.IsPinned = ref == "" || remote == "" && config["remote.origin.url"] != ""
	if remote != "" { // this fails if the branch was never fetched
		head.Upstream, _ = r.git(ctx, "show-ref", "--verify", "--hash", "refs/remotes/"+remote+"/"+branch)
	}
	return head, ctx.Err()
}

// A repository is the temporary stand-in, in dir, for the folder .git at original.
type repository struct{ original, dir string }

// copyReferences fills the stand-in, and returns the original's configuration, of which it keeps only the formats.
func (r repository) copyReferences(ctx context.Context) (map[string]string, error) {
	const untrusted = "untrusted-config"
	if err := errors.Join(os.Mkdir(filepath.Join(r.dir, "refs"), 0o700), r.copyFile("config", untrusted)); err != nil {
		return nil, err
	}
	listing, err := r.git(ctx, "config", "--file", untrusted, "--no-includes", "--null", "--list")
	if err != nil {
		return nil, err
	}
	config := map[string]string{}
	for entry := range strings.SplitSeq(listing, "\x00") {
		key, value, _ := strings.Cut(entry, "\n")
		config[key] = value
	}
	own := "[core]\nrepositoryformatversion = 1\nbare = true\n[extensions]\n"
	for key, value := range map[string]string{"objectformat": "sha256", "refstorage": "reftable"} {
		if config["extensions."+key] == value {
			own += key + " = " + value + "\n"
		}
	}
	return config, errors.Join(os.WriteFile(filepath.Join(r.dir, "config"), []byte(own), 0o600), r.copyRefFiles())
}

func (r repository) copyRefFiles() error {
	wanted := []string{".", "HEAD", "packed-refs", "shallow", "refs", "reftable"}
	visited := 0
	return fs.WalkDir(os.DirFS(r.original), ".", func(name string, entry fs.DirEntry, err error) error {
		top, _, _ := strings.Cut(name, "/")
		isWanted := slices.Contains(wanted, top) && name != "refs/tags" && name != "refs/replace"
		visited++
		switch {
		case err != nil:
			return err
		case visited > maxRefFiles:
			return errors.New("too many references")
		case entry.IsDir() && !isWanted:
			return fs.SkipDir
		case entry.IsDir():
			return os.MkdirAll(filepath.Join(r.dir, name), 0o700)
		case isWanted:
			return r.copyFile(name, name)
		}
		return nil
	})
}

func (r repository) copyFile(from, to string) error {
	file := filepath.Join(r.original, from)
	if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() || info.Size() > maxFileBytes {
		return fmt.Errorf(".git/%s is not a small regular file", from)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(r.dir, to), text, 0o600)
}

// git runs a command in the stand-in, without any configuration of the user or the system.
func (r repository) git(ctx context.Context, args ...string) (string, error) {
	command := exec.CommandContext(ctx, "git", args...)
	command.Dir = r.dir
	command.Env = []string{
		"GIT_DIR=" + r.dir,
		"GIT_OBJECT_DIRECTORY=" + filepath.Join(r.original, "objects"),
		"GIT_CONFIG_NOSYSTEM=1",
		"GIT_ALLOC_LIMIT=256m",
		"HOME=" + r.dir,
	}
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", args[0], err)
	}
	return strings.TrimSpace(string(output)), nil
}
