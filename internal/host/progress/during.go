package progress

// Display shows the progress of commands.
type Display interface {
	// Progress returns a Progress that starts now.
	Progress() *Progress
}

// During shows the progress of a function, and returns its result and the seconds that it took.
func During[T any](d Display, do func(*Progress) (T, error)) (T, float64, error) {
	p := d.Progress()
	result, err := do(p)
	_, seconds := p.Finish()
	return result, seconds, err
}
