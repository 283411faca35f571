package intake

import (
	"os"
	"path"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/runner/toolchain"
)

// A jar is a .jar file of an attempt, and the part that it would become if it were opened.
type jar struct {
	file string
	part Part
}

// openJars unpacks the .jar files that hold sources, as BlueJ exports them. If the attempt has other sources, its .jar
// files are libraries or old builds, and stay closed.
func (u *unpacker) openJars() error {
	if len(u.jars) == 0 || slices.ContainsFunc(u.parts, Part.hasSources) {
		return nil
	}
	isSource := func(item archive.Item) bool { return toolchain.IsSource(item.Name) }
	for _, jar := range u.jars {
		if items, err := u.lister.List(jar.file); err != nil || !slices.ContainsFunc(items, isSource) {
			continue
		}
		if err := u.recordRefusal(jar.part.Label, u.openArchive(jar.file, jar.part, 1 /* depth */)); err != nil {
			return err
		}
		if err := os.Remove(jar.file); err != nil {
			return err
		}
	}
	u.parts = slices.DeleteFunc(u.parts, func(p Part) bool { return !exists(p.Path) })
	return nil
}

func (p Part) hasSources() bool {
	// A program without a source's extension counts too, since it may be a script that starts the .jar.
	isNoJar := func(program toolchain.Program) bool { return !strings.EqualFold(path.Ext(program.Name), ".jar") }
	hasProgram := slices.ContainsFunc(toolchain.Programs(p.Path), isNoJar)
	return p.renamedPath != "" || hasProgram || len(toolchain.Sources(p.Path, "", nil)) > 0
}
