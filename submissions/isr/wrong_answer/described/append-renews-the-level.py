# expect: no-second-branch unknown
# Single branch, and an append refreshes the clocks of followers that were level.
import sys
class Replica:
    def __init__(s, id):
        s.id = id
        s.leo = s.caught = s.at = s.target = s.fetches = 0

class Partition:
    def __init__(s, lag, need, ids):
        s.lag, s.need, s.hw = lag, need, 0
        s.all = [Replica(i) for i in ids]
        s.me = s.all[0]
        s.isr = list(s.all)

    def commit(s):
        s.hw = max(s.hw, min(x.leo for x in s.isr))

    def append(s, t, n):
        for x in s.isr:
            if x.leo == s.me.leo: x.caught = t
        s.me.leo += n
        s.commit()

    def fetch(s, t, r, o):
        r.target, r.at, before = s.me.leo, t, r.at
        if o >= s.me.leo: r.caught = t
        elif o >= r.target: r.caught = before
        r.leo = o
        if r not in s.isr and r.leo >= s.hw: s.isr.append(r)
        s.commit()

    def check(s, t):
        for x in s.isr[1:]:
            if t - x.caught > s.lag:
                s.isr.remove(x)
                s.commit()

    def show(s, t):
        names = ','.join(r.id for r in s.all if r in s.isr)
        writes = 'OK' if len(s.isr) >= s.need else 'NOT_ENOUGH_REPLICAS'
        print(f't={t} LEO={s.me.leo} HW={s.hw} ISR={names} WRITES={writes}')

p = Partition(int(input().split()[1]), int(input().split()[1]), input().split()[1:])
by_id = {r.id: r for r in p.all}
for line in sys.stdin:
    stamp, op, *a = line.split()
    t = int(stamp[2:])
    if op == 'APPEND': p.append(t, int(a[0]))
    elif op == 'FETCH': p.fetch(t, by_id[a[0]], int(a[2]))
    else:
        p.check(t)
        p.show(t)
