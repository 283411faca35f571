<?php
// Usage: php term.php CONFIG ADDRESS NAME < STEPS
//
// Plays the teachers and students of one test course in a Moodle that is served on loopback. CONFIG is the site's
// config.php. STEPS is a JSON list of objects: "do" names a public method of Term, and the other keys are its
// arguments. The result of the last step is printed as JSON. Times are in Unix time.

define('CLI_SCRIPT', true);
[, $config, $address, $name] = $argv;
if (!in_array(parse_url($address, PHP_URL_HOST), ['localhost', '127.0.0.1', '[::1]'], true)) {
    fwrite(STDERR, "$address is not on loopback\n");
    exit(2);
}
require $config;
if ($CFG->wwwroot !== $address) {
    fwrite(STDERR, "$config is for $CFG->wwwroot, and not for $address\n");
    exit(2);
}
require_once "$CFG->libdir/testing/generator/lib.php";
require_once "$CFG->libdir/gradelib.php";
require_once "$CFG->dirroot/course/lib.php";
require_once "$CFG->dirroot/group/lib.php";
require_once "$CFG->dirroot/mod/assign/locallib.php";

/** A clock that lets a student hand in at a given time. */
final class StoppedClock implements \core\clock {
    public function __construct(private int $at) {}

    public function now(): DateTimeImmutable {
        return new DateTimeImmutable("@$this->at");
    }

    public function time(): int {
        return $this->at;
    }
}

/** A course with one assignment. Its name starts each user name, so that no step reaches anybody else. */
final class Term {
    private testing_data_generator $generator;

    public function __construct(private string $name) {
        $this->generator = new testing_data_generator();
    }

    /** Creates the course. The settings have the names of Moodle's columns. */
    public function course(array $settings = []): void {
        $this->generator->create_course(['shortname' => $this->name, 'numsections' => 0] + $settings);
    }

    public function grouping(string $name, array $groups): void {
        $grouping = $this->generator->create_grouping(['courseid' => $this->courseId(), 'name' => $name]);
        foreach ($groups as $group) {
            $created = $this->generator->create_group(['courseid' => $this->courseId(), 'name' => $group]);
            groups_assign_grouping($grouping->id, $created->id);
        }
    }

    /** Creates the assignment, with 20 points. $grouping limits its group mode, and $teams makes it group work. */
    public function assignment(array $settings = [], string $grouping = '', string $teams = ''): void {
        $this->generator->create_module('assign', $settings + [
            'course' => $this->courseId(), 'name' => 'Replication', 'grade' => 20, 'submissiondrafts' => 0,
            'sendstudentnotifications' => 0,
            'groupingid' => (int) groups_get_grouping_by_name($this->courseId(), $grouping),
            'teamsubmission' => (int) ($teams !== ''),
            'assignsubmission_file_enabled' => 1, 'assignsubmission_file_maxfiles' => 5,
            'assignsubmission_file_maxsizebytes' => 0, 'assignfeedback_comments_enabled' => 1,
            'assignfeedback_file_enabled' => 1, 'assignfeedback_offline_enabled' => 1,
        ] + ($teams ? ['teamsubmissiongroupingid' => groups_get_grouping_by_name($this->courseId(), $teams)] : []));
    }

    /** Enrolls a person, who is created if necessary. The role "teacher" is that of a non-editing one. */
    public function enroll(string $who, string $role = 'student', array $groups = []): void {
        $login = $this->userName($who);
        $user = core_user::get_user_by_username($login) ?: $this->generator->create_user([
            'username' => $login, 'firstname' => $who, 'lastname' => 'Example', 'email' => "$login@example.invalid",
        ]);
        $this->generator->enrol_user($user->id, $this->courseId(), $role);
        $this->move($who, $groups);
    }

    public function drop(string $who): void {
        global $DB;
        $method = $DB->get_record('enrol', ['courseid' => $this->courseId(), 'enrol' => 'manual']);
        enrol_get_plugin('manual')->unenrol_user($method, $this->user($who)->id);
    }

