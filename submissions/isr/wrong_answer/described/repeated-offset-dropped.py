# expect: no-second-branch hw-decreases unknown
# A repeated offset of a member is dropped as a duplicate; single branch and assigned watermark.
import sys
rows = [x.split() for x in sys.stdin if x.strip()]
lag, need = int(rows[0][1]), int(rows[1][1])
ids = rows[2][1:]
me, peers = ids[0], ids[1:]
L = hw = 0
isr = set(ids)
pos = dict.fromkeys(peers, 0)
seen = dict.fromkeys(peers, 0)
prev = dict.fromkeys(peers, (0, 0))

def advance():
    global hw
    hw = min(pos.get(r, L) for r in isr)

for w in rows[3:]:
    t = int(w[0][2:])
    if w[1] == 'APPEND':
        n = int(w[2])
        L += n
        advance()
    elif w[1] == 'FETCH':
        f, o = w[2], int(w[4])
        if f in isr and o == pos[f]: continue
        if o == L: seen[f] = t
        pos[f] = o
        if o >= hw: isr.add(f)
        advance()
    else:
        isr -= {r for r in peers if t - seen[r] > lag}
        advance()
        print('t=%d LEO=%d HW=%d ISR=%s WRITES=%s' % (t, L, hw, ','.join(r for r in ids if r in isr), 'OK' if len(isr) >= need else 'NOT_ENOUGH_REPLICAS'))
