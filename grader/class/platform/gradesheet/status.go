package gradesheet

import (
	"slices"
	"strings"
	"sync"

	"isrgrade/grader/class/platform/gradeplan"
)

// This file reads the column Status of Moodle's grading worksheet.

// statusSeparator joins the parts of a status in every language. The first part is the state of the submission, and the
// others say whether it is late, graded or has an extension.
const statusSeparator = " - "

// A state is the meaning of the first part of a status.
type state int

const (
	unknownState state = iota
	noSubmission
	draft
	submitted
	reopened
)

// work returns what the state says about the work. A reopened attempt follows one that was handed in.
func (s state) work() gradeplan.WorkState {
	return map[state]gradeplan.WorkState{
		noSubmission: gradeplan.NoWork, draft: gradeplan.Draft, submitted: gradeplan.Submitted,
		reopened: gradeplan.Submitted,
	}[s]
}

// statusWords holds the phrases that Moodle uses for a submission's status in one language. They come from the file assign.php
// of Moodle's language pack. A "|" separates the texts of different versions of the pack, and "" means that we do not know the
// text.
type statusWords struct {
	language string // Moodle's code for the language
	// none is Moodle's string "submissionstatus_", which means "no submission". A student with this status may get a zero, so
	// the whole text is given here, and must match exactly.
	none string
	// These are the first words of Moodle's strings submissionstatus_draft, submissionstatus_submitted and
	// submissionstatus_reopened.
	draft, submitted, reopened string
	// followUp is the part after " - " of Moodle's string gradedfollowupsubmit, which says that the student has handed in
	// again after being graded.
	followUp string
}

func moodleLanguages() []statusWords {
	return []statusWords{
		{"en", "No submission", "Draft", "Submitted", "Reopened", "follow up submission received|resubmitted"},
		{"ca", "No s'ha tramès|No s'ha tramés|No hi ha tramesa", "Esborrany", "S'ha tramès|S'ha tramés", "Reoberta", ""},
		{"de", "Keine Abgabe", "Entwurf", "Zur Bewertung abgegeben", "Erneut geöffnet", "Folgeabgabe empfangen"},
		{"es", "Sin entrega", "Borrador", "Enviado", "Reabierto", "envío de seguimiento recibido|envío posterior recibido"},
		{"eu", "Ez dago bidalketarik", "Zirriborroa", "Kalifikatzeko bidalia", "Berrirekita", ""},
		{"fr", "Pas de travail remis", "Brouillon", "Remis", "Rouvert", "travail supplémentaire reçu"},
		{"gl", "Sen entrega|Nova entrega", "Versión preliminar", "Entregado para cualificacións", "Reaberto", ""},
		{"id", "Belum mengajukan tugas", "Draf", "Terkirim dan siap dinilai", "Dibuka kembali", ""},
		{"it", "Consegna mancante", "Bozza", "Consegnato", "Riaperto", ""},
		{"lt", "Nėra darbų", "Juodraštis", "Pateikta vertinimui", "Vėl atidarytas", "pakartotinai pateikta"},
		{"nl", "Geen ingestuurde opdracht", "Kladwerk", "Opdracht ingestuurd", "Heropend", "opvolgingsinzending ontvangen"},
		{"pt", "Não submetido", "Trabalho em curso|Em curso", "Submetido", "Reaberta", "resubmetida"},
		{"pt_br", "Nenhum envio", "Rascunho", "Enviado", "Reaberto", ""},
		{"ru", "Нет ответа на задание", "Черновик", "Отправлено для оценивания", "Возобновлено", "получен исправленный ответ"},
		{"sv", "Ingen inlämning", "Utkast", "Inlämnad för betygssättning", "Återöppnad", ""},
	}
}

// knownPhrases holds the phrases of all languages in moodleLanguages by meaning, normalized with NormalizeTitle.
type knownPhrases struct{ none, draft, submitted, reopened, followUp []string }

var phrases = sync.OnceValue(func() (all knownPhrases) {
	add := func(list *[]string, texts string) {
		if texts != "" {
			*list = append(*list, strings.Split(NormalizeTitle(texts), "|")...)
		}
	}
	for _, words := range moodleLanguages() {
		add(&all.none, words.none)
		add(&all.draft, words.draft)
		add(&all.submitted, words.submitted)
		add(&all.reopened, words.reopened)
		add(&all.followUp, words.followUp)
	}
	return all
})

// statusParts splits a status. An editor may have corrected its punctuation, and old versions of Moodle put each part
// on a line.
func statusParts(status string) []string {
	status = strings.NewReplacer("’", "'", "–", "-", "—", "-", "\n", statusSeparator).Replace(status)
	return strings.Split(status+" ", statusSeparator)
}

func stateOf(status string) state {
	if status == "" {
		return unknownState
	}
	first := statusParts(status)[0]
	switch known := phrases(); {
	case slices.Contains(known.none, NormalizeTitle(first)):
		return noSubmission
	case startsWith(first, known.draft):
		return draft
	case startsWith(first, known.submitted):
		return submitted
	case startsWith(first, known.reopened):
		return reopened
	}
	return unknownState
}

func isKnownStatus(status string) bool { return stateOf(status) != unknownState }

// isFollowUp reports whether a status says that the submission is newer than the grade. It returns false in a language whose
// phrase for that is unknown; a resubmission then shows only in the submission's date.
func isFollowUp(status string) bool {
	return slices.ContainsFunc(strings.Split(status, statusSeparator), func(part string) bool { return startsWith(part, phrases().followUp) })
}

// startsWith reports whether the first words of a text are one of the normalized phrases.
func startsWith(text string, phrases []string) bool {
	text = NormalizeTitle(text) + " "
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.HasPrefix(text, phrase+" ") })
}
