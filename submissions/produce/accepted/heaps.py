"""A leader that answers producers and consumers, with heaps instead of scans.

A waiting request is known by its ticket, the number of the command that brought it. An answer
removes it from `waiting` only; the heaps skip a ticket that is no longer there.
"""

import sys
from heapq import heappop, heappush

CONSUMER, PRODUCER = 0, 1  # the order in which they are answered
NOT_LEADER = "NOT_LEADER_OR_FOLLOWER"

words = iter(sys.stdin.readline().split() + sys.stdin.readline().split())
settings = {name: int(value) for name, value in zip(words, words)}
brokers = sys.stdin.readline().split()[1:]

# One entry for each broker, by its place in REPLICAS. The leader is at place 0.
ends = [0] * len(brokers)
caught_up = [0] * len(brokers)
previous_fetch = [(0, 0)] * len(brokers)  # its time, and the leader's LEO at that time
outside = set()

hw = 0
leading = True
waiting = {}  # ticket: (kind, request id, offset)
by_deadline = []  # (deadline, ticket)
by_target = []  # (the HW that the request needs, ticket)


def members():
    return [place for place in range(len(brokers)) if place not in outside]


def too_few():
    return len(brokers) - len(outside) < settings["MIN_ISR"]


def answer(time, request, error):
    kind, name, offset = request
    if kind == PRODUCER:
        return f"t={time} PRODUCE={name} ERROR={error} OFFSET={offset}"
    records = hw - offset if error == "NONE" else 0
    return f"t={time} CONSUME={name} ERROR={error} OFFSET={offset} RECORDS={records}"


def park(ticket, request, target, deadline):
    waiting[ticket] = request
    heappush(by_target, (target, ticket))
    heappush(by_deadline, (deadline, ticket))


def take_up_to(heap, bound):
    while heap and heap[0][0] <= bound:
        key, ticket = heappop(heap)
        if ticket in waiting:
            yield key, ticket


def release(tickets):
    for ticket in sorted(tickets, key=lambda each: (waiting[each][0], each)):
        yield waiting.pop(ticket)


def expire(now):
    for deadline, ticket in take_up_to(by_deadline, now):
        request = waiting.pop(ticket)
        yield answer(deadline, request, "REQUEST_TIMED_OUT" if request[0] == PRODUCER else "NONE")


def advance(now):
    """Raises the HW, and returns the answers to the requests that it has reached."""
    global hw
    lowest = min(ends[place] for place in members())
    if lowest <= hw:
        return []
    hw = lowest
    lines = []
    for request in release([ticket for _, ticket in take_up_to(by_target, hw)]):
        unsafe = request[0] == PRODUCER and too_few()
        lines.append(answer(now, request, "NOT_ENOUGH_REPLICAS_AFTER_APPEND" if unsafe else "NONE"))
    return lines


def append(now, ticket, count):
    ends[0] += int(count)
    yield from advance(now)


def fetch(now, ticket, broker, offset):
    if not leading:
        return
    place, offset = brokers.index(broker), int(offset)
    then, end_then = previous_fetch[place]
    if offset == ends[0]:
        caught_up[place] = now
    elif offset >= end_then:
        caught_up[place] = max(caught_up[place], then)
    ends[place] = offset
    previous_fetch[place] = (now, ends[0])
    if offset >= hw:
        outside.discard(place)
    yield from advance(now)


def status(now, ticket):
    isr, writes = "-", NOT_LEADER
    if leading:
        oldest = now - settings["LAG_MAX"]
        outside.update(place for place in range(1, len(brokers)) if caught_up[place] < oldest)
        yield from advance(now)
        isr = ",".join(brokers[place] for place in members())
        writes = "NOT_ENOUGH_REPLICAS" if too_few() else "OK"
    yield f"t={now} LEO={ends[0]} HW={hw} ISR={isr} WRITES={writes}"


def produce(now, ticket, name, acks, count, timeout):
    if not leading and acks == "0":
        yield f"t={now} CLOSED={name}"
    elif not leading or (acks == "all" and too_few()):
        yield answer(now, (PRODUCER, name, -1), "NOT_ENOUGH_REPLICAS" if leading else NOT_LEADER)
    else:
        request = (PRODUCER, name, ends[0])
        ends[0] += int(count)
        woken = advance(now)
        if acks == "1" or (acks == "all" and hw == ends[0]):
            yield answer(now, request, "NONE")
        elif acks == "all" and int(timeout) > 0:
            park(ticket, request, ends[0], now + int(timeout))
        elif acks == "all":
            yield answer(now, request, "REQUEST_TIMED_OUT")
        yield from woken


def consume(now, ticket, name, offset, least, wait):
    request, target = (CONSUMER, name, int(offset)), int(offset) + int(least)
    if leading and target > hw and int(wait) > 0:
        park(ticket, request, target, now + int(wait))
    else:
        yield answer(now, request, "NONE" if leading else NOT_LEADER)


def resign(now, ticket):
    global leading
    leading = False
    for request in release(waiting):
        yield answer(now, request, NOT_LEADER)


def main():
    handlers = {
        "APPEND": append,
        "FETCH": fetch,
        "STATUS": status,
        "PRODUCE": produce,
        "CONSUME": consume,
        "RESIGN": resign,
    }
    for ticket, line in enumerate(sys.stdin):
        time, command, *rest = line.split()
        now = int(time[2:])
        values = rest[::2]  # a label stands between each two values
        for reply in [*expire(now), *handlers[command](now, ticket, *values)]:
            print(reply)


main()
