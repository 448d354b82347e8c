package labrpc

import "testing"

func TestFieldsThatGobSkips(t *testing.T) {
	type Op struct {
		Key    string
		Done   chan int
		Notify func()
		hidden int
	}
	type Header struct{ Term int }
	type Entry struct {
		Header
		Command interface{} `json:"command"`
	}
	ops := map[string]*Op{"b": nil, "a": {Key: "y"}}
	args := &struct{ Entries []Entry }{[]Entry{{Header{1}, Op{"x", make(chan int), func() {}, 5}}, {Header{2}, nil}, {Header{2}, ops}}}
	want := `{"Entries":[{"Term":1,"command":{"Key":"x"}},{"Term":2,"command":null},{"Term":2,"command":{"a":{"Key":"y"},"b":null}}]}`
	if got := glassJSON(args); got != want {
		t.Error(got)
	}
}

func TestServiceIsRecognizedByItsPackage(t *testing.T) {
	for function, want := range map[string]bool{
		"6.5840/kvraft1/rsm.makeTest":              true,
		"_/home/src/shardkv.(*config).StartServer": true,
		"6.5840/raft1.TestBasicAgree3B":            false,
		"_/home/sharding/src/raft.make_config":     false,
	} {
		if glassServiceName.MatchString(function) != want {
			t.Error(function)
		}
	}
}
