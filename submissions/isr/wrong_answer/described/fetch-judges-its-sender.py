# expect: lag-in-records check-at-fetch-only early-rejoin isr-starts-with-leader hw-not-on-append hw-not-on-shrink
# Lag is records behind; a fetch judges only its sender, in or out, and STATUS nobody; leader starts
# alone; no HW update at APPEND; no HW update at STATUS.
import sys


class Partition:
    def __init__(self):
        self.limit = int(input().split()[1])
        self.needed = int(input().split()[1])
        self.brokers = [int(x) for x in input().split()[1:]]
        self.followers = self.brokers[1:]
        self.isr = set(self.brokers[:1])
        self.end = self.hw = 0
        self.pos = dict.fromkeys(self.followers, 0)

    def commit(self):
        held = [self.pos[b] for b in self.followers if b in self.isr]
        self.hw = max(self.hw, min(held + [self.end]))

    def lagging(self, b, now):
        return self.end - self.pos[b] > self.limit

    def append(self, now, count):
        self.end += count

    def fetch(self, now, b, offset):
        self.pos[b] = offset
        if self.lagging(b, now):
            self.isr.discard(b)
        else:
            self.isr.add(b)
        self.commit()

    def status(self, now):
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
