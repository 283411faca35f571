package locate

import (
	"bufio"
	"fmt"
	"io"

	"isrgrade/grader/internal/trial"
)

// maxPythonOutput is larger than any output that the driver keeps from a run.
const maxPythonOutput = 5 << 20

// judge compares outputs for the driver, which has no comparison of its own. It reads the line
// "CASE SIZE" and an output, and answers "y" or "n", until the socket is closed.
func (p Python) judge(socket io.ReadWriter) error {
	in := bufio.NewReader(socket)
	for {
		line, err := in.ReadSlice('\n')
		if err != nil {
			return err
		}
		var index, size int
		_, err = fmt.Sscanf(string(line), "%d %d\n", &index, &size)
		if err != nil || index < 0 || index >= len(p.Cases) || size < 0 || size > maxPythonOutput {
			return fmt.Errorf("invalid request %.40q", line)
		}
		output := make([]byte, size)
		if _, err := io.ReadFull(in, output); err != nil {
			return err
		}
		one, verdict := p.Cases[index], "n"
		if trial.Compare(one.Trace, one.Expected, output, p.Strict || one.Public).First == nil {
			verdict = "y"
		}
		if _, err := io.WriteString(socket, verdict); err != nil {
			return err
		}
	}
}
