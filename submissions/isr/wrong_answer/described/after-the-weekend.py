# expect: never-shrinks hw-decreases offset-is-last-held
# Half written: the offset is taken for the last record held, but nobody is ahead of the leader.
# stage 1 ok, stage 2 ok?, rest after the weekend
import sys

lag_max = min_isr = None
replicas = []
leo = {}          # broker -> log end offset
hw = 0

for line in sys.stdin:
    line = line.rstrip()
    if line.startswith("LAG_MAX"):
        lag_max = int(line[8:])
        continue
    if line.startswith("MIN_ISR"):
        min_isr = int(line[8:])
        continue
    if line.startswith("REPLICAS"):
        replicas = [int(x) for x in line[9:].split()]
        leader = replicas[0]
        for r in replicas:
            leo[r] = 0
        continue

    words = line.split(" ")
    if "APPEND" in line:
        leo[leader] += int(words[-1])
    elif "FETCH" in line:
        last_record = int(words[-1])
        # the log end is one after the last record, but nobody is ahead of the leader
        leo[int(words[2])] = min(last_record + 1, leo[leader])
    hw = min(leo.values())
    if "STATUS" in line:
        # TODO lag_max
        # TODO min_isr
        print(words[0], "LEO=%d" % leo[leader], "HW=%d" % hw,
              "ISR=" + ",".join(map(str, replicas)), "WRITES=OK")
