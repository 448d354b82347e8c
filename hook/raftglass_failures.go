// Raftglass: a JSON line for each failure message and panic. A panic ends its process, so the output passes through a watcher: a
// second process of the same program, which copies it unchanged and parses it. To run the tests in a debugger, delete this file.

//go:build !windows
// +build !windows

package labrpc

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	glassServerWatcher = "raftglass-watcher" // os.Args[0] of the watcher of a server process

	// A note to a watcher is written into the output, between glassNoteStart and a zero byte. The watcher removes it.
	glassNoteStart  = "\x00raftglass:"
	glassNoteParsed = "parsed" // the watcher of a server has already parsed the next line

	glassDrainTimeout = 250 * time.Millisecond
	glassMaxLineBytes = 4096 // the rest of a line is not parsed
	glassMaxHeld      = 8    // messages that wait for the result of their test
	glassMaxGapLines  = 100  // between a message and its location
)

func init() {
	switch {
	case glassFile == nil:
	case os.Args[0] == glassServerWatcher:
		signal.Ignore(syscall.SIGINT, syscall.SIGQUIT, syscall.SIGPIPE) // it ends with its server
		glassRelay(os.Stdin, os.Stderr, io.Discard, true)
		syscall.Exit(0) // with the race detector, os.Exit sleeps for a second
	case glassIsWatched():
		glassConnectToWatcher()
	case glassIsTester():
		fmt.Fprintln(os.Stderr, "raftglass: panics and most failure messages will not be recorded:", glassWatchTester())
	case os.Getenv(glassWatcherVariable) != "":
		glassStartServerWatcher()
	}
}

// Runs the tests in a child process, copies its output, and exits as it does. The watcher is the parent so that go test prints its
// summary after all output. Returns only if the child cannot be started.
func glassWatchTester() error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	outputs := []*os.File{os.Stdout, os.Stderr}
	stdout, _ := os.Stdout.Stat()
	if stderr, _ := os.Stderr.Stat(); os.SameFile(stdout, stderr) {
		outputs = outputs[:1] // one pipe for both preserves their order
	}
	readers, writers := make([]*os.File, len(outputs)), make([]*os.File, len(outputs))
	for i := range outputs {
		if readers[i], writers[i], err = os.Pipe(); err != nil {
			return err
		}
	}
	ackReader, acks, err := os.Pipe()
	if err != nil {
		return err
	}
	tester := exec.Cmd{Path: program, Args: os.Args, Stdin: os.Stdin, Stdout: writers[0], Stderr: writers[len(writers)-1]}
	tester.Env = append(os.Environ(), glassWatcherVariable+"="+strconv.Itoa(os.Getpid()))
	tester.ExtraFiles = []*os.File{ackReader}
	if err := tester.Start(); err != nil {
		return err
	}
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM)
	go func() {
		for received := range signals {
			tester.Process.Signal(received)
		}
	}()
	var relays sync.WaitGroup
	for i := range outputs {
		writers[i].Close()
		relays.Add(1)
		go func(i int) {
			defer relays.Done()
			glassRelay(glassDrainingPipe{readers[i]}, outputs[i], acks, false)
		}(i)
	}
	tester.Wait()
	for _, reader := range readers {
		reader.SetReadDeadline(time.Now().Add(glassDrainTimeout))
	}
	relays.Wait()
	status := tester.ProcessState.Sys().(syscall.WaitStatus)
	if status.Signaled() {
		signal.Reset()
		syscall.Kill(os.Getpid(), status.Signal())
		time.Sleep(time.Second) // the Go runtime ignores some signals
	}
	syscall.Exit(status.ExitStatus())
	return nil
}

// A pipe that ends at its read deadline, after the bytes that are already in it. Server processes may outlive their tester and keep
// the pipe open.
type glassDrainingPipe struct{ *os.File }

func (p glassDrainingPipe) Read(buffer []byte) (int, error) {
	length, err := p.File.Read(buffer)
	if os.IsTimeout(err) {
		p.SetReadDeadline(time.Now().Add(glassDrainTimeout))
		length, _ = p.File.Read(buffer)
	}
	return length, err
}

