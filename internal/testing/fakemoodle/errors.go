package fakemoodle

// A failure is an exception of Moodle. It comes with the HTTP status 200.
type failure struct{ class, code, message string }

const plainException = `core\exception\moodle_exception`

var (
	errToken        = &failure{plainException, "invalidtoken", "Invalid token - token not found"}
	errNoToken      = &failure{plainException, "missingparam", "A required parameter (token) was missing"}
	errLogin        = &failure{plainException, "invalidlogin", "Invalid login, please try again"}
	errNoFile       = &failure{plainException, "filenotfound", "Sorry, the requested file could not be found"}
	errNotInCourse  = &failure{plainException, "usernotincourse", "This user is not in this course!"}
	errNotInGroup   = &failure{plainException, "notingroup", "Sorry, but you need to be part of a group."}
	errFilteredOut  = &failure{plainException, "userisfilteredout", "This user does not match filters."}
	errTooLarge     = &failure{plainException, "upload_error_ini_size", "The file is larger than the maximum size."}
	errNoService    = &failure{plainException, "servicenotavailable", "Web service is not available."}
	errServicesOff  = &failure{plainException, "enablewsdescription", "Web services must be enabled."}
	errAccess       = &failure{"webservice_access_exception", "accessexception", "Access control exception"}
	errNoRecord     = &failure{"dml_missing_record_exception", "invalidrecordunknown", "Can't find data record."}
	errNoAssignment = &failure{"dml_missing_record_exception", "invalidrecord", "Can't find data record."}
	errNoUser       = &failure{"dml_missing_record_exception", "invaliduser", "Invalid user"}
	errParameter    = &failure{`core\exception\invalid_parameter_exception`, "invalidparameter", "Invalid parameter."}
	errNoView       = &failure{`core\exception\required_capability_exception`, "nopermission", "No permission."}
	errNoGradebook  = &failure{plainException, "nopermissiontoviewgrades", "Cannot view grades."}
	errUnconfirmed  = &failure{plainException, "usernotconfirmed", "Could not confirm the user."}
	errType         = &failure{"TypeError", "", "Cannot access offset of type %s on string"}
	errNoRights     = &failure{`core\exception\required_capability_exception`, "nopermissions", "No permission."}
)

// ofFunction returns the failure as a function of the web service reports it.
func (f *failure) ofFunction() object {
	if f.code == "" {
		return object{"exception": f.class, "message": f.message}
	}
	return object{"exception": f.class, "errorcode": f.code, "message": f.message}
}

// ofPage returns the failure as the login, an upload or a download reports it.
func (f *failure) ofPage() object {
	return object{"error": f.message, "errorcode": f.code, "stacktrace": nil, "debuginfo": nil, "reproductionlink": nil}
}

// ofCall returns the failure as one of several calls in a request reports it.
func (f *failure) ofCall() object {
	return object{"message": f.message, "errorcode": f.code, "link": "", "moreinfourl": ""}
}

func warning(item, code, message string) []object {
	return []object{{"item": item, "itemid": AssignmentID, "warningcode": code, "message": message}}
}
