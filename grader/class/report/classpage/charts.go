package classpage

import (
	"fmt"
	"slices"
	"strconv"
)

// This file lays out the two SVG charts on the page of a class: the histogram of the scores, and a stacked bar
// for each stage.

// binView is a bar of the histogram.
type binView struct {
	Label                string
	Count                int
	X, Y, Height, Middle int
}

// distributionView is the stacked bar of a stage, with a segment for each score level; see levelNames.
type distributionView struct {
	ID, Title string
	Parts     []barSegment
}

type barSegment struct {
	Level, Name string // the CSS class of the score level, and its name
	Count       int
	X, Width    int // the left edge and width of the segment; the whole bar is barWidth wide
}

// Dimensions of the histogram, in viewBox units.
const (
	binWidth     = 60
	binHeight    = 140
	binMargin    = 4
	minBarHeight = 2 // keeps the bar of a bin with few submissions visible
)

func binViews(bins [numBins]int) []binView {
	highest := max(1, slices.Max(bins[:]))
	views := make([]binView, len(bins))
	for i, count := range bins {
		height := count * binHeight / highest
		if count > 0 {
			height = max(height, minBarHeight)
		}
		label := fmt.Sprintf("%d–%d", i*binPercent, (i+1)*binPercent-1)
		if i == len(bins)-1 {
			label = "100"
		}
		views[i] = binView{Label: label, Count: count, X: i*binWidth + binMargin, Y: binHeight - height, Height: height, Middle: i*binWidth + binWidth/2}
	}
	return views
}

// barWidth is the width of the bar of a stage, in viewBox units.
const barWidth = 1000

var levelNames = [numLevels]string{"none", "under half", "half or more", "all"}

func distributionViews(all []stageDistribution, students int) []distributionView {
	views := make([]distributionView, len(all))
	for i, stage := range all {
		views[i] = distributionView{ID: stage.ID, Title: stage.Title}
		before := 0
		for level := numLevels - 1; level >= 0; level-- {
			count := stage.Counts[level]
			x := before * barWidth / students
			before += count
			views[i].Parts = append(views[i].Parts, barSegment{
				// Level becomes one of the CSS classes h0 to h3, to which style.css gives colors.
				Level: "h" + strconv.Itoa(level), Name: levelNames[level], Count: count, X: x, Width: before*barWidth/students - x,
			})
		}
	}
	return views
}