    /** Puts a person into these groups, and into no others. */
    public function move(string $who, array $groups): void {
        groups_delete_group_members($this->courseId(), $this->user($who)->id);
        foreach ($groups as $group) {
            groups_add_member($this->groupId($group), $this->user($who)->id);
        }
    }

    /** Lets the course's non-editing teachers access all groups. */
    public function allowAllGroups(): void {
        global $DB;
        $role = $DB->get_field('role', 'id', ['shortname' => 'teacher']);
        $context = context_course::instance($this->courseId());
        role_change_permission($role, $context, 'moodle/site:accessallgroups', CAP_ALLOW);
    }

    public function grantAttemptsManually(): void {
        global $DB;
        $DB->set_field('assign', 'attemptreopenmethod', 'manual', ['course' => $this->courseId()]);
    }

    /** Gives a student or a group another due date. */
    public function override(int $due, string $who = '', string $group = ''): void {
        $owner = $who ? ['userid' => $this->user($who)->id] : ['groupid' => $this->groupId($group), 'sortorder' => 1];
        $override = ['assignid' => $this->assign()->get_instance()->id, 'duedate' => $due] + $owner;
        $this->generator->get_plugin_generator('mod_assign')->create_override($override);
    }

    public function extend(string $who, int $due): void {
        $this->assign()->save_user_extension($this->user($who)->id, $due);
    }

    public function handIn(string $who, string $file, int $at): void {
        \core\di::set(\core\clock::class, new StoppedClock($at));
        $user = $this->become($who);
        $draft = file_get_unused_draft_itemid();
        get_file_storage()->create_file_from_pathname([
            'contextid' => context_user::instance($user->id)->id, 'component' => 'user', 'filearea' => 'draft',
            'itemid' => $draft, 'filepath' => '/', 'filename' => basename($file),
        ], $file);
        $problems = [];
        if (!$this->assign()->save_submission((object) ['files_filemanager' => $draft], $problems)) {
            throw new RuntimeException(implode('; ', $problems));
        }
    }

    /** Lets the gradebook add points to each grade. */
    public function curve(float $offset): void {
        $item = $this->assign()->get_grade_item();
        $item->plusfactor = $offset;
        $item->update();
    }

    /** Reveals the identities, and releases the grades that the marking workflow has kept back. */
    public function release(): void {
        if ($this->assign()->is_blind_marking()) {
            $this->assign()->reveal_identities();
        }
        $assign = $this->assign();
        foreach ($assign->get_instance()->markingworkflow ? $assign->list_participants(0, true) : [] as $student) {
            $grade = $assign->get_user_grade($student->id, false);
            if ($grade && $grade->grade >= 0) {
                $form = ['attemptnumber' => $grade->attemptnumber, 'workflowstate' => 'released'];
                $assign->save_grade($student->id, (object) ($form + $this->unchangedFeedback($grade)));
            }
        }
    }

    /** Returns the assignment's address, and a teacher's token for the mobile service. */
    public function logIn(string $who): array {
        global $CFG, $DB;
        $this->become($who);
        $service = $DB->get_record('external_services', ['shortname' => MOODLE_OFFICIAL_MOBILE_SERVICE]);
        return [
            'address' => "$CFG->wwwroot/mod/assign/view.php?id=" . $this->assign()->get_course_module()->id,
            'token' => \core_external\util::generate_token_for_current_user($service)->token,
        ];
    }

    /** Prints the grading worksheet that a teacher gets for a group, or for all with "", and ends the script. */
    public function worksheet(string $who, string $group = ''): void {
        global $PAGE;
        $this->become($who);
        $_GET['group'] = $this->groupId($group);
        $assign = $this->assign();
        $PAGE->set_cm($assign->get_course_module());
        $assign->get_feedback_plugin_by_type('offline')->download_grades();
    }

