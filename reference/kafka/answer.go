package kafka

// An Answer is the controller's response to the leader's request to change the ISR. The values
// correspond to Kafka's enum Errors.
type Answer uint8

// The controller's answers.
const (
	OK Answer = iota
	IneligibleReplica
	OperationNotAttempted
	InvalidUpdateVersion
	FencedLeaderEpoch
	UnknownTopicOrPartition
	UnknownTopicID
	InvalidRequest
	NewLeaderElected
	UnknownServerError
)

var answerNames = [...]string{
	"OK", "INELIGIBLE_REPLICA", "OPERATION_NOT_ATTEMPTED", "INVALID_UPDATE_VERSION", "FENCED_LEADER_EPOCH",
	"UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID", "INVALID_REQUEST", "NEW_LEADER_ELECTED", "UNKNOWN_SERVER_ERROR",
}

func (a Answer) String() string { return answerNames[a] }

// An Outcome is the effect that an [Answer] has on the pending change, the ISR change that the leader
// has proposed.
type Outcome uint8

// The outcomes of an answer.
const (
	Commit Outcome = iota + 1 // the proposed ISR becomes the ISR
	Undo                      // the proposed change is dropped, and the ISR stays as it is
	Stay                      // the change stays pending until the next LEADER command
	Retry                     // the change stays pending, and the same request is sent again
)

// FetchError is the reason why a FETCH is not served.
type FetchError uint8

// The errors of a FETCH. The zero value, Served, means no error.
const (
	Served FetchError = iota
	FencedEpoch
	UnknownEpoch
	Diverging
	OutOfRange
	NotLeaderOrFollower
)

var fetchErrorNames = [...]string{
	"OK", "FENCED_LEADER_EPOCH", "UNKNOWN_LEADER_EPOCH", "DIVERGING", "OFFSET_OUT_OF_RANGE", "NOT_LEADER_OR_FOLLOWER",
}

func (e FetchError) String() string { return fetchErrorNames[e] }
