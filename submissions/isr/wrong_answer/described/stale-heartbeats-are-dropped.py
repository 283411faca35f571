# expect: unknown any-fetch-counts hw-not-on-append hw-not-on-shrink
# partly: follower-leo-never-back
# A fetch with a lower offset than before is dropped whole, clock and all (no entry); last-fetch timeout; HW at fetches only.
import sys

lag_max = int(input().split()[1])
min_isr = int(input().split()[1])
ids = input().split()[1:]
leader, *followers = ids
leo = {r: 0 for r in ids}
isr = set(ids)
hw = 0
updated = dict.fromkeys(followers, 0)

def on_append(now, count):
    leo[leader] += count


def on_fetch(now, fid, off):
    global hw
    stale = off < leo[fid]
    if not stale:
        leo[fid], updated[fid] = off, now
        if off >= hw:
            isr.add(fid)
        hw = max(hw, min(leo[r] for r in isr))


def on_status(now):
    global isr
    isr -= {r for r in updated if now - updated[r] > lag_max}
    writes = "OK" if len(isr) >= min_isr else "NOT_ENOUGH_REPLICAS"
    names = ",".join(r for r in ids if r in isr)
    print(f"t={now} LEO={leo[leader]} HW={hw} ISR={names} WRITES={writes}")


for line in sys.stdin:
    w = line.split()
    now = int(w[0][2:])
    if w[1] == "APPEND":
        on_append(now, int(w[2]))
    elif w[1] == "FETCH":
        on_fetch(now, w[2], int(w[4]))
    else:
        on_status(now)
