package isr_test

import (
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strings"
)

// An independent implementation of the exercise's input grammar, using regular expressions and big
// integers. The parser is compared with it.
var (
	numberPattern = `(0|[1-9][0-9]*)`
	header        = regexp.MustCompile(`^LAG_MAX ` + numberPattern + `\nMIN_ISR ` + numberPattern + `\nREPLICAS (` + numberPattern + `(?: ` + numberPattern + `)*)\n`)
	command       = regexp.MustCompile(`^t=` + numberPattern + ` (?:APPEND ` + numberPattern + `|FETCH ` + numberPattern + ` offset ` + numberPattern + `|STATUS)$`)
	limit         = new(big.Int).Lsh(big.NewInt(1), 63)
)

// grammarViolation describes how input violates the grammar, or returns "" if it is valid.
func grammarViolation(input string) string {
	found := header.FindStringSubmatch(input)
	if found == nil {
		return "no header"
	}
	replicas := strings.Split(found[3], " ")
	if why := headerViolation(found[1], found[2], replicas); why != "" {
		return why
	}
	rest := input[len(found[0]):]
	if rest == "" {
		return ""
	}
	if !strings.HasSuffix(rest, "\n") {
		return "the last line has no end"
	}
	return commandsViolation(strings.Split(strings.TrimSuffix(rest, "\n"), "\n"), replicas)
}

func headerViolation(lagMax, minISR string, replicas []string) string {
	seen := map[string]bool{}
	for _, id := range replicas {
		if seen[id] || !fitsInt64(parseBig(id)) {
			return "replica " + id
		}
		seen[id] = true
	}
	n := parseBig(minISR)
	if !fitsInt64(parseBig(lagMax)) || n.Sign() == 0 || n.Cmp(big.NewInt(int64(len(replicas)))) > 0 {
		return "LAG_MAX or MIN_ISR"
	}
	return ""
}

func commandsViolation(lines, replicas []string) string {
	now, leo := new(big.Int), new(big.Int)
	followers := replicas[1:]
	for _, line := range lines {
		found := command.FindStringSubmatch(line)
		if found == nil {
			return fmt.Sprintf("no command: %q", line)
		}
		if t := parseBig(found[1]); !fitsInt64(t) || t.Cmp(now) < 0 {
			return "time: " + line
		} else {
			now = t
		}
		if found[2] != "" {
			if leo.Add(leo, parseBig(found[2])); found[2] == "0" || !fitsInt64(leo) {
				return "records: " + line
			}
		}
		if found[3] != "" && (!slices.Contains(followers, found[3]) || parseBig(found[4]).Cmp(leo) > 0) {
			return "follower or offset: " + line
		}
	}
	return ""
}

func parseBig(digits string) *big.Int {
	n, _ := new(big.Int).SetString(digits, 10)
	return n
}

func fitsInt64(n *big.Int) bool { return n.Cmp(limit) < 0 }
