package moodle

import (
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"path"
	"strconv"
	"strings"
)

// assignmentPage is the path of an assignment's page below its site.
const assignmentPage = "/mod/assign/view.php"

// An Address identifies an assignment. Two addresses of the same assignment are equal.
type Address struct {
	Site   string // such as "https://example.edu/moodle", without a final slash
	Module int64  // the course module's id, which is the "id" in the page's address
}

// ParseAddress reads the address of an assignment's page, as a browser shows it. Its errors do not quote the text,
// which might hold a password.
func ParseAddress(text string) (Address, error) {
	page, err := url.Parse(strings.TrimSpace(text))
	if err != nil || page.Hostname() == "" || page.User != nil || path.Clean(page.Path) != page.Path {
		return Address{}, ErrAddress
	}
	folder, isAssignment := strings.CutSuffix(page.Path, assignmentPage)
	module, err := strconv.ParseInt(page.Query().Get("id"), 10, 64)
	if !isAssignment || err != nil || module <= 0 {
		return Address{}, ErrAddress
	}
	if !isPrivate(page) {
		return Address{}, errors.New("the address must start with https://, since a password is sent to it")
	}
	site := url.URL{Scheme: page.Scheme, Host: hostOf(page), Path: folder}
	return Address{Site: site.String(), Module: module}, nil
}

// String returns the address of the assignment's page.
func (a Address) String() string { return fmt.Sprintf("%s%s?id=%d", a.Site, assignmentPage, a.Module) }

// isPrivate reports whether a request to the address is encrypted, or stays on this machine.
func isPrivate(address *url.URL) bool {
	ip, _ := netip.ParseAddr(address.Hostname()) // the zero value is no loopback address
	isLoopback := ip.IsLoopback() || strings.EqualFold(address.Hostname(), "localhost")
	return address.Scheme == "https" || address.Scheme == "http" && isLoopback
}

// hostOf returns the host and port in one spelling.
func hostOf(address *url.URL) string {
	defaultPort := map[string]string{"https": ":443", "http": ":80"}[address.Scheme]
	return strings.TrimSuffix(strings.ToLower(address.Host), defaultPort)
}

// isOfSite reports whether the token may be sent to an address: it is private, and inside of the site's folder.
func isOfSite(site, address string) bool {
	root, err := url.Parse(site)
	if err != nil {
		return false
	}
	target, err := url.Parse(address)
	if err != nil || !isPrivate(target) || path.Clean(target.Path) != target.Path {
		return false
	}
	isSameOrigin := target.Scheme == root.Scheme && hostOf(target) == hostOf(root)
	return isSameOrigin && strings.HasPrefix(target.Path, root.Path+"/")
}
