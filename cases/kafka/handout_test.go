package kafka_test

import (
	"os"
	"strings"
	"testing"
)

func TestHandoutExplainsEachDifference(t *testing.T) {
	handout, err := os.ReadFile("../../docs/exercises/kafka.md")
	if err != nil {
		t.Fatal(err)
	}
	_, differences, _ := strings.Cut(string(handout), "## What differs from the first exercise, and why")
	differences, _, _ = strings.Cut(differences, "### What the traces leave out")
	sections := strings.Split(differences, "\n### ")[1:]
	for _, section := range sections {
		title, text, _ := strings.Cut(section, "\n")
		if !strings.Contains(text, "*Why.*") || !strings.Contains(text, "```trace") {
			t.Errorf("%q lacks its reason or its trace", title)
		}
	}
}
