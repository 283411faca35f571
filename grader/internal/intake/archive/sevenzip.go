package archive

import (
	"fmt"
	"io/fs"
	"os"

	"github.com/bodgit/sevenzip"
)

func unpack7z(u *Unpacker, file *os.File, size int64) (err error) {
	defer func() {
		// The sevenzip library uses numbers from the archive as indices without checking them, so a
		// damaged archive can make it panic.
		if cause := recover(); cause != nil {
			err = u.damaged(fmt.Errorf("%v", cause))
		}
	}()
	if err := u.check7z(file, size); err != nil {
		return err
	}
	reader, err := sevenzip.NewReader(file, size)
	if err != nil {
		return u.damaged(err)
	}
	for _, entry := range reader.File {
		if err := u.skipBadItem(entry.Name, unpack7zItem(u, entry)); err != nil {
			return err
		}
	}
	return nil
}

func unpack7zItem(u *Unpacker, entry *sevenzip.File) error {
	name, keep, err := u.admit(Item{entry.Name, entry.FileInfo().Size(), entry.Mode()&fs.ModeSymlink != 0})
	if err != nil || !keep {
		return err
	}
	mode := entry.Mode()
	switch {
	case mode&fs.ModeSymlink != 0:
		return u.refuseSpecial(entry.Name, "a link")
	case mode.IsDir():
		return u.makeFolder(name)
	case !mode.IsRegular():
		return u.refuseSpecial(entry.Name, "neither a file nor a folder")
	}
	content, err := entry.Open()
	if err != nil {
		return u.damaged(err)
	}
	defer content.Close()
	return u.writeFile(name, mode, content)
}
