// Tests of the summary of a saved state.

package labrpc

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"math"
	"testing"
	"time"
)

type savedEntry struct {
	Term    int
	Command interface{}
	Index   uint64
}

type savedCommand struct {
	Key    string
	Shards [2]int
	Groups map[string][]string
	Weight complex128
	Sent   time.Time
	Inner  interface{}
}

type savedInnerCommand struct{ Values []float64 }

type savedState struct {
	Term, Vote int
	Base       *struct{ Index, Term int }
	Log        []*savedEntry
	Role       string
	Voted      bool
}

type savedTree struct{ Left, Right *savedTree }

func encodeState(values ...interface{}) []byte {
	gob.Register(savedCommand{})
	gob.Register(savedInnerCommand{})
	var state bytes.Buffer
	encoder := gob.NewEncoder(&state)
	for _, value := range values {
		if err := encoder.Encode(value); err != nil {
			panic(err)
		}
	}
	return state.Bytes()
}

// Returns a log whose commands define types in the middle of a value, on two levels.
func logWithNestedCommands() []savedEntry {
	command := savedCommand{"k", [2]int{1, 2}, map[string][]string{"g": {"s"}}, 1i, time.Unix(1, 0), savedInnerCommand{[]float64{1.5}}}
	return []savedEntry{{1, command, 7}, {2, nil, 8}, {2, "x", 9}, {300, command, 10}}
}

func TestStateListsItsValuesInOrder(t *testing.T) {
	snapshot := []byte{1, 2, 3}
	for want, state := range map[string][]byte{
		`[]`:                                   nil,
		`[0,-1,{"len":0}]`:                     encodeState(0, -1, []savedEntry{}),
		`[0,0,0,0,{"len":0},0,0]`:              encodeState(savedState{}),
		`[0,0,0,0,5]`:                          encodeState("", []byte{}, "follower", snapshot, 5),
		`[{"len":3,"first":[4],"last":[6]}]`:   encodeState([3]int{4, 5, 6}),
		`[{"len":2,"first":[1],"last":[2]}]`:   encodeState(map[uint64]int{math.MaxUint64: 2, 0: 1}),
		`[-2147483648,18446744073709551615,1]`: encodeState(math.MinInt32, uint64(math.MaxUint64), true),

		`[3,2,{"len":2,"first":[0,0],"last":[3,1]}]`:         encodeState(3, 2, []savedEntry{{}, {3, 100, 1}}),
		`[{"len":4,"first":[1,7],"last":[300,10]},4]`:        encodeState(logWithNestedCommands(), 4),
		`[{"len":3,"first":[1,0],"last":[3,0]}]`:             encodeState(map[int]savedEntry{9: {Term: 3}, -1: {Term: 1}, 0: {Term: 2}}),
		`[0,2,0,0,{"len":1,"first":[0,1],"last":[0,1]},0,1]`: encodeState(savedState{0, 2, nil, []*savedEntry{{0, 5, 1}}, "leader", true}),
	} {
		if got := glassState(state, snapshot); got != want {
			t.Errorf("\n got %s\nwant %s", got, want)
		}
	}
}

func TestStateThatCouldHideAValueIsNull(t *testing.T) {
	for name, state := range map[string][]byte{
		"JSON":               []byte(`{"Term":3,"Vote":1}`),
		"fixed width":        {3, 0, 0, 0, 1, 0, 0, 0},
		"nested encoding":    encodeState(3, encodeState(1)),
		"vote as a string":   encodeState(3, "s1"),
		"float":              encodeState(3.0),
		"marshaler":          encodeState(time.Unix(1, 0)),
		"list of interfaces": encodeState([]interface{}{3, 1}),
		"named values":       encodeState(map[string]int{"term": 3}),
		"nested log":         encodeState([]savedState{{Log: []*savedEntry{{}}}}),
		"single entries":     encodeState(3, 1, savedEntry{}),
		"recursive type":     encodeState(savedTree{}),
		"too many values":    bytes.Repeat(encodeState(1), glassMaxValues+1),
		"trailing byte":      append(encodeState(1), 0),
		"wrong length":       append([]byte{4, 4, 0, 2}, encodeState(1)...),
	} {
		if got := glassState(state, nil); got != "null" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestDamagedStateGivesValidJSON(t *testing.T) {
	state := encodeState(logWithNestedCommands())
	for i, original := range state {
		if got := glassState(state[:i], nil); i > 0 && got != "null" {
			t.Errorf("first %d bytes: %s", i, got)
		}
		for _, state[i] = range []byte{0, 1, 0x7f, 0x80, 0xf8, 0xff, original + 1, original} {
			if got := glassState(state, nil); !json.Valid([]byte(got)) {
				t.Errorf("byte %d set to %d: %s", i, state[i], got)
			}
		}
	}
}

// Compares the summary with the encoding. Both run under the Raft's lock.
func BenchmarkState(b *testing.B) {
	log := make([]savedEntry, 1000)
	for i := range log {
		log[i] = savedEntry{i / 10, i * 7919, uint64(i)}
	}
	state := encodeState(100, 1, log)
	b.Run("encode", func(b *testing.B) {
		for i := 0; i < b.N; i++ {
			encodeState(100, 1, log)
		}
	})
	b.Run("summarize", func(b *testing.B) {
		for i := 0; i < b.N; i++ {
			glassState(state, nil)
		}
	})
}
