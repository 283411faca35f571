package result

import (
	"fmt"
	"strconv"
	"strings"
)

// Points counts hundredths of a point, so that sums are exact and every export
// shows the same total.
type Points int64

const point Points = 100

// String formats the points as a decimal without trailing zeros: "87.5".
func (p Points) String() string {
	text := fmt.Sprintf("%d.%02d", p/point, p%point)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}

// MarshalJSON writes the points as a JSON number.
func (p Points) MarshalJSON() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalJSON reads a JSON number with at most two decimals.
func (p *Points) UnmarshalJSON(text []byte) error {
	whole, part, _ := strings.Cut(string(text), ".")
	if len(part) > 2 {
		return fmt.Errorf("points %s: want at most two decimals", text)
	}
	n, err := strconv.ParseUint(whole+(part + "00")[:2], 10, 62) // 62 bits fit an int64
	if err != nil {
		return fmt.Errorf("points %s: want a decimal number, 0 or more", text)
	}
	*p = Points(n)
	return nil
}
