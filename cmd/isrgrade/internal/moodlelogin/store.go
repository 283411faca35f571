package moodlelogin

import (
	"crypto/sha256"
	"encoding/json/v2"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"isrgrade/internal/osfile"
)

// These are the files in the user's configuration folder. The first two have a JSON object with the sites'
// addresses as its keys, so a token can only go back to the site that gave it. The third has the site for the hash of
// each token that one has accepted. Only the first is removed if a submission could read it.
const (
	tokensFile = "moodle-tokens.json"
	sitesFile  = "moodle-sites.json"
	ownersFile = "moodle-token-sites.json"
)

// pathOf returns the path of one of those files.
func pathOf(name string) (string, error) {
	folder, err := os.UserConfigDir()
	return filepath.Join(folder, "isrgrade", name), err
}

// readFile returns the content of a file. A missing or damaged one counts as empty, since a login replaces what it had.
func readFile[T any](name string) map[string]T {
	path, err := pathOf(name)
	if err != nil {
		return map[string]T{}
	}
	var byKey map[string]T
	text, _ := os.ReadFile(path)
	if json.Unmarshal(text, &byKey) != nil || byKey == nil {
		return map[string]T{}
	}
	return byKey
}

// addToFile stores a value in a file that only the user can read, and returns the file's path.
func addToFile[T any](name, key string, value T) (string, error) {
	path, err := pathOf(name)
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", err
	}
	byKey := readFile[T](name)
	byKey[key] = value
	write := func(w io.Writer) error { return json.MarshalWrite(w, byKey, json.Deterministic(true)) }
	return path, osfile.Replace(path, 0o600, write)
}

func storedToken(site string) string { return readFile[string](tokensFile)[site] }

// keep stores a token if no submission can read it, and returns the sentence that tells the user.
func keep(site, token string, isExposed bool) string {
	if isExposed || !canHide() {
		return "The token is not stored, since a submission could read it. The next command will ask again."
	}
	path, err := addToFile(tokensFile, site, token)
	if err != nil {
		return "The token cannot be stored (" + err.Error() + "). The next command will ask again."
	}
	return "The token, which has all your rights, is in " + path + ". Delete that file to log out."
}

// isKnown reports whether the user has logged in to a site before.
func isKnown(site string) bool { return readFile[bool](sitesFile)[site] }

func markKnown(site string) error {
	if isKnown(site) {
		return nil
	}
	_, err := addToFile(sitesFile, site, true)
	return err
}

func hashOf(token string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(token))) }

// ownerOf returns the site that has accepted a token, or "".
func ownerOf(token string) string { return readFile[string](ownersFile)[hashOf(token)] }

// markAccepted records that the user has logged in to a site with a token.
func markAccepted(site, token string) error {
	if ownerOf(token) == "" {
		if _, err := addToFile(ownersFile, hashOf(token), site); err != nil {
			return err
		}
	}
	return markKnown(site)
}
