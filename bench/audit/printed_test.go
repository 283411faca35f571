package main

import "testing"

func TestAPrintedInputKeepsAHeaderWithBrokerEpochs(t *testing.T) {
	const report = `A heading
  input     BROKERS 2@9 3@1
            LOG 0 HW 0
            t=1 STATUS  a remark
            The program crashes on this input.
`
	const want = "BROKERS 2@9 3@1\nLOG 0 HW 0\nt=1 STATUS\n"
	if got := printedFindings(report); len(got) != 1 || got[0].input != want {
		t.Errorf("got %+v, want the input %q", got, want)
	}
}

func TestATitleMustAgreeWithItsExample(t *testing.T) {
	for heading, want := range map[string]bool{
		"The program prints `PENDING=-` instead of `PENDING=none`":     false,
		"The program prints `PENDING=-` instead of `PENDING=+6`":       true,
		"The program prints a wrong ISR":                               true,
		"The program prints a wrong HW":                                false,
		"The program raises the HW too far (breaks the rule hw-waits)": false,
		"The program raises the HW at CHECK (hw-at-check)":             true,
	} {
		report := heading + `
  input     t=1 STATUS
  expected  t=1 HW=0 ISR=5   PENDING=+6
  actual    t=1 HW=0 ISR=5,6 PENDING=-
`
		if got := printedFindings(report)[0].agreesWithTitle(); got != want {
			t.Errorf("%s: got %t, want %t", heading, got, want)
		}
	}
}
