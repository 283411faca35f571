# expect: follower-leo-never-back unknown
# A fetch with a lower offset is dropped whole, so it is neither remembered nor able to readmit.
import sys

lag = int(input().split()[1])
min_isr = int(input().split()[1])
ids = [int(x) for x in input().split()[1:]]
leader, *followers = ids

def show(t, leo, hw, isr, ok):
    names = ",".join(str(r) for r in ids if r in isr)
    print(f"t={t} LEO={leo} HW={hw} ISR={names} WRITES={'OK' if ok else 'NOT_ENOUGH_REPLICAS'}")


class Replica:

    def __init__(self):
        self.leo = self.caught = self.asked = self.target = 0
        self.synced = True

    def observe(self, now, offset, end):
        if offset >= end:
            self.caught = now
        elif offset >= self.target:
            self.caught = self.asked
        self.asked, self.target = now, end

class Partition:

    def __init__(self):
        self.end = self.hw = 0
        self.peers = {b: Replica() for b in followers}

    def isr(self):
        return [leader] + [b for b, r in self.peers.items() if r.synced]

    def advance(self):
        self.hw = max(self.hw, min([self.end] + [r.leo for r in self.peers.values() if r.synced]))
p = Partition()

for line in sys.stdin:
    w = line.split()
    t = int(w[0][2:])
    if w[1] == "APPEND":
        n = int(w[2])
        p.end += n
        p.advance()
    elif w[1] == "FETCH":
        b, o = int(w[2]), int(w[4])
        r = p.peers[b]
        if o < r.leo:
            continue
        r.observe(t, o, p.end)
        r.leo = o
        if r.leo >= p.hw:
            r.synced = True
        p.advance()
    else:
        for r in p.peers.values():
            if t - r.caught > lag:
                r.synced = False
        p.advance()
        in_sync = p.isr()
        show(t, p.end, p.hw, in_sync, len(in_sync) >= min_isr)