// Lets the tester send notes to its watcher, and ends the tester if the watcher is killed.
func glassConnectToWatcher() {
	const ackDescriptor = 3
	syscall.CloseOnExec(ackDescriptor)
	syscall.SetNonblock(ackDescriptor, true) // so that reading occupies no thread
	acks := make(chan struct{}, 1)
	go func() {
		for pipe, ack := os.NewFile(ackDescriptor, "acks"), []byte{0}; ; {
			if _, err := pipe.Read(ack); err != nil {
				syscall.Exit(1)
			}
			acks <- struct{}{}
		}
	}()
	glassNotify = func(note string) {
		if note != glassNoteSync {
			glassWriteNote(syscall.Stderr, note)
			return
		}
		glassWriteNote(syscall.Stdout, note)
		<-acks
	}
}

// Passes the output of a server process's Go runtime through a watcher of its own, so that the panics of several servers do not
// interleave. The program's own output bypasses that watcher, which preserves its order among the processes.
func glassStartServerWatcher() {
	program, err := os.Executable()
	if err != nil {
		return
	}
	reader, writer, err := os.Pipe()
	if err != nil {
		return
	}
	defer reader.Close()
	defer writer.Close()
	watcher := exec.Cmd{Path: program, Args: []string{glassServerWatcher}, Stdin: reader, Stdout: os.Stdout, Stderr: os.Stderr}
	if watcher.Start() != nil {
		return
	}
	stderr, err := syscall.Dup(syscall.Stderr)
	if err != nil {
		return
	}
	glassRuntimeStderr, os.Stderr = os.Stderr, os.NewFile(uintptr(stderr), os.Stderr.Name())
	log.SetOutput(os.Stderr)
	// Dup returns the lowest free descriptor. Dup2 does not exist on all processors.
	syscall.Close(syscall.Stderr)
	syscall.Dup(int(writer.Fd()))
	glassNotify = func(note string) { glassWriteNote(syscall.Stderr, note) }
}

// Keeps the original os.Stderr alive. Its finalizer would close the file descriptor.
var glassRuntimeStderr *os.File

func glassWriteNote(fd int, note string) { syscall.Write(fd, []byte(glassNoteStart+note+"\x00")) }

// Copies and parses the output of a tester or a server process until it ends.
func glassRelay(pipe io.Reader, output, acks io.Writer, isServer bool) {
	parser := glassParser{rafts: map[string]glassID{}}
	if isServer {
		marked := &glassLineMarker{output: output}
		defer marked.flush()
		output = marked
	}
	// The buffer is larger than a pipe, and a note is written atomically, so that no read ends within a note.
	buffer := make([]byte, 1<<20)
	for {
		length, err := pipe.Read(buffer)
		for i, text := range bytes.Split(buffer[:length], []byte(glassNoteStart)) {
			if end := bytes.IndexByte(text, 0); i > 0 && end >= 0 {
				note := string(text[:end])
				if parser.note(note); note == glassNoteSync {
					acks.Write([]byte{0})
				}
				text = text[end+1:]
			}
			output.Write(text)
			parser.write(text)
		}
		if len(parser.partial) == 0 || err != nil {
			parser.endMessage() // package testing prints a message with one write
		}
		if err != nil {
			parser.endPanic()
			return
		}
	}
}

// Writes whole lines, each after glassNoteParsed.
type glassLineMarker struct {
	output io.Writer
	line   []byte
}

func (m *glassLineMarker) Write(text []byte) (int, error) {
	for _, part := range bytes.SplitAfter(text, []byte("\n")) {
		if m.line = append(m.line, part...); bytes.HasSuffix(part, []byte("\n")) {
			m.flush()
		}
	}
	return len(text), nil
}

func (m *glassLineMarker) flush() {
	if len(m.line) > 0 {
		m.output.Write(append([]byte(glassNoteStart+glassNoteParsed+"\x00"), m.line...))
		m.line = nil
	}
}

