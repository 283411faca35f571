package runner

import (
	"context"
	"errors"
)

// undecided is a Runner that selects the strongest available level of confinement on first use. It
// attempts the first run at LevelFull, and keeps that level if the run succeeds. If the run fails, it
// chooses the level by running a trivial trusted program at each level. An untrusted program therefore
// cannot force a weaker level by making its own run fail.
type undecided struct {
	options Options
	// The opened field is the context that was given to Open. The Confinement method has no context
	// parameter, and uses this one if it has to choose the level.
	opened context.Context
	taken  Runner // the Runner of the chosen level; nil until a level is chosen
}

func (u *undecided) Run(ctx context.Context, spec Spec, input []byte, limits Limits) (Outcome, error) {
	if u.taken != nil {
		return u.taken.Run(ctx, spec, input, limits)
	}
	strongest := &confined{options: u.options, confinement: confinementAt(Levels()[0], "")}
	o, err := strongest.Run(ctx, spec, input, limits)
	if err == nil {
		u.taken = strongest
		logLevel(ctx, strongest.confinement)
		return o, nil
	}
	if err = errors.Join(err, strongest.Close()); ctx.Err() != nil {
		return Outcome{}, err
	}
	if tried := u.decide(ctx); tried != nil {
		return Outcome{}, errors.Join(err, tried)
	}
	if u.taken.Confinement().Level == strongest.confinement.Level {
		return Outcome{}, err // the level was not the cause
	}
	return u.taken.Run(ctx, spec, input, limits)
}

func (u *undecided) decide(ctx context.Context) (err error) {
	if u.taken == nil {
		u.taken, err = openStrongest(ctx, u.options)
	}
	return err
}

// Confinement describes the chosen level, and first chooses one if necessary. If that fails, it
// reports LevelNone, which is always available.
func (u *undecided) Confinement() Confinement {
	if err := u.decide(u.opened); err != nil {
		return confinementAt(LevelNone, err.Error())
	}
	return u.taken.Confinement()
}

func (u *undecided) Close() error {
	if u.taken == nil {
		return nil
	}
	return u.taken.Close()
}
