# expect: unknown any-fetch-counts rejoin-at-leader-leo
# HW moves by whole batches only; heartbeat lag; return at the end.
import sys
from collections import Counter, deque

lag = int(input().split()[1])
min_isr = int(input().split()[1])
ids = [int(x) for x in input().split()[1:]]
leader, *followers = ids

def show(t, leo, hw, isr, ok):
    names = ",".join(str(r) for r in ids if r in isr)
    print(f"t={t} LEO={leo} HW={hw} ISR={names} WRITES={'OK' if ok else 'NOT_ENOUGH_REPLICAS'}")

pending, pos, heard = deque(), Counter(), Counter()
isr, hw = set(ids), 0

def drain():
    global hw
    while pending and all(pos[r] >= pending[0] for r in isr):
        hw = pending.popleft()

for line in sys.stdin:
    w = line.split()
    t = int(w[0][2:])
    if w[1] == "APPEND":
        n = int(w[2])
        pos[leader] += n
        pending.append(pos[leader])
        drain()
    elif w[1] == "FETCH":
        b, o = int(w[2]), int(w[4])
        pos[b], heard[b] = o, t
        if o == pos[leader]:
            isr.add(b)
        drain()
    else:
        isr -= {r for r in followers if t - heard[r] > lag}
        drain()
        in_sync = isr
        show(t, pos[leader], hw, in_sync, len(in_sync) >= min_isr)
