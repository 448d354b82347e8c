// Raftglass: a JSON line for a server that hangs, with the lines that hold it up. Most often, a goroutine sends to applyCh while
// it holds the lock, and an RPC handler waits for the lock.

package labrpc

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"sort"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	glassPatience = 2 * time.Second // a server may hang if a handler runs longer, or if none has run for so long
	glassAgain    = time.Second     // it does if the same goroutines wait in the same lines so much later
	glassLooks    = 5               // a busy machine may need several looks
	// A correct Kill may wait for a lost RPC, which takes up to 7 seconds.
	glassKillPatience = 10 * time.Second
)

var (
	glassHung   sync.Map // Raft -> true while it is looked into, and once it hangs
	glassIdle   sync.Map // Raft -> *time.Timer since its last handler has returned
	glassEpochs sync.Map // glassID -> *int64, how often the tester has stopped, started or cut it off
	glassPlaces sync.Map // "file:line" -> glassCode
	glassKills  sync.Map // *glassServer -> chan struct{} that is closed when its Kill returns
)

// The line in which a goroutine waits, what it does for the Raft, and the line in which it took a lock that it still holds.
type glassWait struct {
	In    string `json:"in"`
	At    string `json:"at"`
	Code  string `json:"code"`
	Since string `json:"since,omitempty"`
	Lock  bool   `json:"lock"` // it waits for one
	rpc   bool
	holds string // what the lock of Since is called
}

// What holds up a Raft.
type glassHang struct {
	waits  map[string]glassWait // goroutines that wait for its lock, and its handlers that wait
	held   map[string]glassWait // goroutines that hold a lock and wait
	moves  bool                 // another one goes on, and may have the lock
	killer string               // ID of the goroutine that calls its Kill, if any
}

func glassEpoch(id glassID) *int64 {
	epoch, _ := glassEpochs.LoadOrStore(id, new(int64))
	return epoch.(*int64)
}

// Called in MakeService. Start and GetState may leave the lock held before any RPC is sent, so that a Raft is watched from its start.
func glassWatchStart(rcvr reflect.Value) {
	if glassFile == nil || rcvr.Kind() != reflect.Ptr || rcvr.Type().Elem().Name() != "Raft" {
		return
	}
	if server := glassServerOf(rcvr); server != nil {
		server.raft.Store(rcvr)
		glassDisks.Store(rcvr.Pointer(), server)
		server.announce(strconv.FormatUint(uint64(rcvr.Pointer()), 16))
		go glassWatchUntilHandled(rcvr, server)
	}
}

// Returns the server of a Raft, or of a service that has the Raft in a field, or nil.
func glassServerOfService(service interface{}) *glassServer {
	server, fields := glassOwner(reflect.ValueOf(service)), reflect.Indirect(reflect.ValueOf(service))
	for i := 0; server == nil && fields.Kind() == reflect.Struct && i < fields.NumField(); i++ {
		if fields.Type().Field(i).Type.String() == "*raft.Raft" {
			server = glassOwner(fields.Field(i))
		}
	}
	return server
}

// Called before the tester calls Kill of a Raft or a service. The server is watched until GlassKilled.
func GlassKill(service interface{}) {
	server := glassServerOfService(service)
	if server == nil || server.raft.Load() == nil {
		return
	}
	returned := make(chan struct{})
	glassKills.Store(server, returned)
	go glassWatchKill(server, glassGoroutineID(), returned)
}

// Returns the number of the current goroutine in stack traces.
func glassGoroutineID() string {
	stack := make([]byte, 64)
	return strings.Fields(string(stack[:runtime.Stack(stack, false)]))[1]
}

// Called when Kill has returned.
func GlassKilled(service interface{}) {
	if returned, ok := glassKills.LoadAndDelete(glassServerOfService(service)); ok {
		close(returned.(chan struct{}))
	}
}

// Writes a line if the goroutine killer stays in one line of Kill: soon if it waits for a lock that it holds, otherwise after
// glassKillPatience.
func glassWatchKill(server *glassServer, killer string, returned chan struct{}) {
	var before glassHang
	began := time.Now()
	for pause := glassPatience; ; pause = glassAgain {
		select {
		case <-returned:
			return
		case <-time.After(pause):
		}
		now := glassHangWithKiller(server.raft.Load().(reflect.Value), killer)
		if wait, waits := now.waits[killer]; waits && wait == before.waits[killer] {
			lock := glassTakes.FindStringSubmatch(wait.Code)
			if lock != nil && lock[1] == wait.holds || time.Since(began) > glassKillPatience {
				server.event("hang", "waits", wait, "held", glassHolders(wait, glassStill(before.held, now.held)))
				return
			}
		}
		before = now
	}
}

