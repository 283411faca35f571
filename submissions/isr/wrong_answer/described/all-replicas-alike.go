// expect: no-second-branch leader-removable
// All replicas are alike: the leader fetches from itself whenever it appends.
package main

// Every replica is treated alike, the leader "fetches" from itself whenever it appends.

import (
	"bufio"
	"fmt"
	"os"
	"strings"
)

type replica struct {
	leo      int64
	caughtUp int64
	inISR    bool
}

type partition struct {
	leader   int
	order    []int
	replicas map[int]*replica
	hw       int64
	lagMax   int64
	minISR   int
}

func (p *partition) end() int64 { return p.replicas[p.leader].leo }

func (p *partition) progress(id int, offset, now int64) {
	r := p.replicas[id]
	r.leo = offset
	if offset >= p.end() {
		r.caughtUp = now
	}
	if !r.inISR && offset >= p.hw {
		r.inISR = true
	}
	p.raise()
}

func (p *partition) raise() {
	low := int64(-1)
	for _, r := range p.replicas {
		if r.inISR && (low < 0 || r.leo < low) {
			low = r.leo
		}
	}
	if low > p.hw {
		p.hw = low
	}
}

func (p *partition) check(now int64) {
	for _, r := range p.replicas {
		if now-r.caughtUp > p.lagMax {
			r.inISR = false
		}
	}
	p.raise()
}

func main() {
	in := bufio.NewReader(os.Stdin)
	p := partition{replicas: map[int]*replica{}}
	fmt.Fscanf(in, "LAG_MAX %d\n", &p.lagMax)
	fmt.Fscanf(in, "MIN_ISR %d\n", &p.minISR)
	line, _ := in.ReadString('\n')
	for _, f := range strings.Fields(line)[1:] {
		var id int
		fmt.Sscan(f, &id)
		p.order = append(p.order, id)
		p.replicas[id] = &replica{inISR: true}
	}
	p.leader = p.order[0]
	for {
		line, err := in.ReadString('\n')
		if line == "" && err != nil {
			return
		}
		var now, n int64
		var cmd string
		var id int
		fmt.Sscanf(line, "t=%d %s", &now, &cmd)
		switch cmd {
		case "APPEND":
			fmt.Sscanf(line, "t=%d APPEND %d", &now, &n)
			p.progress(p.leader, p.end()+n, now)
		case "FETCH":
			fmt.Sscanf(line, "t=%d FETCH %d offset %d", &now, &id, &n)
			p.progress(id, n, now)
		case "STATUS":
			p.check(now)
			isr := []string{}
			for _, id := range p.order {
				if p.replicas[id].inISR {
					isr = append(isr, fmt.Sprint(id))
				}
			}
			writes := "OK"
			if len(isr) < p.minISR {
				writes = "NOT_ENOUGH_REPLICAS"
			}
			fmt.Printf("t=%d LEO=%d HW=%d ISR=%s WRITES=%s\n", now, p.end(), p.hw, strings.Join(isr, ","), writes)
		}
	}
}
