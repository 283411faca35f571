package locate

import (
	"bufio"
	"fmt"
	"io"
)

// maxPythonOutput limits the size of an output that the driver, the Python script that tries edits to the
// program, may send for comparison. It is larger than any output that the driver keeps from a run.
const maxPythonOutput = 5 << 20

// judge compares outputs with the expected ones on behalf of the driver, which has no comparison code of
// its own. Each request is a line with the index of a case and a size, followed by that many bytes of
// output. judge answers "y" if the output is correct and "n" if not, and continues until the socket is
// closed.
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
		verdict := "n"
		if p.isRight(index, output) {
			verdict = "y"
		}
		if _, err := io.WriteString(socket, verdict); err != nil {
			return err
		}
	}
}