// Looks at a server repeatedly until it hangs or is stopped, or until a handler has returned and glassPatient takes over.
func glassWatchUntilHandled(rcvr reflect.Value, server *glassServer) {
	for hung := false; !hung; _, hung = glassHung.Load(rcvr.Pointer()) {
		time.Sleep(glassPatience)
		epoch := atomic.LoadInt64(glassEpoch(server.glassID))
		if _, handled := glassIdle.Load(rcvr.Pointer()); handled || !server.is(glassRunning) || server.isReplaced() {
			return
		}
		glassLook(rcvr, server.glassID, epoch)
	}
}

// Called when a handler begins; what it returns is called when the handler returns.
func glassPatient(rcvr reflect.Value, id glassID) func() {
	epoch := atomic.LoadInt64(glassEpoch(id))
	look := func() { glassLook(rcvr, id, epoch) }
	timer := time.AfterFunc(glassPatience, look)
	return func() {
		timer.Stop()
		if idle, ok := glassIdle.Load(rcvr.Pointer()); ok {
			idle.(*time.Timer).Reset(glassPatience)
		} else {
			glassIdle.Store(rcvr.Pointer(), time.AfterFunc(glassPatience, look))
		}
	}
}

// Writes a line if a server hangs, and the tester has left it alone since.
func glassLook(rcvr reflect.Value, id glassID, epoch int64) {
	if atomic.LoadInt64(glassEpoch(id)) != epoch {
		return // a look stops all goroutines, which a busy machine takes long to start again
	}
	if _, known := glassHung.LoadOrStore(rcvr.Pointer(), true); known {
		return
	}
	before := glassHangOf(rcvr)
	for look := 1; look < glassLooks && len(before.waits) > 0; look++ {
		time.Sleep(glassAgain)
		if atomic.LoadInt64(glassEpoch(id)) != epoch {
			break
		}
		now := glassHangOf(rcvr)
		waits, held := glassStill(before.waits, now.waits), glassStill(before.held, now.held)
		if atomic.LoadInt64(glassEpoch(id)) != epoch {
			break
		}
		if len(waits) > 0 && !before.moves && !now.moves {
			id.event("hang", "waits", waits[0], "held", glassHolders(waits[0], held))
			return
		}
		before = now
	}
	glassHung.Delete(rcvr.Pointer())
}

// How goroutines wait that have waited in the same line before: handlers of RPCs first, then those that wait for no lock.
func glassStill(before, now map[string]glassWait) []glassWait {
	still, known := []glassWait{}, map[glassWait]bool{}
	for goroutine, wait := range now {
		if before[goroutine] == wait && !known[wait] {
			still, known[wait] = append(still, wait), true
		}
	}
	sort.Slice(still, func(i, j int) bool {
		a, b := still[i], still[j]
		if a.rpc != b.rpc {
			return a.rpc
		}
		if a.Lock != b.Lock {
			return b.Lock
		}
		return a.At < b.At
	})
	return still
}

// Those that hold the lock for which a goroutine waits, and the locks for which these wait. Where no lock is called so, all may.
func glassHolders(wait glassWait, held []glassWait) []glassWait {
	chain, known := []glassWait{wait}, map[string]bool{}
	for i := 0; i < len(chain); i++ {
		lock := glassTakes.FindStringSubmatch(chain[i].Code)
		switch {
		case lock == nil && (i == 0 || chain[i].Lock):
			return held
		case lock == nil || known[lock[1]]:
			continue
		}
		known[lock[1]] = true
		before := len(chain)
		for _, holder := range held {
			if holder.holds == lock[1] {
				chain = append(chain, holder)
			}
		}
		if len(chain) == before {
			return held
		}
	}
	return chain[1:]
}

