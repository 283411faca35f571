package manifest

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
)

// Shard is one of Count parts into which a class is split, so that several machines can grade it. Index
// counts from 1. The zero value is the whole class.
type Shard struct {
	Index int `json:"index"`
	Count int `json:"count"`
}

// ParseShard parses a shard written as index/count, such as "2/8".
func ParseShard(text string) (Shard, error) {
	first, second, _ := strings.Cut(text, "/")
	index, err1 := strconv.Atoi(first)
	count, err2 := strconv.Atoi(second)
	if cmp.Or(err1, err2) != nil || index < 1 || index > count {
		return Shard{}, fmt.Errorf("the shard is %q; give I/N with I from 1 to N, as in 1/4", text)
	}
	return Shard{index, count}, nil
}

// IsWhole reports whether the shard is the whole class.
func (s Shard) IsWhole() bool { return s.Count <= 1 }

// String formats the shard like "2/8". The whole class is "1/1".
func (s Shard) String() string {
	if s.IsWhole() {
		return "1/1"
	}
	return fmt.Sprintf("%d/%d", s.Index, s.Count)
}

// Has reports whether a submission belongs to the shard. The answer depends only on the id, so adding
// or removing submissions never moves the others to a different shard.
func (s Shard) Has(id string) bool {
	if s.IsWhole() {
		return true
	}
	sum := sha256.Sum256([]byte(id))
	return binary.BigEndian.Uint64(sum[:8])%uint64(s.Count) == uint64(s.Index-1)
}
