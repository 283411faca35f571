package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// A repository is the temporary stand-in, in dir, for the folder .git at original.
type repository struct {
	original, dir string
	filter        ProgramFilter
}

// copyReferences fills the stand-in, and returns the original's configuration. Of that, the stand-in gets only the
// formats, and what says which branch follows which.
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
	var tracking strings.Builder
	for entry := range strings.SplitSeq(listing, "\x00") {
		key, value, _ := strings.Cut(entry, "\n")
		config[key] = value
		tracking.WriteString(trackingSetting(key, value))
	}
	var own strings.Builder
	own.WriteString("[core]\nrepositoryformatversion = 1\nbare = true\n[extensions]\n")
	for key, value := range map[string]string{"objectformat": "sha256", "refstorage": "reftable"} {
		if config["extensions."+key] == value {
			own.WriteString(key + " = " + value + "\n")
		}
	}
	own.WriteString(tracking.String())
	written := os.WriteFile(filepath.Join(r.dir, "config"), []byte(own.String()), 0o600)
	return config, errors.Join(written, r.copyRefFiles())
}

// trackingSetting returns the text of a setting from which Git derives a branch's upstream, or "" for any other one.
func trackingSetting(key, value string) string {
	section, rest, _ := strings.Cut(key, ".")
	name := path.Ext(rest)
	isWanted := slices.Contains([]string{"branch.remote", "branch.merge", "remote.fetch"}, section+name)
	if !isWanted || strings.ContainsAny(key+value, "\"\\\r\n") {
		return ""
	}
	return fmt.Sprintf("[%s \"%s\"]\n%s = \"%s\"\n", section, strings.TrimSuffix(rest, name), name[1:], value)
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
		"GIT_LITERAL_PATHSPECS=1",
		"HOME=" + r.dir,
	}
	var stdout, stderr limitedBuffer
	command.Stdout = &stdout
	command.Stderr = &stderr
	if err := command.Run(); err != nil {
		message := strings.Join(strings.Fields(string(stderr)), " ")
		return "", fmt.Errorf("git %s: %.200s", args[0], cmp.Or(message, err.Error()))
	}
	return strings.TrimSpace(string(stdout)), nil
}

// A limitedBuffer fails beyond maxOutputBytes, because a few small objects can describe billions of files.
type limitedBuffer []byte

func (b *limitedBuffer) Write(data []byte) (int, error) {
	if len(*b)+len(data) > maxOutputBytes {
		return 0, errors.New("too much output")
	}
	*b = append(*b, data...)
	return len(data), nil
}
