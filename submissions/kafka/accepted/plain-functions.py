"""Today's Kafka leader as plain functions, with one dict for each thing that is known about the followers.

Each command is a generator of its output lines. The waiting appends are a heap, and the epochs two sorted lists.
"""

import heapq
import sys
from bisect import bisect_right
from types import SimpleNamespace


def new_partition(header):
    lag_max, min_isr, brokers, log = header
    registered = dict(map(int, word.split("@")) for word in brokers[1:])
    leo = int(log[1])
    return SimpleNamespace(
        lag_max=int(lag_max[1]), min_isr=int(min_isr[1]), me=next(iter(registered)),
        registered=registered, fenced=set(), stopping=set(),
        leo=leo, hw=int(log[3]), epoch=None, version=None, start=None,
        epochs=[0] if leo else [], first_offsets=[0] if leo else [],
        replicas=[], isr=[],
        joining=[], leaving=[],  # the pending change
        unanswered=False,
        waiting=[],  # a heap of (end offset, first offset)
        # A follower without an entry has an unknown LEO and broker epoch, and 0 for the rest.
        leos={}, broker_epochs={}, caught_up_times={}, fetch_times={}, fetch_leader_leos={},
    )


def listed(ids):
    return ",".join(map(str, sorted(ids)))


def is_pending(p):
    return bool(p.joining or p.leaving)


def proposed_isr(p):
    return [b for b in p.isr + p.joining if b not in p.leaving]


def has_enough_members(p):
    return len(p.isr) >= p.min_isr or len(p.isr) == len(p.replicas)


def is_caught_up(p, now, b):
    return p.leos.get(b) == p.leo or p.caught_up_times.get(b, 0) + p.lag_max >= now


def may_join(p, b):
    return b not in p.fenced and b not in p.stopping and p.broker_epochs.get(b) == p.registered[b]


def raise_hw(p, now):
    counted = [b for b in p.replicas
               if b != p.me and (b in p.isr or b in p.joining or may_join(p, b) and is_caught_up(p, now, b))]
    if has_enough_members(p) and all(b in p.leos for b in counted):
        p.hw = max(p.hw, min((p.leos[b] for b in counted), default=p.leo))
    while p.waiting and p.waiting[0][0] <= p.hw:
        end, first = heapq.heappop(p.waiting)
        yield f"APPEND {first}-{end - 1} OK"


def propose(p, joining, leaving):
    if not p.unanswered:
        p.joining, p.leaving, p.unanswered = joining, leaving, True
        yield f"ALTER_PARTITION VERSION={p.version} ISR={listed(proposed_isr(p))}"


def begin_epoch(p, now, epoch):
    if p.first_offsets and p.first_offsets[-1] == p.leo:
        p.epochs[-1] = epoch
    else:
        p.epochs.append(epoch)
        p.first_offsets.append(p.leo)
    p.caught_up_times = dict.fromkeys(p.isr, now)
    if p.epoch is not None:
        p.fetch_times = dict.fromkeys(p.isr, now)
        p.fetch_leader_leos = dict.fromkeys(p.replicas, p.leo)
    p.epoch, p.start = epoch, p.leo


def on_leader(p, now, words):
    epoch, version = int(words[1]), int(words[3])
    if p.version is not None and version < p.version:
        return
    replicas = [int(b) for b in words[5].split(",")]
    for gone in set(p.replicas) - set(replicas):
        for known in (p.leos, p.broker_epochs, p.caught_up_times, p.fetch_times, p.fetch_leader_leos):
            known.pop(gone, None)
    p.replicas, p.isr = replicas, [int(b) for b in words[7].split(",")]
    p.version, p.joining, p.leaving = version, [], []
    if epoch != p.epoch:
        begin_epoch(p, now, epoch)
    yield from raise_hw(p, now)


def on_broker(p, now, words):
    b, broker_epoch = map(int, words[0].split("@"))
    p.registered[b] = broker_epoch
    p.fenced.discard(b)
    p.stopping.discard(b)
    if words[1] == "FENCED":
        p.fenced.add(b)
    elif words[1] == "SHUTTING_DOWN":
        p.stopping.add(b)
    yield from ()


