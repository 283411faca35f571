package toolchain

import "isrgrade/runner/source/sourceedit"

// This file keeps the names of earlier releases compiling.

// Deprecated: Use VersionCache.
type Memory = VersionCache

// Deprecated: Use OpenVersionCache.
func OpenMemory(file string) *VersionCache { return OpenVersionCache(file) }

// Deprecated: Use EditableSources.
func (p Prepared) Editable() (*sourceedit.Syntax, []string) { return p.EditableSources() }

// Deprecated: SilenceCauses returns nil. A pattern in the source does not show why a program prints nothing.
func SilenceCauses(folder, languageName string) []string { return nil }
