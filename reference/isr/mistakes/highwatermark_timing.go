package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// This file holds the mistakes about when the high watermark (HW) is raised. The correct rules raise it in every
// command.

func hwNotOnShrink() Mistake {
	return Mistake{
		ID: "hw-not-on-shrink", Title: "the program does not raise the HW when the ISR shrinks",
		Topic: HighWatermarkRule, Stage: "6-high-watermark", Seen: 6,
		Does:     "The program does not recompute the high watermark after the ISR shrinks.",
		Tempting: "Nobody's log moved, so why should the HW?",
		LessonSays: "The HW can rise when a slow follower leaves. So STATUS first removes late followers, then " +
			"raises the HW, and then prints.",
		Shows: "LAG_MAX 500. 4 records at t=0, broker 6 asks for offset 1 at t=10. At t=550 it leaves, and a " +
			"right program prints HW=4 ISR=5; this one prints HW=1 ISR=5.",
		Hint:     "STATUS must raise the HW after it removes followers. Is that step missing, or does it come before the removal?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Status = steplist.Without(r.Steps.Status, isr.RaiseHW)
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.Steps.Status = steplist.MoveBefore(r.Steps.Status, isr.RaiseHW, isr.ShrinkISR)
			},
		},
	}
}

func hwNotOnAppend() Mistake {
	return Mistake{
		ID: "hw-not-on-append", Title: "the program does not raise the HW at APPEND",
		Topic: HighWatermarkRule, Stage: "6-high-watermark", Seen: 4,
		Does: "The program grows the log at APPEND but does not raise the high watermark, not even when the " +
			"leader is alone in the ISR.",
		Tempting: "No follower has the new records yet, so it seems that APPEND cannot move the HW.",
		LessonSays: "The leader is a member of the ISR too. While it is the only one, every APPEND raises the HW, " +
			"and a follower must reach that HW to join.",
		Shows: "LAG_MAX 500. Broker 6 is out, the leader appends up to 8 at t=560. Broker 6 asks for offset " +
			"4 at t=570: below the HW of 8, so at t=580 ISR=5; this program prints ISR=5,6.",
		Hint:     "The leader is alone in the ISR and appends records. Does your APPEND leave the HW unchanged?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Append = steplist.Without(r.Steps.Append, isr.RaiseHW)
		},
	}
}

func hwNotOnFetch() Mistake {
	return Mistake{
		ID: "hw-not-on-fetch", Title: "the program does not raise the HW at FETCH",
		Topic: HighWatermarkRule, Stage: "6-high-watermark",
		Does: "The program stores the follower's offset at FETCH, but moves the high watermark only at the next " +
			"APPEND or STATUS.",
		Tempting: "STATUS computes it before printing, so what is printed looks right.",
		LessonSays: "A fetch changes a follower's LEO, so it can raise the HW, which then never falls. A HW that is " +
			"raised later can miss the value in between.",
		Shows: "Broker 6 asks for offset 4, all there is, at t=10, and for offset 2 at t=20. The HW was 4 in " +
			"between: at t=30 a right program prints HW=4; this one prints HW=2.",
		Hint:     "A FETCH can raise the HW. Do you raise it only at the next APPEND or STATUS?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Fetch = steplist.Without(r.Steps.Fetch, isr.RaiseHW)
		},
	}
}

func hwOnlyAtStatus() Mistake {
	return Mistake{
		ID: "hw-only-at-status", Title: "the program raises the HW only at STATUS",
		Topic: HighWatermarkRule, Stage: "6-high-watermark",
		Does:     "The program computes the high watermark only at STATUS, just before printing it.",
		Tempting: "Nobody sees it in between, so computing it on demand looks like good economy.",
		LessonSays: "The HW never decreases, and it decides whether a follower joins. For both, it must be right " +
			"after every command.",
		Shows: "Broker 6 asks for offset 4, all there is, at t=10; APPEND 1; then it asks for offset 2 at " +
			"t=20. At t=30 a right program prints LEO=5 HW=4; this one prints LEO=5 HW=2.",
		Hint:     "APPEND and FETCH must raise the HW too. Is that step missing there?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Append = steplist.Without(r.Steps.Append, isr.RaiseHW)
			r.Steps.Fetch = steplist.Without(r.Steps.Fetch, isr.RaiseHW)
		},
	}
}

func hwOnlyAtFetch() Mistake {
	return Mistake{
		ID: "hw-only-at-fetch", Title: "the program raises the HW only at FETCH",
		Topic: HighWatermarkRule, Stage: "6-high-watermark",
		Does: "The program raises the high watermark at the end of FETCH and nowhere else: neither when the ISR " +
			"shrinks, nor at an APPEND of a leader that is alone.",
		Tempting: "Only a fetch tells the leader something new about a follower, so only a fetch seems to change " +
			"the minimum.",
		LessonSays: "The smallest LEO in the ISR also changes when a follower leaves, and with every APPEND while " +
			"the leader is the only member.",
		Shows: "LAG_MAX 500. 4 records at t=0, no fetch; broker 6 leaves at t=550 and 4 more are appended at " +
			"t=560. At t=570 a right program prints LEO=8 HW=8; this one prints LEO=8 HW=0.",
		Hint:     "APPEND must raise the HW too, and so must STATUS after it removes followers. Are those steps missing?",
		Replaces: "Steps", Parts: []string{"hw-not-on-shrink", "hw-not-on-append"},
		Apply: func(r *isr.Rules) {
			r.Steps.Append = steplist.Without(r.Steps.Append, isr.RaiseHW)
			r.Steps.Status = steplist.Without(r.Steps.Status, isr.RaiseHW)
		},
	}
}
