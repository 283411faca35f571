package diagnosis

import (
	"sync"

	"isrgrade/cases"
)

// maxRemembered bounds a Memory to about 8 MiB.
const maxRemembered = 1 << 20

// Memory caches Answers between diagnoses, since the students of a class repeat the same mistakes. The
// zero value is an empty cache. It is safe for concurrent use.
type Memory struct {
	mutex   sync.Mutex
	known   map[memoryKey][]answer
	answers int // in known
}

// A memoryKey identifies a hypothesis and a list of traces.
type memoryKey struct {
	set   string // its key
	first *cases.Trace
	count int
}

func (m *Memory) recall(id memoryKey) (printed []answer, known bool) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	printed, known = m.known[id]
	return printed, known
}

// keep stores answers. It empties the cache first if it is full.
func (m *Memory) keep(id memoryKey, printed []answer) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.known == nil || m.answers+len(printed) > maxRemembered {
		m.known, m.answers = map[memoryKey][]answer{}, 0
	}
	if _, known := m.known[id]; !known {
		m.known[id] = printed
		m.answers += len(printed)
	}
}
