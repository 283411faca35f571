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
