package reference

// Machine is the state machine of a track. C is the type of its configuration, S the type of its
// state, and R the type of its rules. R is a struct of small functions, and a mistake replaces one
// of them.
//
// All functions are pure except Restart, Step and SetRow, which modify the state.
type Machine[C, S, R any] struct {
	// Read converts a valid trace header to the track's own configuration type.
	Read func(config *Config) C
	// Right returns the correct rules.
	Right func() R
	// Begin returns the state before the first command.
	Begin func(c *C, rules *R) S
	// Restart is like Begin but reuses the memory of s. It may be nil.
	Restart func(c *C, s *S, rules *R)
	// Step executes a command and appends the lines that it prints to reply, including
	// those for deadlines that expire.
	Step func(c *C, s *S, rules *R, command *Command, reply *Reply)
	// Clone returns a deep copy of s.
	Clone func(s *S) S

	// Fields describes the numbers in a row, which is a state flattened into a []int64 so that the
	// searches for test traces can store and compare it. A row may omit unused fields at its end.
	Fields func(c *C) []Field
	// Row flattens the state into numbers, as Fields describes, and appends them to row. It returns false if the state
	// needs more numbers than Fields describes, for example because too many requests are waiting. The searches for
	// test traces skip such states.
	Row func(c *C, s *S, row []int64) ([]int64, bool)
	// SetRow is the inverse of Row: it overwrites s with the state that row describes. s must come from Begin.
	SetRow func(c *C, s *S, row []int64)

	// View returns the state for display.
	View func(c *C, s *S) View
	// Notes returns the reasoning for a command under the correct rules, one note per
	// rule that decided something. s is the state before the command; it is not modified.
	Notes func(c *C, s *S, command *Command) []Note
	// Unchanged becomes [Model.Unchanged].
	Unchanged []Unchanged
	// Invariants checks the invariants. It returns an error if the step from before to after violates one.
	Invariants func(c *C, before, after *S, command *Command) error
}

// Simulator simulates a program with one set of rules. It is not safe for concurrent use.
type Simulator interface {
	// Begin starts a new trace. The config must stay valid until the next Begin.
	Begin(config *Config)
	// Step executes a command and replaces the contents of reply with its output.
	Step(command *Command, reply *Reply)
	// View returns the state for display.
	View() View
	// Explain returns a correct program's reasoning for the next command.
	Explain(command *Command) []string
	// Clone returns an independent simulator in the same state.
	Clone() Simulator
	// Row flattens the state into numbers and appends them to row, so that the caller can store or compare the state.
	// It returns false if the state is too large for that; see Machine.Row.
	Row(row []int64) ([]int64, bool)
	// SetRow restores a state from the numbers that Row produced.
	SetRow(row []int64)
}

// NewSimulator returns a simulator that follows these rules.
func NewSimulator[C, S, R any](machine *Machine[C, S, R], rules R) Simulator {
	return &simulator[C, S, R]{machine: machine, rules: rules}
}

type simulator[C, S, R any] struct {
	machine *Machine[C, S, R]
	rules   R
	config  C
	state   S
}

func (p *simulator[C, S, R]) Begin(config *Config) {
	p.config = p.machine.Read(config)
	if p.machine.Restart != nil {
		p.machine.Restart(&p.config, &p.state, &p.rules)
		return
	}
	p.state = p.machine.Begin(&p.config, &p.rules)
}

func (p *simulator[C, S, R]) Step(command *Command, reply *Reply) {
	reply.Reset()
	p.machine.Step(&p.config, &p.state, &p.rules, command, reply)
}

func (p *simulator[C, S, R]) View() View { return p.machine.View(&p.config, &p.state) }

func (p *simulator[C, S, R]) Explain(command *Command) []string {
	return LinesOf(p.notes(command))
}

func (p *simulator[C, S, R]) Clone() Simulator {
	other := *p
	other.state = p.machine.Clone(&p.state)
	return &other
}

func (p *simulator[C, S, R]) Row(row []int64) ([]int64, bool) {
	return p.machine.Row(&p.config, &p.state, row)
}

func (p *simulator[C, S, R]) SetRow(row []int64) { p.machine.SetRow(&p.config, &p.state, row) }
