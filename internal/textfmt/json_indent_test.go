package textfmt

import (
	"encoding/json"
	"testing"

	"pgregory.net/rapid"
)

func TestJSONIsIndentedAsByTheStandardLibrary(t *testing.T) {
	type value struct {
		Text  string           `json:"text,omitempty"`
		Lists map[string][]int `json:"lists"`
		Raw   json.RawMessage  `json:"raw"`
	}
	rapid.Check(t, func(t *rapid.T) {
		v := value{
			Text:  rapid.String().Draw(t, "text"),
			Lists: rapid.MapOf(rapid.String(), rapid.SliceOf(rapid.Int())).Draw(t, "lists"),
			Raw:   json.RawMessage(`{"a":[],"b":{ },"c":["\u00e9<",1.50]}`),
		}
		prefix := rapid.SampledFrom([]string{"", "    "}).Draw(t, "prefix")
		want, _ := json.MarshalIndent(v, prefix, "  ")
		if got, err := JSON(v, prefix); err != nil || string(got) != string(escapeInvisible(want)) {
			t.Fatalf("got %s, %v; want %s", got, err, want)
		}
	})
}
