package picture

import (
	"fmt"
	"unicode/utf8"

	"isrgrade/reference"
)

// logRow is the drawing of one broker's log at the end of the trace: a row with one box for each record.
type logRow struct {
	Label   string
	Y       int // top of the boxes
	Records []recordBox
	HWX     int // x coordinate of the high watermark's marker; 0 for none
	Omitted int // number of earlier records that are not drawn
}

type recordBox struct {
	X, Width int
	Name     string
	Epoch    string // a label such as "epoch 1" on the first box of each leader epoch, else ""
	Color    int    // selects the box's color: the record's epoch modulo epochColors
	Fate     string // what happened to the record: "acknowledged", "lost" or ""
	Sign     string // a symbol that shows Fate without relying on color
}

const (
	epochColors   = 6
	recordPadding = 14
	recordGap     = 2
	logRowHeight  = 58
	maxRecords    = 24 // only the last records of a longer log are drawn
)

// placeLogs adds the brokers' logs to the picture, starting at the height y, and returns the y
// coordinate below them. It adds nothing for a track that models only offsets and not individual
// records.
func (p *Picture) placeLogs(brokers []int64, view reference.View, y int) int {
	for i := range view.Brokers {
		broker := &view.Brokers[i]
		if broker.Log == nil {
			continue
		}
		row := logRow{Label: fmt.Sprintf("log of %d", brokers[i]), Y: y, Omitted: max(0, len(broker.Log)-maxRecords)}
		row.fill(broker)
		p.Logs = append(p.Logs, row)
		y += logRowHeight
		p.Width = max(p.Width, row.right()+rightMargin)
	}
	if len(p.Logs) > 0 {
		y += lineHeight
	}
	return y
}

func (row *logRow) fill(broker *reference.BrokerView) {
	x := leftMargin
	for i, entry := range broker.Log[row.Omitted:] {
		at := row.Omitted + i
		box := recordBox{X: x, Name: entry.Name, Color: int(entry.Epoch % epochColors), Fate: entry.Fate, Sign: fateSign(entry.Fate)}
		if i == 0 || broker.Log[at-1].Epoch != entry.Epoch {
			box.Epoch = fmt.Sprintf("epoch %d", entry.Epoch)
		}
		box.Width = recordPadding + digitWidth*max(utf8.RuneCountInString(box.Name+box.Sign), len(box.Epoch))
		if int64(at) < broker.HW {
			row.HWX = x + box.Width + recordGap/2
		}
		row.Records = append(row.Records, box)
		x += box.Width + recordGap
	}
	if broker.HW == int64(row.Omitted) {
		row.HWX = leftMargin - recordGap/2
	}
}

func (row *logRow) right() int {
	if len(row.Records) == 0 {
		return leftMargin
	}
	last := row.Records[len(row.Records)-1]
	return last.X + last.Width
}

func fateSign(fate string) string {
	switch fate {
	case "acknowledged":
		return " ✓"
	case "lost":
		return " ✗"
	default:
		return ""
	}
}
