package moodlelogin

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/internal/textfmt"
)

// askForToken gets a token for the user's password, or from the browser if the site has single sign-on.
func askForToken(ctx context.Context, c *console.Console, site string, public moodle.PublicConfig) (string, error) {
	if public.UsesBrowser() {
		return askForLink(ctx, c, site, public)
	}
	question := "User name: "
	allowsBrowser := len(public.IdentityProviders) > 0
	if allowsBrowser {
		question = "User name, or nothing to log in with the browser: "
	}
	user, err := c.Ask(ctx, question)
	user = strings.TrimSpace(user)
	switch {
	case err != nil:
		return "", err
	case user == "" && allowsBrowser:
		return askForLink(ctx, c, site, public)
	case user == "":
		return "", usage.Errorf("no user name was given; run the command again to log in")
	}
	password, err := c.AskSecret(ctx, "Password (not shown, and not stored): ")
	if err != nil {
		return "", err
	}
	return moodle.NewClient(site, "").RequestToken(ctx, user, password)
}

func askForLink(ctx context.Context, c *console.Console, site string, public moodle.PublicConfig) (string, error) {
	passport := rand.Text()
	const text = "Open this page in your browser, and log in:\n  %s\n" +
		"If the browser offers to open an app, decline. Right-click the link that launches the app, and copy it.\n"
	fmt.Fprintf(c.Stderr, text, textfmt.Visible(public.LaunchPage(site, passport)))
	link, err := c.AskSecret(ctx, "Link (not shown): ")
	if err != nil {
		return "", err
	}
	token, ok := public.TokenInLink(link, passport)
	if !ok {
		const text = "that is not the link of the page above, which looks like moodlemobile://token=...; " +
			"run the command again, and open the page that it names"
		return "", usage.Errorf(text)
	}
	return token, nil
}
