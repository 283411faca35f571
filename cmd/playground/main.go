//go:build wasip1

// Command playground runs isrgrade's rules in a web page. It is compiled to WebAssembly
// as a library (wasip1, -buildmode=c-shared) and serves the JSON requests of package
// play. It does no I/O.
//
// A page calls the export "allocate" with the size of its request, writes the request to the
// returned address, and calls the export "answer". That call returns the address of the
// response, which begins with its length as a little-endian uint32.
package main

import (
	"encoding/binary"
	"unsafe"

	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
)

// The page's calls share these variables, since WebAssembly exports can keep state only in globals.
var (
	desk     = play.NewDesk(tracks.All())
	request  []byte
	response []byte
)

//go:wasmexport allocate
func allocateRequest(size uint32) unsafe.Pointer {
	request = make([]byte, size)
	return unsafe.Pointer(unsafe.SliceData(request))
}

//go:wasmexport answer
func serveRequest() unsafe.Pointer {
	text := desk.Answer(request)
	response = append(binary.LittleEndian.AppendUint32(response[:0], uint32(len(text))), text...)
	return unsafe.Pointer(unsafe.SliceData(response))
}

func main() {}
