# The format of the lesson "replication" in the course "Build Kafka".
track: isr
name: course
header:
  LAG_MAX: "LAG_MAX {lag_max}"
  MIN_ISR: "MIN_ISR {min_isr}"
  REPLICAS: "REPLICAS {replicas}"
defaults: {lag_max: 30000, min_isr: 1} # these lines may be absent
commands:
  APPEND: "APPEND {t} {records}"
  FETCH: "FETCH {t} {follower} {offset}"
  STATUS: "STATUS {t}"
replies:
  STATUS: "t={t} isr={isr} hw={hw} leo={leo} writable={writes}"
words: {OK: "yes", NOT_ENOUGH_REPLICAS: "no"}

omit: [min_isr]
ignore_line_ends: true

# What neither the lesson nor its public tests settle.
open:
  min_defaults: {lag_max: 40}
  ascending: true
  max_number: 1000000000 # the sum of two numbers still fits 32 bits
  start_at_zero: true
  allow:
    - hw-not-on-append
    - hw-not-on-fetch
    - hw-only-at-status
    - offsets-in-32-bits
    - rejoin-readmits-all # it shows only in traces that hw-only-at-status would fail too
  skip:
    - 1-log/a-late-beginning
    - 1-log/equal-lines
    - 1-log/replicas-in-their-own-order
    - 5-rejoin/two-checks-at-one-time
    - 6-high-watermark/a-single-replica
    - 7-min-isr/a-long-trace
    - 7-min-isr/back-on-an-empty-log