def on_append(p, now, words):
    waits = words[2] == "all"
    if waits and not has_enough_members(p):
        yield "APPEND NOT_ENOUGH_REPLICAS"
        return
    first = p.leo
    p.leo += int(words[0])
    if waits:
        heapq.heappush(p.waiting, (p.leo, first))
    yield from raise_hw(p, now)
    if not waits:
        yield f"APPEND {first}-{p.leo - 1} OK"


def reasons_to_refuse(p, b, broker_epoch, offset, epoch, last):
    if epoch < p.epoch:
        yield "FENCED_LEADER_EPOCH"
    if epoch != p.epoch or b not in p.replicas:
        yield "UNKNOWN_LEADER_EPOCH"
    if last is not None:
        following = bisect_right(p.epochs, last)
        found = p.epochs[following - 1] if following else last
        end = (p.first_offsets + [p.leo])[following]
        if found != last or offset > end:
            yield f"DIVERGING EPOCH={found} END={end}"
    if offset > p.leo:
        yield "OFFSET_OUT_OF_RANGE"
    if broker_epoch < p.registered[b] and b not in p.fenced:
        yield "NOT_LEADER_OR_FOLLOWER"


def on_fetch(p, now, words):
    b, broker_epoch = map(int, words[0].split("@"))
    named = dict(zip(words[1::2], map(int, words[2::2])))
    offset = named["offset"]
    reason = next(reasons_to_refuse(p, b, broker_epoch, offset, named["epoch"], named.get("last")), None)
    if reason:
        yield f"FETCH {b} {reason}"
        return
    reply, moved = f"FETCH {b} OK HW={p.hw}", p.leos.get(b) != offset
    if offset == p.leo:
        p.caught_up_times[b] = now
    elif offset >= p.fetch_leader_leos.get(b, 0):
        p.caught_up_times[b] = max(p.caught_up_times.get(b, 0), p.fetch_times.get(b, 0))
    p.leos[b], p.broker_epochs[b] = offset, broker_epoch
    p.fetch_times[b], p.fetch_leader_leos[b] = now, p.leo
    if not is_pending(p) and b not in p.isr and may_join(p, b) and offset >= p.hw and offset >= p.start:
        yield from propose(p, [b], [])
    if moved:
        yield from raise_hw(p, now)
    yield reply


def on_check(p, now, words):
    late = [b for b in p.isr if b != p.me and not is_caught_up(p, now, b)]
    if late and not is_pending(p):
        yield from propose(p, [], late)


def on_answer(p, now, words):
    p.unanswered = False
    if not is_pending(p):  # LEADER dropped the change, and no other could be proposed since
        return
    if words[0] == "OK":
        p.isr, p.joining, p.leaving = proposed_isr(p), [], []
        p.version += 1
        yield from raise_hw(p, now)
    elif words[0] == "UNKNOWN_SERVER_ERROR":
        yield from propose(p, p.joining, p.leaving)
    elif words[0] in ("INELIGIBLE_REPLICA", "OPERATION_NOT_ATTEMPTED"):
        p.joining, p.leaving = [], []


def on_status(p, now, words):
    pending = "+" + listed(p.joining) if p.joining else "-" + listed(p.leaving) if p.leaving else "none"
    writes = "OK" if has_enough_members(p) else "NOT_ENOUGH_REPLICAS"
    yield f"LEO={p.leo} HW={p.hw} ISR={listed(p.isr)} PENDING={pending} VERSION={p.version} WRITES={writes}"


COMMANDS = {
    "LEADER": on_leader, "BROKER": on_broker, "APPEND": on_append, "FETCH": on_fetch,
    "CHECK": on_check, "ANSWER": on_answer, "STATUS": on_status,
}


def main():
    rows = [line.split() for line in sys.stdin]
    partition = new_partition(rows[:4])
    for time, command, *words in rows[4:]:
        for line in COMMANDS[command](partition, int(time[2:]), words):
            print(time, line)


main()
