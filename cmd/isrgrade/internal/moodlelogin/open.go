// Package moodlelogin logs the teacher in to Moodle, and keeps the token from other sites and from submissions.
package moodlelogin

import (
	"context"
	"errors"
	"fmt"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/internal/textfmt"
)

// A Target is the assignment that a command is about to use.
type Target struct {
	Address string
	// Source is the file or folder from which the command has taken Address without being told to. It may be somebody
	// else's, so it can only name a site to which the user has logged in before. Source is "" if the command line
	// has the address, or names its file with --config.
	Source string

	isExposed bool // whether the command's submissions could read a stored token
}

// TargetOf returns the assignment of the key moodle, for a command that runs submissions with these settings.
func TargetOf(cfg config.Config) Target {
	return Target{Address: cfg.Moodle, Source: cfg.MoodleSource(), isExposed: exposesToken(cfg)}
}

// A Session is a login that Moodle has just accepted.
type Session struct {
	Client  *moodle.Client
	Address moodle.Address
	User    moodle.SiteInfo

	token string
}

// Open logs in to the target's site. It tries MOODLE_TOKEN unless another site has accepted that, then the stored
// token, and then asks on the terminal.
func Open(ctx context.Context, c *console.Console, target Target) (Session, error) {
	address, err := moodle.ParseAddress(target.Address)
	if err != nil {
		return Session{}, usage.Wrap(err)
	}
	if target.Source != "" && !isKnown(address.Site) {
		const text = "%s names the Moodle %s, to which you have not logged in here, so it gets no password or token; " +
			"if that site is yours, run batch once with --config %s"
		source, site := textfmt.Visible(target.Source), textfmt.Visible(address.Site)
		return Session{}, usage.Errorf(text, source, site, config.FileName)
	}
	session, err := logIn(ctx, c, address, target.isExposed)
	if err != nil {
		return Session{}, Explain(err)
	}
	if err := markAccepted(address.Site, session.token); err != nil {
		c.PrintNotes([]string{fmt.Sprintf("cannot record that you use this Moodle: %v", err)})
	}
	return session, nil
}

func logIn(ctx context.Context, c *console.Console, address moodle.Address, isExposed bool) (Session, error) {
	problem := "you are not logged in to " + address.Site
	stored := storedToken(address.Site)
	for _, have := range []struct{ name, token string }{
		{console.TokenVariable, c.MoodleToken},
		{"the stored token", stored},
	} {
		if have.token == "" {
			continue
		}
		if owner := ownerOf(have.token); owner != "" && owner != address.Site && have.token != stored {
			problem = have.name + " is that of " + owner + ", so it is not sent to " + address.Site
			continue
		}
		session, err := tryToken(ctx, address, have.token)
		if !errors.Is(err, moodle.ErrToken) {
			return session, err
		}
		problem = have.name + " has expired, or is not valid for " + address.Site
	}
	public, err := moodle.NewClient(address.Site, "").PublicConfig(ctx)
	if err != nil {
		return Session{}, err
	}
	if !c.ReadsTerminal() {
		const text = "%s; run the command in a terminal to log in, or set %s to a valid token"
		return Session{}, usage.Errorf(text, textfmt.Visible(problem), console.TokenVariable)
	}
	c.PrintNotes([]string{problem + "."})
	token, err := askForToken(ctx, c, address.Site, public)
	if err != nil {
		return Session{}, err
	}
	session, err := tryToken(ctx, address, token)
	if err == nil {
		name := textfmt.Visible(session.User.FullName)
		fmt.Fprintf(c.Stderr, "Logged in as %s. %s\n", name, textfmt.Visible(keep(address.Site, token, isExposed)))
	}
	return session, err
}

func tryToken(ctx context.Context, address moodle.Address, token string) (Session, error) {
	client := moodle.NewClient(address.Site, token)
	user, err := client.SiteInfo(ctx)
	return Session{Client: client, Address: address, User: user, token: token}, err
}

// Explain adds advice to an error of the web service that the user can correct, and makes it a usage error. It returns
// any other error as it is.
func Explain(err error) error {
	kind, _ := errors.AsType[moodle.Error](err)
	advice, found := map[moodle.Error]string{
		moodle.ErrServiceOff: "download the submissions in the browser, give that file to batch, " +
			"and use grades fill for the worksheet",
		moodle.ErrLogin:             "run the command again to retry",
		moodle.ErrToken:             "run the command again to log in",
		moodle.ErrNoStudents:        "check the course's participants",
		moodle.ErrNoGroup:           "join the groups that you grade, or use an account that may access all groups",
		moodle.ErrNoRights:          "use an account that teaches the course",
		moodle.ErrUnknownAssignment: "copy the address of the assignment's page from the browser",
		moodle.ErrOtherSite:         "copy the address of the assignment's page from the browser",
	}[kind]
	if !found {
		return err
	}
	return usage.Errorf("%w; %s", err, advice)
}
