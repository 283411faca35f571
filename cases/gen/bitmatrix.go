package gen

const wordBits = 64

// bitMatrix is a matrix of bits. Each row is stored as whole words, so that set operations on rows
// can handle 64 columns at once.
type bitMatrix struct {
	wordsPerRow int
	words       []uint64
}

func newBitMatrix(rows, columns int) bitMatrix {
	wordsPerRow := (columns + wordBits - 1) / wordBits
	return bitMatrix{wordsPerRow, make([]uint64, rows*wordsPerRow)}
}

// word returns word i of a row. Its lowest bit is column i*wordBits.
func (m *bitMatrix) word(row int32, i int) uint64 { return m.words[int(row)*m.wordsPerRow+i] }

func (m *bitMatrix) set(row, column int32) {
	m.words[int(row)*m.wordsPerRow+int(column/wordBits)] |= 1 << (column % wordBits)
}

func (m *bitMatrix) unset(row, column int32) {
	m.words[int(row)*m.wordsPerRow+int(column/wordBits)] &^= 1 << (column % wordBits)
}
