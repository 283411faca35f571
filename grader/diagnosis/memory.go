package diagnosis

import (
	"sync"

	"isrgrade/cases"
)

// maxRemembered is the most output hashes that a Memory holds. They take about 8 MiB.
const maxRemembered = 1 << 20

// Cache caches the output hashes that [Track.Answers] computes. It is shared between diagnoses, since the
// students of a class repeat the same mistakes. The zero value is an empty cache. It is safe for concurrent
// use.
type Cache struct {
	mutex   sync.Mutex
	known   map[memoryKey][]answer
	answers int // the total number of answers stored in the map
}

// A memoryKey identifies a hypothesis and a list of traces.
type memoryKey struct {
	set   string // the result of Set.Key
	first *cases.Trace
	count int
}

func (m *Cache) recall(id memoryKey) (printed []answer, known bool) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	printed, known = m.known[id]
	return printed, known
}

// keep stores answers. It empties the cache first if it is full.
func (m *Cache) keep(id memoryKey, printed []answer) {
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