var (
	glassTakes   = regexp.MustCompile(`^(\S+)\.(?i:r?lock)\(`)
	glassHeader  = regexp.MustCompile(`^goroutine (\d+) .*?\[([^,\]]*)`)
	glassMethod  = regexp.MustCompile(`^(\w+)\(0x([0-9a-f]+)[,)]`)
	glassAddress = regexp.MustCompile(`0x([0-9a-f]+)(\??)`) // with "?" it may be an old one
	glassMutex   = regexp.MustCompile(`sync\.\(\*(RW)?Mutex\)\.`)
	glassBlocked = regexp.MustCompile(`^(chan |select|sync\.|semacquire|sleep|IO wait)`)
	glassPlace   = regexp.MustCompile(`^\t(.*\.go):(\d+)`)
)

func glassHangOf(rcvr reflect.Value) glassHang { return glassHangWithKiller(rcvr, "") }

func glassHangWithKiller(rcvr reflect.Value, killer string) glassHang {
	stacks := make([]byte, 1<<20)
	length := runtime.Stack(stacks, true)
	for length == len(stacks) && length < 1<<26 {
		stacks = make([]byte, 2*length)
		length = runtime.Stack(stacks, true)
	}
	hang := glassHang{waits: map[string]glassWait{}, held: map[string]glassWait{}, killer: killer}
	for _, stack := range strings.Split(string(stacks[:length]), "\n\n") {
		hang.add(rcvr, strings.Split(stack, "\n"))
	}
	return hang
}

// Adds a goroutine: a line with its state, then two lines for each function that it is in.
func (hang *glassHang) add(rcvr reflect.Value, stack []string) {
	header := glassHeader.FindStringSubmatch(stack[0])
	if header == nil || header[2] == "sync.Cond.Wait" { // that one has given the lock back
		return
	}
	raft, from := rcvr.Type().Elem(), uint64(rcvr.Pointer())
	isOwn := func(address string) bool {
		a, err := strconv.ParseUint(address, 16, 64)
		return err == nil && from <= a && a < from+uint64(raft.Size())
	}
	pkg := raft.PkgPath() + "."
	var wait glassWait
	kills := false
	own, others, released := false, false, false // others: it is in a method of another Raft
	for i := 1; i+1 < len(stack) && !strings.HasPrefix(stack[i], "created by "); i += 2 {
		for _, address := range glassAddress.FindAllStringSubmatch(stack[i], -1) {
			own = own || address[2] == "" && isOwn(address[1])
		}
		wait.Lock = wait.Lock || wait.At == "" && glassMutex.MatchString(stack[i])
		wait.rpc = wait.rpc || strings.Contains(stack[i], "labrpc.(*Service).dispatch(")
		place := glassPlace.FindStringSubmatch(stack[i+1])
		if place == nil || !strings.HasPrefix(stack[i], pkg) || strings.HasPrefix(stack[i], pkg+"(*config).") {
			continue
		}
		if called := glassMethod.FindStringSubmatch(strings.TrimPrefix(stack[i], pkg+"(*"+raft.Name()+").")); called != nil {
			wait.In, others = called[1], others || !isOwn(called[2])
		}
		file := filepath.Base(place[1]) + ":"
		code := glassCodeAt(place[1], place[2])
		if wait.At == "" {
			wait.At, wait.Code = file+place[2], code.text
		}
		released = released || code.releases // before it called those that wait
		if wait.Since == "" && code.since > 0 && !released {
			wait.Since, wait.holds = file+strconv.Itoa(code.since), code.lock
		}
		if header[1] == hang.killer && strings.HasPrefix(stack[i], pkg+"(*"+raft.Name()+").Kill(") {
			wait.In, kills, others = "Kill", true, false
			break // its callers belong to the tester
		}
	}
	// A function without arguments does not show whose it is.
	if wait.At == "" || others {
		return
	}
	switch state := header[2]; {
	case !glassBlocked.MatchString(state):
		hang.moves = true
		return
	case kills || own && (wait.Lock || wait.rpc):
		hang.waits[header[1]] = wait
	}
	if wait.Since != "" {
		hang.held[header[1]] = wait
	}
}

// A line of the program.
type glassCode struct {
	text     string
	lock     string // one that its function still holds there
	since    int    // the line in which it has taken that, or 0
	releases bool   // it has released one that its caller holds
}

// Hundreds of goroutines wait in the same few lines, and parsing a file for each would starve the servers.
func glassCodeAt(file, number string) glassCode {
	code, known := glassPlaces.Load(file + ":" + number)
	if !known {
		code = glassSource(file, number)
		glassPlaces.Store(file+":"+number, code)
	}
	return code.(glassCode)
}

