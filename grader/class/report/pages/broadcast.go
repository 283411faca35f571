package pages

import (
	"errors"
	"iter"

	"isrgrade/grader/class/record/assessment"

	"golang.org/x/sync/errgroup"
)

// resultSeq yields results one at a time, so that a class's results are never all in memory.
type resultSeq = iter.Seq2[assessment.Assessment, error]

// errStopped stops the consumers when the results cannot be read.
var errStopped = errors.New("another report could not be written")

// broadcast iterates over the results once and passes every result to each of the consumers, which run
// concurrently.
func broadcast(results resultSeq, consumers ...func(resultSeq) error) error {
	var group errgroup.Group
	feeds := make([]chan assessment.Assessment, len(consumers))
	readFailed := make(chan struct{})
	var readErr error
	for i, consume := range consumers {
		feeds[i] = make(chan assessment.Assessment)
		group.Go(func() error {
			err := consume(receive(feeds[i], readFailed))
			for range feeds[i] { // drain the channel, so that a consumer that returned early does not block the others
			}
			return err
		})
	}
	for r, err := range results {
		if readErr = err; err != nil {
			close(readFailed)
			break
		}
		for _, feed := range feeds {
			feed <- r
		}
	}
	for _, feed := range feeds {
		close(feed)
	}
	if err := group.Wait(); readErr == nil {
		return err
	}
	return readErr
}

// receive yields the results from feed, followed by errStopped if readFailed is closed.
func receive(feed <-chan assessment.Assessment, readFailed <-chan struct{}) resultSeq {
	return func(yield func(assessment.Assessment, error) bool) {
		for r := range feed {
			if !yield(r, nil) {
				return
			}
		}
		select {
		case <-readFailed:
			yield(assessment.Assessment{}, errStopped)
		default:
		}
	}
}