// A failure message or a panic.
type glassFailure struct {
	time          int64
	message, file string
	line          int
	server        *glassID
	gap           int // lines since the message
}

// Finds failure messages and panics in the output of one process.
type glassParser struct {
	rafts    map[string]glassID // key of glassID.announce -> its server
	partial  []byte             // the current line
	isParsed bool               // the current line is to be skipped

	message  *glassFailure  // of package testing, while further lines may follow
	held     []glassFailure // messages that are failures only if their test fails
	isFailed bool           // the lines follow "--- FAIL"
	fatal    *glassFailure  // of the tester's own Fatalf since 2025, until its location follows

	panic    *glassFailure
	inStack  bool // the lines are the stack of the goroutine that panics
	isPlaced bool // the location of the panic is in the student's code
}

var (
	glassTestMessage = regexp.MustCompile(`^(?:    |\t)(\S+\.go):(\d+): (.*)`)
	glassFatalPlace  = regexp.MustCompile(`^ {8}(\S.*test\.go):(\d+)$`)
	glassFailingCall = regexp.MustCompile(`\bt\.(Fatal|Error)f?\(`)
	glassLoggingCall = regexp.MustCompile(`\.(Log|Skip)f?\(`)
	glassPanicStart  = regexp.MustCompile(`^(?:panic: |(fatal error: ))(.*?)(?: \[recovered.*\])?$`)
	glassReceiver    = regexp.MustCompile(`\(\*Raft\)\.\w+\(0x([0-9a-f]+)[,)]`)
	glassTesterFile  = regexp.MustCompile(`/(labrpc|labgob|tester1?)/|/(config|persister|proxy|test|\w+_test|raft1/server|rsm/server)\.go$`)
)

func (p *glassParser) note(note string) {
	var address string
	var id glassID
	switch _, err := fmt.Sscanf(note, "raft %s %d %d", &address, &id.group, &id.at); {
	case err == nil:
		p.rafts[address] = id
	case note == glassNoteParsed:
		p.isParsed = true
	case note == glassNoteSync:
		p.endMessage()
		p.rafts = map[string]glassID{} // they are not servers of the next test
	}
}

func (p *glassParser) write(text []byte) {
	for _, part := range bytes.SplitAfter(text, []byte("\n")) {
		if p.partial = append(p.partial, part...); len(p.partial) > glassMaxLineBytes {
			p.partial = p.partial[:glassMaxLineBytes]
		}
		if bytes.HasSuffix(part, []byte("\n")) {
			if line := strings.Trim(string(p.partial), "\x0e\x0f\x16\r\n"); !p.isParsed { // go test -json adds control characters
				p.parseMessage(line)
				p.parsePanic(line)
			}
			p.partial, p.isParsed = p.partial[:0], false
		}
	}
}

// Parses the messages of package testing, which precede "--- FAIL" with -v and follow it otherwise, and those of the tester.
func (p *glassParser) parseMessage(line string) {
	if p.message != nil && strings.HasPrefix(line, "        ") {
		p.message.message = glassShorten(p.message.message + "\n" + line[8:])
		return
	}
	p.endMessage()
	if found := glassTestMessage.FindStringSubmatch(line); found != nil {
		p.message = &glassFailure{time: micros(), message: found[3]}
		p.message.locate(found)
		return
	}
	p.isFailed = strings.HasPrefix(line, "--- FAIL: ")
	switch {
	case p.isFailed:
		for _, failure := range p.held {
			failure.write("fail")
		}
		p.held = nil
	case strings.HasPrefix(line, "=== RUN "):
		p.held = nil
	case strings.HasPrefix(line, "Fatal: "):
		p.fatal = &glassFailure{time: micros(), message: strings.TrimPrefix(line, "Fatal: ")}
	case p.fatal != nil:
		if found := glassFatalPlace.FindStringSubmatch(line); found != nil {
			p.fatal.locate(found)
			p.fatal.write("fail")
			p.fatal = nil
		} else if p.fatal.gap++; p.fatal.gap > glassMaxGapLines {
			p.fatal = nil
		}
	}
}

