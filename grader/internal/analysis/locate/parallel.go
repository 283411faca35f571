package locate

import "sync"

// inOrder calls work for each index below count, on several workers at once, and passes the results to use in the order of
// their indices. It stops at the first error, or when use reports false. Later results are dropped, so what use sees
// depends neither on the number of workers nor on their timing. Calls of use do not overlap.
func inOrder[T any](workers, count int, work func(worker, i int) (T, error), use func(i int, value T) bool) (err error) {
	type slot struct {
		value T
		err   error
	}
	var lock sync.Mutex
	var running sync.WaitGroup
	slots := make([]*slot, count)
	started, used, isStopped := min(workers, count), 0, false
	// finish stores a result, and returns the next index to work on.
	finish := func(i int, value T, failure error) int {
		lock.Lock()
		defer lock.Unlock()
		slots[i] = &slot{value, failure}
		for ; !isStopped && used < count && slots[used] != nil; used++ {
			err = slots[used].err
			isStopped = err != nil || !use(used, slots[used].value)
		}
		if isStopped {
			return count
		}
		started++
		return started - 1
	}
	for worker := range min(workers, count) {
		running.Go(func() {
			for i := worker; i < count; {
				value, failure := work(worker, i)
				i = finish(i, value, failure)
			}
		})
	}
	running.Wait()
	return err
}
