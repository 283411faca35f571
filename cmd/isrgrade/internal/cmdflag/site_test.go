package cmdflag

import "testing"

func TestTheSiteMayBeGivenByAnyOfItsPages(t *testing.T) {
	const folder = "https://example.edu/public"
	for _, end := range []string{"", "/", "/index.html", "/play.html#track=isr&mistakes=a/1", "/?from=a/b"} {
		if got, err := SiteOf("--site", folder+end); got != folder || err != nil {
			t.Errorf("%s gives %q, %v", folder+end, got, err)
		}
	}
}
