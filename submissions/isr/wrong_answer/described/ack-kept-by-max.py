# expect: offset-is-last-held any-fetch-counts early-rejoin follower-leo-never-back
# A fetch is an ack of record o, kept by max, and a heartbeat that readmits.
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
        hw = max(hw, min(leo[r] for r in isr))
    elif w[1] == "FETCH":
        b, o = w[2], int(w[4])
        leo[b] = max(leo[b], o + 1)
        last[b] = now
        isr.add(b)
        hw = max(hw, min(leo[r] for r in isr))
    else:
        isr -= {r for r in followers if now - last[r] > lag_max}
        hw = max(hw, min(leo[r] for r in isr))
        writes = "OK" if len(isr) >= min_isr else "NOT_ENOUGH_REPLICAS"
        members = ",".join(r for r in replicas if r in isr)
        print(f"t={now} LEO={leo[leader]} HW={hw} ISR={members} WRITES={writes}")