func glassSource(file, number string) (code glassCode) {
	line, _ := strconv.Atoi(number)
	text, err := os.ReadFile(file)
	if lines := strings.Split(string(text), "\n"); err == nil && line <= len(lines) {
		code.text = strings.TrimSpace(lines[line-1])
	}
	l := &glassLocks{files: token.NewFileSet(), line: line, held: map[string]int{}}
	parsed, err := parser.ParseFile(l.files, file, text, 0)
	if err != nil {
		return code
	}
	var body []ast.Stmt // of the innermost function
	ast.Inspect(parsed, func(n ast.Node) bool {
		if n == nil || l.place(n) != 0 {
			return false
		}
		switch f := n.(type) {
		case *ast.FuncDecl:
			if f.Body != nil {
				body = f.Body.List
			}
		case *ast.FuncLit:
			body = f.Body.List
		}
		return true
	})
	l.follow(body)
	for name, taken := range l.held {
		if taken > code.since {
			code.lock, code.since = name, taken
		}
	}
	code.releases = l.releases
	return code
}

// The locks that a function holds in a line.
type glassLocks struct {
	files    *token.FileSet
	line     int
	held     map[string]int // lock -> the line in which it was taken
	releases bool           // one that it has not taken
}

// Whether the line is in it (0), after it (-1) or before it (1).
func (l *glassLocks) place(n ast.Node) int {
	switch first, last := l.files.Position(n.Pos()).Line, l.files.Position(n.End()).Line; {
	case last < l.line:
		return -1
	case first > l.line:
		return 1
	}
	return 0
}

func (l *glassLocks) follow(list []ast.Stmt) {
	for _, statement := range list {
		place := l.place(statement)
		if place > 0 {
			return
		}
		if done, ok := statement.(*ast.ExprStmt); ok && place < 0 {
			l.call(done.X)
		}
		for _, block := range glassBlocks(statement) {
			if place < 0 && !glassLeaves(block) || place == 0 && l.isIn(block) {
				l.follow(block)
			}
		}
	}
}

func (l *glassLocks) isIn(block []ast.Stmt) bool {
	return len(block) > 0 && l.place(block[0]) <= 0 && l.place(block[len(block)-1]) >= 0
}

// mu.Lock(), and methods of one's own like rf.lock("why").
func (l *glassLocks) call(x ast.Expr) {
	call, ok := x.(*ast.CallExpr)
	if !ok {
		return
	}
	if f, ok := call.Fun.(*ast.SelectorExpr); ok {
		switch strings.ToLower(f.Sel.Name) {
		case "lock", "rlock":
			l.held[types.ExprString(f.X)], l.releases = l.files.Position(x.Pos()).Line, false
		case "unlock", "runlock":
			if _, own := l.held[types.ExprString(f.X)]; !own {
				l.releases = true
			}
			delete(l.held, types.ExprString(f.X))
		}
	}
}

// Whether a block never reaches what comes after it.
func glassLeaves(block []ast.Stmt) bool {
	if len(block) == 0 {
		return false
	}
	switch block[len(block)-1].(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		return true
	}
	return false
}

func glassBlocks(statement ast.Stmt) (blocks [][]ast.Stmt) {
	var cases *ast.BlockStmt
	switch s := statement.(type) {
	case *ast.BlockStmt:
		return [][]ast.Stmt{s.List}
	case *ast.LabeledStmt:
		return [][]ast.Stmt{{s.Stmt}}
	case *ast.ForStmt:
		return [][]ast.Stmt{s.Body.List}
	case *ast.RangeStmt:
		return [][]ast.Stmt{s.Body.List}
	case *ast.IfStmt:
		if s.Else != nil {
			return [][]ast.Stmt{s.Body.List, {s.Else}}
		}
		return [][]ast.Stmt{s.Body.List}
	case *ast.SwitchStmt:
		cases = s.Body
	case *ast.TypeSwitchStmt:
		cases = s.Body
	case *ast.SelectStmt:
		cases = s.Body
	default:
		return nil
	}
	for _, c := range cases.List {
		switch c := c.(type) {
		case *ast.CaseClause:
			blocks = append(blocks, c.Body)
		case *ast.CommClause:
			blocks = append(blocks, c.Body)
		}
	}
	return blocks
}