// Writes, holds or drops the current message. Only its source line distinguishes t.Fatal from t.Log.
func (p *glassParser) endMessage() {
	if p.message == nil {
		return
	}
	switch code := p.message.code(); {
	case glassLoggingCall.MatchString(code):
	case p.isFailed || glassFailingCall.MatchString(code):
		p.message.write("fail")
	case len(p.held) < glassMaxHeld:
		p.held = append(p.held, *p.message)
	}
	p.message = nil
}

// Parses a panic or a fatal error, and the stack of the first goroutine after it.
func (p *glassParser) parsePanic(line string) {
	if found := glassPanicStart.FindStringSubmatch(line); found != nil {
		p.endPanic()
		p.panic = &glassFailure{time: micros(), message: found[1] + found[2]}
		return
	}
	switch {
	case p.panic == nil:
	case !p.inStack:
		if header := glassHeader.FindStringSubmatch(line); header != nil {
			p.inStack = true
			p.identify("g" + header[1])
		} else if p.panic.gap++; p.panic.gap > glassMaxGapLines {
			p.endPanic()
		}
	case line == "" || strings.HasPrefix(line, "created by "):
		p.endPanic()
	default:
		p.parseFrame(line)
	}
}

// Parses one of the two lines of a stack frame. The innermost frame in the student's code is preferred to those in the tester.
func (p *glassParser) parseFrame(line string) {
	if found := glassReceiver.FindStringSubmatch(line); found != nil {
		p.identify(found[1])
	}
	found := glassPlace.FindStringSubmatch(line)
	if found == nil || p.isPlaced || glassIsLibrary(found[1]) {
		return
	}
	if p.isPlaced = !glassTesterFile.MatchString(found[1]); p.isPlaced || p.panic.file == "" {
		p.panic.locate(found)
	}
}

// Assigns the current panic to the server that has a key in rafts, unless it already has a server.
func (p *glassParser) identify(key string) {
	if id, ok := p.rafts[key]; ok && p.panic.server == nil {
		p.panic.server = &id
	}
}

// Writes the current panic if it has a stack. Otherwise the program has only printed a line that looks like one.
func (p *glassParser) endPanic() {
	switch {
	case !p.inStack:
	case strings.HasPrefix(p.panic.message, "test timed out after "):
		p.panic.write("fail")
	default:
		p.identify("process")
		p.panic.write("panic")
	}
	p.panic, p.inStack, p.isPlaced = nil, false, false
}

// Reports whether a source file belongs to the standard library or to a downloaded module, or was generated.
func glassIsLibrary(file string) bool {
	function := reflect.ValueOf(bytes.NewReader).Pointer()
	standard, _ := runtime.FuncForPC(function).FileLine(function)
	root := filepath.Dir(filepath.Dir(standard)) + "/"
	return !filepath.IsAbs(file) || strings.HasPrefix(file, root) || strings.Contains(file, "/pkg/mod/")
}

// Sets the location from the first two groups of a match: a file and a line number.
func (f *glassFailure) locate(found []string) {
	f.file = found[1]
	f.line, _ = strconv.Atoi(found[2])
}

// Returns the source line of the failure, or nothing if it cannot be read.
func (f *glassFailure) code() string {
	text, _ := os.ReadFile(f.file)
	if lines := strings.Split(string(text), "\n"); 1 <= f.line && f.line <= len(lines) {
		return glassShorten(lines[f.line-1])
	}
	return ""
}

func (f *glassFailure) write(event string) {
	fields, group := `,"message":`+glassJSON(glassShorten(f.message)), int64(0)
	if f.file != "" {
		fields += `,"where":` + glassJSON(fmt.Sprintf("%s:%d", filepath.Base(f.file), f.line))
	}
	if code := f.code(); event == "panic" && code != "" {
		fields += `,"code":` + glassJSON(code)
	}
	if f.server != nil {
		fields, group = fields+fmt.Sprintf(`,"at":%d`, f.server.at), f.server.group
	}
	glassLine(f.time, group, `"event":%q%s`, event, fields)
}
