package refs

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// maxNearby is the number of sources above which a folder is taken to hold unrelated work too.
const maxNearby = 100

var moduleWord = regexp.MustCompile(`[\p{L}\p{N}_-]+`)

// Nearby returns the sources that a script may lack if it has failed with the given error message. These are all
// sources of its folder if there are few, and those that the message names, which may also be in a sibling folder.
func Nearby(script, message string) []string {
	l, folder := lang.OfSource(script), filepath.Dir(script)
	words := map[string]bool{}
	for _, word := range moduleWord.FindAllString(message, -1) {
		words[word] = true
	}
	delete(words, fileinfo.Stem(filepath.Base(script))) // every stack trace names the script itself
	isUnnamed := func(file string) bool {
		name := fileinfo.Stem(filepath.Base(file))
		if slices.Contains([]string{"__init__", "index", "init"}, name) {
			name = filepath.Base(filepath.Dir(file))
		}
		return !words[name]
	}

	own := sourcesBelow(folder, l)
	if len(own) > maxNearby || fileinfo.IsTooBroadToExpose(folder) {
		own = slices.DeleteFunc(own, isUnnamed)
	}
	named := slices.DeleteFunc(sourcesBelow(filepath.Dir(folder), l), isUnnamed)
	return slices.Concat(own[:min(len(own), maxNearby)], named[:min(len(named), maxNearby)])
}

// sourcesBelow returns the sources that a program in the language l can load. It searches breadth first, so that a
// large subfolder does not use up the limit before the nearest files are seen.
func sourcesBelow(root string, l lang.Language) []string {
	var sources []string
	recursive := !fileinfo.IsTooBroadToExpose(root)
	visited := 0
	for queue := []string{root}; len(queue) > 0 && visited < fileinfo.MaxEntries; queue = queue[1:] {
		entries, _ := os.ReadDir(queue[0]) // a folder that cannot be read has no module
		visited += len(entries)
		for _, entry := range entries {
			name := entry.Name()
			switch {
			case fileinfo.IsHiddenFromBuilds(name):
			case entry.IsDir() && recursive:
				queue = append(queue, filepath.Join(queue[0], name))
			case entry.Type().IsRegular() && canLoad(l, name):
				sources = append(sources, filepath.Join(queue[0], name))
			}
		}
	}
	return sources
}

func canLoad(l lang.Language, name string) bool {
	if l.References.UsesNodeModules && slices.Contains([]string{".js", ".json"}, filepath.Ext(name)) {
		return true
	}
	return l.MatchesFile(name) || slices.Contains(l.References.Extensions, filepath.Ext(name))
}
