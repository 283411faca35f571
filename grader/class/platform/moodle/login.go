package moodle

import (
	"context"
	"crypto/md5"
	"encoding/base64"
	"fmt"
	"net/url"
	"strings"
)

// Service is the name of the web service that a teacher can use without an administrator's help.
const Service = "moodle_mobile_app"

// PublicConfig is what a site tells without a login.
type PublicConfig struct {
	WWWRoot                                   string // the site's address, as it spells it
	SiteName                                  string
	EnableWebServices, EnableMobileWebService bool
	TypeOfLogin                               int        // 1 for a password; 2 or 3 for single sign-on in a browser
	IdentityProviders                         []struct{} // the other ways to log in, such as OAuth 2
	LaunchURL                                 string
}

// PublicConfig returns how one logs in to the site. The error is [ErrServiceOff] if one cannot.
func (c *Client) PublicConfig(ctx context.Context) (PublicConfig, error) {
	const body = `[{"index":0,"methodname":"tool_mobile_get_public_config","args":{}}]`
	type replies []struct {
		Data      *PublicConfig
		Exception failure
	}
	reply, err := c.retrying(ctx, func() (replies, error) {
		return c.request[replies](ctx, "/lib/ajax/service-nologin.php", "application/json", body)
	})
	switch {
	case err != nil:
		return PublicConfig{}, err
	case len(reply) == 0:
		return PublicConfig{}, ErrBadReply
	case reply[0].Data == nil:
		return PublicConfig{}, c.errorOf(reply[0].Exception.kind(), reply[0].Exception.Message)
	case !reply[0].Data.EnableWebServices || !reply[0].Data.EnableMobileWebService:
		return PublicConfig{}, ErrServiceOff
	}
	return *reply[0].Data, nil
}

// UsesBrowser reports whether the site has single sign-on, so that it takes no password.
func (p PublicConfig) UsesBrowser() bool { return p.TypeOfLogin > 1 }

// LaunchPage returns the page of the site that shows a link with the token after a login in the browser. The passport
// is a random text, which ties the link to this request.
func (p PublicConfig) LaunchPage(site, passport string) string {
	page := p.LaunchURL // An administrator can rename the folder "admin".
	if !isOfSite(site, page) {
		page = site + "/admin/tool/mobile/launch.php"
	}
	return page + "?" + url.Values{"service": {Service}, "passport": {passport}, "confirmed": {"1"}}.Encode()
}

// TokenInLink returns the token in the link that [PublicConfig.LaunchPage] has shown for a passport. It returns false
// for any other text, such as the link of another site.
func (p PublicConfig) TokenInLink(link, passport string) (string, bool) {
	_, encoded, _ := strings.Cut(strings.TrimSpace(link), "://token=")
	decoded, err := base64.StdEncoding.DecodeString(encoded)
	parts := strings.Split(string(decoded), ":::")
	if err != nil || len(parts) < 2 || parts[0] != fmt.Sprintf("%x", md5.Sum([]byte(p.WWWRoot+passport))) {
		return "", false
	}
	return parts[1], true
}

// RequestToken returns the token of a user. It asks only once, since failed logins can lock an account. The error is
// [ErrLogin] for a wrong password.
func (c *Client) RequestToken(ctx context.Context, user, password string) (string, error) {
	form := url.Values{"username": {user}, "password": {password}, "service": {Service}}
	hiding := NewClient(c.site, password) // its errors do not repeat the password
	reply, err := hiding.request[struct{ Token string }](ctx, "/login/token.php", formType, form.Encode())
	if err == nil && reply.Token == "" {
		err = ErrBadReply
	}
	return reply.Token, err
}

// SiteInfo describes the site and the token's owner.
type SiteInfo struct {
	UserID                     int64
	UserName, FullName         string
	Release                    string
	DownloadFiles, UploadFiles bool  // whether the service allows that
	UserMaxUploadFileSize      int64 // in bytes, or -1 for no limit
}

// SiteInfo returns the token's owner, and so tests the token. The error is [ErrToken] if that has expired.
func (c *Client) SiteInfo(ctx context.Context) (SiteInfo, error) {
	info, err := c.read[SiteInfo](ctx, "core_webservice_get_site_info")
	if err == nil && info.UserID == 0 {
		err = ErrBadReply
	}
	return info, err
}
