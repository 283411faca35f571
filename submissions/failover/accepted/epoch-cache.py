"""Plain functions over lists that are indexed by the place in REPLICAS.

Like Kafka, each broker keeps its records apart from an epoch cache, which says where each epoch begins.
"""

import sys
from bisect import bisect_left, bisect_right
from types import SimpleNamespace

NOBODY = -1
UNKNOWN = -1
PREFERRED = 0


def begin(min_isr, ids, elr_on):
    count = len(ids)
    return SimpleNamespace(
        min_isr=min_isr,
        ids=ids,
        elr_on=elr_on,
        now="",
        leader=PREFERRED,
        last=NOBODY,
        epoch=0,
        epoch_start=0,
        state=["UP"] * count,  # or the command that took the broker down
        role=["ISR"] * count,  # or ELR, or OUT
        hw=[0] * count,
        reported=[0] * count,
        records=[[] for _ in ids],
        epochs=[[] for _ in ids],
        starts=[[] for _ in ids],
        next_answer=0,  # the leader's records from this offset on wait for an answer
        is_lost={},  # for each acknowledged record, in the order of the answers
    )


def having(p, role):
    return [b for b, held in enumerate(p.role) if held == role]


def too_few(p):
    return p.role.count("ISR") < p.min_isr


def set_role(p, b, role):
    p.role[b] = role
    if not too_few(p):
        for eligible in having(p, "ELR"):
            p.role[eligible] = "OUT"


def append(p, b, epoch, names):
    if epoch not in p.epochs[b]:
        p.epochs[b].append(epoch)
        p.starts[b].append(len(p.records[b]))
    p.records[b].extend(names)


def truncate(p, b, end):
    kept = bisect_left(p.starts[b], end)
    del p.epochs[b][kept:]
    del p.starts[b][kept:]
    del p.records[b][end:]
    if p.hw[b] > end:
        p.hw[b] = end


def bounds(p, b):
    """The offset at which each epoch begins, and then the LEO."""
    return p.starts[b] + [len(p.records[b])]


def runs(p, b):
    edges = bounds(p, b)
    return zip(p.epochs[b], edges, edges[1:])


def look_up(p, b, epoch):
    """The largest epoch of the log that is at most the given one, and its end."""
    found = bisect_right(p.epochs[b], epoch)
    return p.epochs[b][found - 1] if found else epoch, bounds(p, b)[found]


def answer(p, name, error, offset):
    print(f"{p.now} PRODUCE={name} ERROR={error} OFFSET={offset}")


def raise_hw(p):
    if p.leader == NOBODY or too_few(p):
        return
    log = p.records[p.leader]
    # UNKNOWN is below every HW, so it holds the HW where it is.
    smallest = min(len(log) if b == p.leader else p.reported[b] for b in having(p, "ISR"))
    if smallest > p.hw[p.leader]:
        p.hw[p.leader] = smallest
    while p.next_answer < p.hw[p.leader]:
        p.is_lost[log[p.next_answer]] = False
        answer(p, log[p.next_answer], "NONE", p.next_answer)
        p.next_answer += 1


def take_office(p, b):
    p.leader = b
    p.last = NOBODY
    p.epoch += 1
    p.epoch_start = p.next_answer = len(p.records[b])
    p.reported = [UNKNOWN] * len(p.ids)
    for name in p.is_lost.keys() - p.records[b]:
        p.is_lost[name] = True
    raise_hw(p)


def elect(p):
    for b in having(p, "ISR") or having(p, "ELR") or [p.last]:
        if p.state[b] == "UP":
            set_role(p, b, "ISR")
            take_office(p, b)
            return


def produce(p, name):
    if p.leader == NOBODY:
        answer(p, name, "LEADER_NOT_AVAILABLE", -1)
    elif too_few(p):
        answer(p, name, "NOT_ENOUGH_REPLICAS", -1)
    else:
        append(p, p.leader, p.epoch, [name])
        raise_hw(p)


def fetch(p, b):
    if p.leader == NOBODY:
        return
    offset = len(p.records[b])
    if offset > 0:
        epoch, end = look_up(p, p.leader, p.epochs[b][-1])
        if epoch != p.epochs[b][-1] or end < offset:
            own, own_end = look_up(p, b, epoch)
            truncate(p, b, min(end, own_end) if own == epoch else own_end)
            return
    told = p.hw[p.leader]
    p.reported[b] = offset
    if offset >= told and offset >= p.epoch_start:
        set_role(p, b, "ISR")
    raise_hw(p)
    for epoch, start, end in runs(p, p.leader):
        if end > offset:
            append(p, b, epoch, p.records[p.leader][max(start, offset) : end])
    p.hw[b] = told


def go_down(p, b, how):
    p.state[b] = how
    if p.role[b] == "ISR":
        if p.elr_on:
            set_role(p, b, "ELR")
        elif p.role.count("ISR") > 1:
            set_role(p, b, "OUT")
    if b != p.leader:
        raise_hw(p)
        return
    p.leader = NOBODY
    if "ISR" not in p.role:
        p.last = b
    elect(p)
    if p.leader == NOBODY:
        p.epoch += 1


def start(p, b):
    if p.state[b] == "CRASH" and p.role[b] == "ELR":
        p.role[b] = "OUT"
    p.state[b] = "UP"
    if p.leader == NOBODY:
        elect(p)


def operator(p, kind):
    if kind == "preferred":
        if p.leader > PREFERRED and p.role[PREFERRED] == "ISR":
            take_office(p, PREFERRED)
    elif p.leader == NOBODY and "UP" in p.state:
        b = p.state.index("UP")
        p.role = ["OUT"] * len(p.ids)
        p.role[b] = "ISR"
        take_office(p, b)


def named(p, brokers):
    return ",".join(p.ids[b] for b in brokers if b != NOBODY) or "-"


def status(p):
    lost = ",".join(name for name, gone in p.is_lost.items() if gone) or "-"
    print(
        f"{p.now} LEADER={named(p, [p.leader])} EPOCH={p.epoch} ISR={named(p, having(p, 'ISR'))}"
        f" ELR={named(p, having(p, 'ELR'))} LAST={named(p, [p.last])} LOST={lost}"
    )
    for b, broker_id in enumerate(p.ids):
        log = ";".join(f"{epoch}:{','.join(p.records[b][first:end])}" for epoch, first, end in runs(p, b))
        state = "UP" if p.state[b] == "UP" else "DOWN"
        print(f"{p.now} BROKER={broker_id} STATE={state} HW={p.hw[b]} LOG={log or '-'}")


def broker_command(p, verb, b, lost):
    truncate(p, b, len(p.records[b]) - lost)
    if verb == "FETCH":
        fetch(p, b)
    elif verb == "START":
        start(p, b)
    elif verb != "RESTART":
        go_down(p, b, verb)
    elif p.elr_on:
        set_role(p, b, "OUT")
        raise_hw(p)


def main():
    lines = [line.split() for line in sys.stdin]
    p = begin(int(lines[0][1]), lines[1][1:], lines[2][1] == "on")
    for p.now, verb, *words in lines[3:]:
        if verb == "STATUS":
            status(p)
        elif verb == "PRODUCE":
            produce(p, words[0])
        elif verb == "ELECT":
            operator(p, words[0])
        else:
            broker_command(p, verb, p.ids.index(words[0]), int(words[2]) if "lost" in words else 0)


main()
