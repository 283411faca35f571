package config

import (
	"fmt"
	"strconv"
	"strings"
)

// units are sorted from largest to smallest.
var units = [...]struct {
	name  string
	bytes int64
}{{"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}}

func formatSize(bytes int64) string {
	for _, unit := range units {
		if bytes%unit.bytes == 0 {
			return fmt.Sprintf("%d%s", bytes/unit.bytes, unit.name)
		}
	}
	return fmt.Sprint(bytes)
}

// parseSize reads a number of KiB, MiB or GiB.
func parseSize(text string) (int64, bool) {
	for _, unit := range units {
		number, found := strings.CutSuffix(text, unit.name)
		if !found {
			continue
		}
		value, err := strconv.ParseInt(strings.TrimSpace(number), 10, 64)
		return value * unit.bytes, err == nil && value > 0 && value <= 1<<30/(unit.bytes>>10)*1024
	}
	return 0, false
}
