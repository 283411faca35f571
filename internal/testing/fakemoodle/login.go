package fakemoodle

import (
	"crypto/md5"
	"encoding/base64"
	"encoding/json/v2"
	"fmt"
	"net/http"
)

// LaunchLink returns the link that the browser shows after a single sign-on with a passport.
func (s *Site) LaunchLink(passport string) string {
	parts := fmt.Sprintf("%x:::%s:::%s", md5.Sum([]byte(s.URL+passport)), s.Token(), newToken())
	return "moodlemobile://token=" + base64.StdEncoding.EncodeToString([]byte(parts))
}

func (s *Site) servePublicConfig(w http.ResponseWriter, r *http.Request) {
	var calls []struct {
		Method string `json:"methodname"`
	}
	err := json.UnmarshalRead(r.Body, &calls)
	if err != nil || len(calls) != 1 || calls[0].Method != "tool_mobile_get_public_config" {
		writeJSON(w, pageJSON, errParameter.ofPage())
		return
	}
	on := bit(!s.settings.ServiceOff)
	config := object{
		"wwwroot": s.URL, "httpswwwroot": s.URL, "sitename": siteName, "maintenanceenabled": 0,
		"enablewebservices": on, "enablemobilewebservice": on, "showloginform": 1,
		"typeoflogin": 1 + bit(s.settings.SingleSignOn), "launchurl": s.URL + "/admin/tool/mobile/launch.php",
		"warnings": []object{},
	}
	writeJSON(w, pageJSON, []object{{"error": false, "data": config}})
}

func (s *Site) serveLogin(w http.ResponseWriter, r *http.Request) {
	rightPassword := r.Form.Get("username") == Username && r.Form.Get("password") == Password
	switch {
	case s.settings.ServiceOff:
		writeJSON(w, pageJSON, errServicesOff.ofPage())
	case !rightPassword || s.settings.SingleSignOn:
		writeJSON(w, pageJSON, errLogin.ofPage())
	case r.Form.Get("service") != "moodle_mobile_app":
		writeJSON(w, pageJSON, errNoService.ofPage())
	default:
		writeJSON(w, pageJSON, object{"token": s.token, "privatetoken": newToken()})
	}
}

// checkPageToken checks the token of an upload or a download.
func (s *Site) checkPageToken(r *http.Request) *failure {
	switch {
	case !r.Form.Has("token"):
		return errNoToken
	case s.settings.ServiceOff:
		return errAccess
	}
	return s.checkToken(r.Form.Get("token"))
}

// checkToken gives another error for the first use of an expired token, at which Moodle deletes it.
func (s *Site) checkToken(token string) *failure {
	if token != "" && token == s.expired {
		s.expired = ""
		return errAccess
	}
	if token != s.token {
		return errToken
	}
	return nil
}
