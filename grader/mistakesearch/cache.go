package mistakesearch

import (
	"sync"

	"isrgrade/cases"
)

// maxCachedHashes is the most output hashes that a Cache holds. They take about 8 MiB.
const maxCachedHashes = 1 << 20

// Cache caches the output hashes that [Track.Answers] computes. It is shared between diagnoses, since the
// students of a class repeat the same mistakes. The zero value is an empty cache. It is safe for concurrent
// use.
type Cache struct {
	mutex  sync.Mutex
	hashes map[cacheKey][]outputHash
	size   int // the total number of hashes stored in the map
}

// A cacheKey identifies a hypothesis and a list of traces.
type cacheKey struct {
	hypothesis string // the result of Hypothesis.Key
	first      *cases.Trace
	count      int
}

func (c *Cache) get(key cacheKey) (hashes []outputHash, found bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	hashes, found = c.hashes[key]
	return hashes, found
}

// put stores hashes. It empties the cache first if it is full.
func (c *Cache) put(key cacheKey, hashes []outputHash) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.hashes == nil || c.size+len(hashes) > maxCachedHashes {
		c.hashes, c.size = map[cacheKey][]outputHash{}, 0
	}
	if _, found := c.hashes[key]; !found {
		c.hashes[key] = hashes
		c.size += len(hashes)
	}
}
