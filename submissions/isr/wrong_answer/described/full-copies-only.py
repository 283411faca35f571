# expect: equality-to-stay min-isr-ignored
# partly: rejoin-in-check rejoin-at-leader-leo hw-is-leader-leo
# Whoever lacks a record leaves; joins in the check; joins at the log end; HW is the LEO; writes
# always OK.
import sys

limit = int(input().split()[1])
needed = int(input().split()[1])
brokers = [int(x) for x in input().split()[1:]]
followers = brokers[1:]
isr = set(brokers)
end = hw = 0
pos = dict.fromkeys(followers, 0)
stamp = dict.fromkeys(brokers, 0)
previous = dict.fromkeys(followers, (0, 0))


def commit():
    global hw
    hw = end


def lagging(b, now):
    return now - stamp[b] > limit or pos[b] != end


def sweep(now):
    for b in followers:
        if pos[b] >= end:
            isr.add(b)
        if lagging(b, now):
            isr.discard(b)


def append(now, count):
    global end
    end += count
    commit()


def fetch(now, b, offset):
    if offset >= end:
        stamp[b] = now
    elif offset >= previous[b][0]:
        stamp[b] = max(stamp[b], previous[b][1])
    previous[b] = (end, now)
    pos[b] = offset
    commit()


def status(now):
    sweep(now)
    commit()
    members = ",".join(str(b) for b in brokers if b in isr)
    writes = "OK"
    print(f"t={now} LEO={end} HW={hw} ISR={members} WRITES={writes}")


for line in sys.stdin:
    w = line.split()
    t = int(w[0][2:])
    if w[1] == "APPEND":
        append(t, int(w[2]))
    elif w[1] == "FETCH":
        fetch(t, int(w[2]), int(w[4]))
    else:
        status(t)
