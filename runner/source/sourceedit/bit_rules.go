package sourceedit

import (
	"cmp"
	"regexp"
)

// bitRules returns the edits for a set that is kept as a mask of bits.
func (s Syntax) bitRules() []Rule {
	const (
		target = `([\w)\]] *)`                                           // the end of the left operand
		value  = `((?:[^();{}\n]|\(BALANCED\))*(?:[\w\]]|\(BALANCED\)))` // the right one, such as `1 << (i - 1)`
		shift  = `(\(?1\w* *<<|\w*(?i:bit|mask)\w*[(\[])`                // such as `1u <<` or `BIT(`
	)
	not := cmp.Or(s.Complement, "~")
	set, unset := "$1|= $2", "$1&= "+not+"($2)"
	return []Rule{
		// Clear or set a bit instead of toggling it. `isr ^= bit` becomes `isr &= ~(bit)`.
		{Rank: RankLikely, Find: target + `\^= *` + value, With: []string{unset, set}},
		// `isr &= bit` becomes `isr &= ~(bit)`, and `isr |= bit` does too.
		{Rank: RankLikely, Find: target + `&= *(\b` + value + `|\(BALANCED\))`, With: []string{unset, set}},
		{Rank: RankPossible, Find: target + `\|= *` + value, With: []string{unset, "$1= $2"}},
		// `isr &= ~bit` becomes `isr |= bit`, and `isr &= !bit` becomes `isr &= ~(bit)`.
		{Rank: RankPossible, Find: target + `&(?:= *(?:!|` + regexp.QuoteMeta(not) + `)|\^= *)` + value,
			With: []string{unset, set}},
		// Arithmetic goes wrong if the bit is already as it should be. `isr -= 1 << i` becomes `isr &= ~(1 << i)`.
		{Rank: RankLikely, Find: target + `-= *(` + shift + ` *` + value + `)`, With: []string{unset}},
		// `isr += 1 << i` and `isr = 1 << i` become `isr |= 1 << i`.
		{Rank: RankLikely, Find: `(\n *OPERAND *|[){] *OPERAND *)\+?= *` + shift, With: []string{set}},
		// Exchange the binary operators. `isr | bit` becomes `isr & bit`, and `1 >> i` becomes `1 << i`.
		operator(RankPossible, ` \| `, " & "),
		operator(RankPossible, ` & `, " | "),
		operator(RankPossible, `\^`, "&", "|", "& "+not),
		{Rank: RankPossible, Find: `(\b1\w* *)>>`, With: []string{"$1<<"}},
	}
}
