package textfmt

import (
	"fmt"
	"strconv"
	"strings"
)

// maxSize is the largest size accepted, 1 PiB. It keeps the number of bytes from overflowing.
const maxSize = 1 << 50

// units are sorted from largest to smallest.
var units = [...]struct {
	name  string
	bytes int64
}{{"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}}

// Size returns a number of bytes in the largest unit that divides it, with the separator before the unit.
func Size(bytes int64, separator string) string {
	for _, unit := range units {
		if bytes%unit.bytes == 0 {
			return fmt.Sprintf("%d%s%s", bytes/unit.bytes, separator, unit.name)
		}
	}
	return fmt.Sprint(bytes)
}

// ParseSize reads a number of KiB, MiB or GiB, and returns it in bytes.
func ParseSize(text string) (int64, bool) {
	for _, unit := range units {
		if number, found := strings.CutSuffix(text, unit.name); found {
			value, err := strconv.ParseInt(strings.TrimSpace(number), 10, 64)
			return value * unit.bytes, err == nil && value > 0 && value <= maxSize/unit.bytes
		}
	}
	return 0, false
}
