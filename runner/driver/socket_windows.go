package driver

import (
	"crypto/rand"
	"errors"
	"os"

	"golang.org/x/sys/windows"
)

// SocketPair returns the two ends of a duplex pipe. The first is for this process, and the second for a child process.
// Neither supports deadlines, or a read and a write at the same time.
func SocketPair() (ours, theirs *os.File, err error) {
	const bufferSize = 64 << 10
	name := `\\.\pipe\isrgrade-` + rand.Text()
	server, err := windows.CreateNamedPipe(windows.StringToUTF16Ptr(name), windows.PIPE_ACCESS_DUPLEX|windows.FILE_FLAG_FIRST_PIPE_INSTANCE,
		windows.PIPE_TYPE_BYTE|windows.PIPE_REJECT_REMOTE_CLIENTS, 1 /* instance */, bufferSize, bufferSize, 0, nil)
	if err != nil {
		return nil, nil, err
	}
	ours = os.NewFile(uintptr(server), name)
	if theirs, err = os.OpenFile(name, os.O_RDWR, 0); err != nil {
		return nil, nil, errors.Join(err, ours.Close())
	}
	return ours, theirs, nil
}
