# expect: any-fetch-counts hw-decreases rejoin-at-leader-leo rejoin-in-check
# partly: hw-only-at-status
# Heartbeats, HW assigned; the check readmits outsiders level with the leader, even late ones, so they flap.
import sys

lag_max = int(input().split()[1])
min_isr = int(input().split()[1])
replicas = input().split()[1:]
leader, followers = replicas[0], replicas[1:]
leo = dict.fromkeys(replicas, 0)
last = dict.fromkeys(replicas, 0)
isr = set(replicas)
hw = 0
for line in sys.stdin:
    w = line.split()
    now = int(w[0][2:])
    if w[1] == "APPEND":
        leo[leader] += int(w[2])
    elif w[1] == "FETCH":
        b, o = w[2], int(w[4])
        leo[b] = o
        last[b] = now
    else:
        for r in followers:
            if r in isr and now - last[r] > lag_max:
                isr.remove(r)
            elif r not in isr and leo[r] >= leo[leader]:
                isr.add(r)
        hw = min(leo[r] for r in isr)
        writes = "OK" if len(isr) >= min_isr else "NOT_ENOUGH_REPLICAS"
        members = ",".join(r for r in replicas if r in isr)
        print(f"t={now} LEO={leo[leader]} HW={hw} ISR={members} WRITES={writes}")
