package result

import "testing"

func TestRoundingGivesAFailedStageNoPointsIfFixed(t *testing.T) {
	r := Result{MaxScore: Hundred, ScoreIfFixed: new(Points(1336)),
		Stages: []StageResult{{ID: "1-log", MaxScore: 6667}, {ID: "hidden", MaxScore: 3333}}}
	for i, points := range []Points{667, 667, 669, 4664} {
		r.Cases = append(r.Cases, CaseResult{Stage: "1-log", MaxScore: points, PassesIfFixed: i%2 == 0})
	}
	r.Cases = append(r.Cases, CaseResult{Stage: "hidden", Hidden: true, MaxScore: 3333})
	for maximum := point; maximum <= Hundred; maximum += point {
		converted := r.In(NewTotal(maximum))
		if stages := converted.StagesIfFixed(); stages[0].Score != *converted.ScoreIfFixed || stages[1].Score != 0 {
			t.Errorf("of %s points, the stages of %s are %+v", maximum, converted.ScoreIfFixed, stages)
		}
	}
}
