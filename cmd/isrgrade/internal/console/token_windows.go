package console

import (
	"os"
	"strings"
)

// TakeToken returns the value of [TokenVariable], and removes it from the environment, so that no other program
// inherits it.
func TakeToken() (string, error) {
	token := strings.TrimSpace(os.Getenv(TokenVariable))
	return token, os.Unsetenv(TokenVariable)
}
