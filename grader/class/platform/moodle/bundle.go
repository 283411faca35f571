package moodle

import (
	"context"
	"encoding/json/v2"
	"fmt"
)

// maxBundle is the largest number of calls in one request.
const maxBundle = 100

// A bundledCall is a call that shares its request with others.
type bundledCall struct {
	function  string
	arguments args // as in JSON, so that a list is a slice
	// take gets the reply, which may report an error of this call. It returns an error that ends all calls.
	take func(reply []byte) error
}

// bundle makes the calls in their order, with few requests. Moodle stops at the first call that fails, so the next
// request begins after that one. A request that gets no answer may have taken too long, and is tried in smaller parts.
func (c *Client) bundle(ctx context.Context, calls []bundledCall) error {
	size := maxBundle
	for len(calls) > 0 {
		replies, err := c.retrying(ctx, func() ([][]byte, error) {
			count := min(size, len(calls))
			replies, err := c.callSeveral(ctx, calls[:count])
			if IsLost(err) {
				size = (count + 3) / 4
			}
			return replies, err
		})
		if err != nil {
			return err
		}
		for i, reply := range replies {
			if err := calls[i].take(reply); err != nil {
				return err
			}
		}
		calls = calls[len(replies):]
	}
	return nil
}

// callSeveral makes one request, and returns at least one reply. Its texts are as Moodle stores them.
func (c *Client) callSeveral(ctx context.Context, calls []bundledCall) (replies [][]byte, err error) {
	var requests []args
	for i, call := range calls {
		encoded, _ := json.Marshal(call.arguments, json.Deterministic(true)) // These types cannot fail.
		prefix := fmt.Sprintf("requests[%d]", i)
		requests = append(requests, args{
			prefix + "[function]": call.function, prefix + "[arguments]": string(encoded),
			prefix + "[settingraw]": 1, prefix + "[settingfileurl]": 0,
		})
	}
	type answers struct {
		Responses []struct{ Data, Exception string }
	}
	answer, err := c.call[answers](ctx, "tool_mobile_call_external_functions", requests...)
	if err != nil {
		return nil, err
	}
	if len(answer.Responses) == 0 || len(answer.Responses) > len(calls) {
		return nil, c.errorOf(ErrBadReply, "the answers do not match the calls")
	}
	for _, response := range answer.Responses {
		replies = append(replies, []byte(response.Data+response.Exception))
	}
	return replies, nil
}

// about returns the call of a function for one user, whose id it adds to the arguments. It passes the reply to use. If
// Moodle refuses the call, that concerns only this user, and goes into refusals.
func (c *Client) about[T any](
	user int64, function string, arguments args, refusals map[int64]error, use func(T) error,
) bundledCall {
	arguments["userid"] = user
	return bundledCall{function, arguments, func(reply []byte) error {
		if err := c.failureIn(reply); err != nil {
			refusals[user] = err
			return nil
		}
		value, err := c.parse[T](reply)
		if err != nil {
			return err
		}
		return use(value)
	}}
}
