package refs

import (
	"encoding/json"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// packageImports returns the files that a name such as "#rules" may stand for in a module in dir, according to the key
// imports of the nearest package.json. They are relative to the returned folder.
func packageImports(dir, name string) (folder string, files []string) {
	var manifest struct{ Imports map[string]any }
	folder, found := fileinfo.FindUpward(dir, "package.json")
	if !found || json.Unmarshal([]byte(fileinfo.TextOf(filepath.Join(folder, "package.json"))), &manifest) != nil {
		return "", nil
	}
	for _, key := range slices.Sorted(maps.Keys(manifest.Imports)) {
		prefix, suffix, isPattern := strings.Cut(key, "*")
		rest, hasPrefix := strings.CutPrefix(name, prefix)
		middle, hasSuffix := strings.CutSuffix(rest, suffix)
		if !hasPrefix || !hasSuffix || !isPattern && middle != "" {
			continue
		}
		for _, target := range importTargets(manifest.Imports[key]) {
			files = append(files, strings.ReplaceAll(target, "*", middle))
		}
	}
	return folder, files
}

// importTargets returns all paths in a value of imports, whatever their conditions.
func importTargets(value any) (targets []string) {
	switch value := value.(type) {
	case string:
		return []string{value}
	case []any:
		for _, alternative := range value {
			targets = append(targets, importTargets(alternative)...)
		}
	case map[string]any:
		for _, condition := range slices.Sorted(maps.Keys(value)) {
			targets = append(targets, importTargets(value[condition])...)
		}
	}
	return targets
}