    /** Returns what Moodle's own code says about a teacher and each student. */
    public function report(string $who): array {
        $students = array_map($this->describe(...), $this->assign()->list_participants(0, false));
        $this->become($who);
        $assign = $this->assign();
        $module = $assign->get_course_module();
        $choices = [];
        foreach ([0 => ''] + array_column(groups_get_all_groups($this->courseId()), 'name', 'id') as $id => $group) {
            if ($assign->can_view_grades() && groups_group_visible($id, $assign->get_course(), $module)) {
                $choices[] = $group;
                foreach (array_keys($assign->list_participants($id, true)) as $user) {
                    $students[$user]['mayGrade'] = $assign->can_grade();
                }
            }
        }
        foreach ($assign->list_participants(groups_get_activity_group($module), true) as $student) {
            $students[$student->id]['isInActiveGroup'] = true;
        }
        foreach (array_keys($students) as $user) {
            $students[$user]['isInGradebookView'] = groups_user_groups_visible($assign->get_course(), $user);
        }
        $preferences = preg_grep('/assign|grade|group/', array_keys(get_user_preferences()));
        return ['students' => array_values($students), 'groups' => $choices, 'preferences' => [...$preferences]];
    }

    private function describe(stdClass $user): array {
        global $DB;
        $assign = $this->assign();
        $assign->update_effective_access($user->id);
        $settings = $assign->get_instance($user->id);
        $own = ['assignment' => $settings->id, 'userid' => $user->id];
        $team = $settings->teamsubmission ? (int) ($assign->get_submission_group($user->id)->id ?? 0) : 0;
        $owner = ['userid' => $settings->teamsubmission ? 0 : $user->id, 'groupid' => $team] + $own;
        $work = $DB->get_records('assign_submission', ['status' => 'submitted'] + $owner);
        $grades = array_column($DB->get_records('assign_grades', $own), 'grade', 'attemptnumber');
        $final = grade_get_grades($this->courseId(), 'mod', 'assign', $settings->id, $user->id);
        $points = fn($grade) => $grade === null || $grade < 0 ? '' : (string) (float) $grade;
        return [
            'name' => $user->firstname,
            'team' => $settings->teamsubmission ? "group $team" : $user->firstname,
            'due' => (int) max($settings->duedate, $assign->get_user_flags($user->id, false)->extensionduedate ?? 0),
            'handedIn' => (int) max([0, ...array_column($work, 'timemodified')]),
            'grade' => $points($grades[0] ?? null),
            'gradebook' => $points($final->items[0]->grades[$user->id]->grade),
            'attempts' => $DB->count_records('assign_submission', $owner),
        ];
    }

    /** Returns the fields of a grading form that keep the feedback as it is. */
    private function unchangedFeedback(stdClass $grade): array {
        $draft = 0;
        $context = $this->assign()->get_context();
        file_prepare_draft_area($draft, $context->id, 'assignfeedback_file', 'feedback_files', $grade->id);
        return [
            "files_{$grade->userid}_filemanager" => $draft, 'sendstudentnotifications' => false,
            'assignfeedbackcomments_editor' => ['text' => '', 'format' => FORMAT_HTML],
        ];
    }

    private function courseId(): int {
        global $DB;
        return $DB->get_field('course', 'id', ['shortname' => $this->name], MUST_EXIST);
    }

    private function groupId(string $name): int {
        return (int) groups_get_group_by_name($this->courseId(), $name);
    }

    private function userName(string $who): string {
        return strtolower("$this->name-$who");
    }

    private function user(string $who): stdClass {
        return core_user::get_user_by_username($this->userName($who), '*', null, MUST_EXIST);
    }

    private function become(string $who): stdClass {
        $user = $this->user($who);
        \core\session\manager::set_user($user);
        return $user;
    }

    private function assign(): assign {
        $modules = get_fast_modinfo($this->courseId())->get_instances_of('assign');
        $module = reset($modules);
        return new assign($module->context, $module, $module->get_course());
    }
}

$term = new Term("isrgrade-test-$name");
$result = null;
foreach (json_decode(stream_get_contents(STDIN), true, flags: JSON_THROW_ON_ERROR) as $step) {
    \core\session\manager::set_user(get_admin());
    \core\di::set(\core\clock::class, new \core\system_clock());
    $result = $term->{$step['do']}(...array_diff_key($step, ['do' => 0]));
}
echo json_encode($result), "\n";
