# expect: unknown rejoin-at-leader-leo
# partly: lag-by-record-age equal-leo-exempt no-second-branch
# The clock starts when a follower falls behind and is cleared only at the log end.
import sys

lag = int(input().split()[1])
min_isr = int(input().split()[1])
ids = [int(x) for x in input().split()[1:]]
leader, *followers = ids

def show(t, leo, hw, isr, ok):
    names = ",".join(str(r) for r in ids if r in isr)
    print(f"t={t} LEO={leo} HW={hw} ISR={names} WRITES={'OK' if ok else 'NOT_ENOUGH_REPLICAS'}")

leo = dict.fromkeys(ids, 0)
stamp = dict.fromkeys(followers, 0)
isr, hw = set(ids), 0

def bump():
    global hw
    hw = max(hw, min(leo[r] for r in isr))
behind = {}

for line in sys.stdin:
    w = line.split()
    t = int(w[0][2:])
    if w[1] == "APPEND":
        n = int(w[2])
        leo[leader] += n
        for r in followers:
            behind.setdefault(r, t)
        bump()
    elif w[1] == "FETCH":
        b, o = int(w[2]), int(w[4])
        leo[b] = o
        if o < leo[leader]:
            behind.setdefault(b, t)
        else:
            behind.pop(b, None)
            isr.add(b)
        bump()
    else:
        isr -= {r for r, since in behind.items() if t - since > lag}
        bump()
        in_sync = isr
        show(t, leo[leader], hw, in_sync, len(in_sync) >= min_isr)
