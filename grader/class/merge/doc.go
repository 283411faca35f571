// Package merge joins shards or copies of an output folder, as "isrgrade merge" does. Begin with [Run].
package merge
