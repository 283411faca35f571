# expect: unknown no-second-branch rejoin-at-leader-leo
# APPEND is dropped under min ISR; only the log end refreshes or readmits.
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

for line in sys.stdin:
    w = line.split()
    t = int(w[0][2:])
    if w[1] == "APPEND":
        n = int(w[2])
        if len(isr) >= min_isr:
            leo[leader] += n
        bump()
    elif w[1] == "FETCH":
        b, o = int(w[2]), int(w[4])
        leo[b] = o
        if o >= leo[leader]:
            stamp[b] = t
            isr.add(b)
        bump()
    else:
        isr -= {r for r in followers if t - stamp[r] > lag}
        bump()
        in_sync = isr
        show(t, leo[leader], hw, in_sync, len(in_sync) >= min_isr)
