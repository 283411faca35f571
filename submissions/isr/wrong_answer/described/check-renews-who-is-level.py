# expect: no-second-branch rejoin-at-leader-leo unknown
# partly: equal-leo-exempt
# Caught up only at the log end; the check restamps level followers; joins at the log end.
import sys


class Partition:
    def __init__(self):
        self.limit = int(input().split()[1])
        self.needed = int(input().split()[1])
        self.brokers = [int(x) for x in input().split()[1:]]
        self.followers = self.brokers[1:]
        self.isr = set(self.brokers)
        self.end = self.hw = 0
        self.pos = dict.fromkeys(self.followers, 0)
        self.stamp = dict.fromkeys(self.brokers, 0)

    def commit(self):
        held = [self.pos[b] for b in self.followers if b in self.isr]
        self.hw = max(self.hw, min(held + [self.end]))

    def lagging(self, b, now):
        return now - self.stamp[b] > self.limit

    def sweep(self, now):
        for b in self.followers:
            if self.pos[b] == self.end:
                self.stamp[b] = now
            if self.lagging(b, now):
                self.isr.discard(b)

    def append(self, now, count):
        self.end += count
        self.commit()

    def fetch(self, now, b, offset):
        if offset >= self.end:
            self.stamp[b] = now
        self.pos[b] = offset
        if self.pos[b] >= self.end:
            self.isr.add(b)
        self.commit()

    def status(self, now):
        self.sweep(now)
        self.commit()
        members = ",".join(str(b) for b in self.brokers if b in self.isr)
        writes = "OK" if len(self.isr) >= self.needed else "NOT_ENOUGH_REPLICAS"
        print(f"t={now} LEO={self.end} HW={self.hw} ISR={members} WRITES={writes}")


p = Partition()
for line in sys.stdin:
    w = line.split()
    t = int(w[0][2:])
    if w[1] == "APPEND":
        p.append(t, int(w[2]))
    elif w[1] == "FETCH":
        p.fetch(t, int(w[2]), int(w[4]))
    else:
        p.status(t)
