//go:build !windows

// Package wintext decodes the files that Windows PowerShell writes when output is redirected with ">".
// They are in UTF-16 with a byte order mark. On other systems the package leaves text unchanged.
package wintext

import "io"

// Reader returns r.
func Reader(r io.Reader) io.Reader { return r }

// Bytes returns text.
func Bytes(text []byte) []byte { return text }
