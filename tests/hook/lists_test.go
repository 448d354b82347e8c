// Tests of packed lists.

package labrpc

import (
	"encoding/json"
	"math/rand"
	"reflect"
	"strings"
	"testing"
)

type entry struct {
	Term    int
	Command interface{}
}

func numberedEntries(count int) (log []entry) {
	for i := 0; i < count; i++ {
		log = append(log, entry{1, i})
	}
	return log
}

func parse(text string) (value interface{}) {
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		panic(err)
	}
	return value
}

// Expands packed lists as docs/reference/trace-format.md describes.
func expand(value interface{}, lists map[interface{}][]interface{}) interface{} {
	object, _ := value.(map[string]interface{})
	parts, isPacked := object["$parts"].([]interface{})
	if !isPacked {
		for name := range object {
			object[name] = expand(object[name], lists)
		}
		return value
	}
	var list []interface{}
	for _, part := range parts {
		if from, ok := part.(map[string]interface{}); ok {
			part = lists[from["of"]][int(from["skip"].(float64)):][:int(from["take"].(float64))]
		}
		list = append(list, part.([]interface{})...)
	}
	lists[object["id"]] = list
	return list
}

func TestPackingIsLosslessAndSmall(t *testing.T) {
	random, log := rand.New(rand.NewSource(1)), numberedEntries(300)
	pack, lists := glassNewPacker(), map[interface{}][]interface{}{}
	commands := []interface{}{nil, `"],[{\`, []int{1, 2}, entry{2, "é"}}
	plainBytes, packedBytes := 0, 0
	for call := 0; call < 200; call++ {
		log = append(log, entry{call / 20, commands[call%len(commands)]})
		log[random.Intn(len(log))].Term++
		sent := log[random.Intn(len(log)):]
		args := glassJSON(traceLine{"A": `["`, "Empty": []int{}, "Log": traceLine{"Values": sent, "Terms": make([]int, len(sent))}})
		packed := pack(args)
		if !reflect.DeepEqual(expand(parse(packed), lists), parse(args)) {
			t.Fatal(args, packed)
		}
		plainBytes, packedBytes = plainBytes+len(args), packedBytes+len(packed)
	}
	if packedBytes > plainBytes/10 {
		t.Error(plainBytes, packedBytes)
	}
}

func TestArgumentsThatStayPlain(t *testing.T) {
	for _, args := range []interface{}{
		nil,
		numberedEntries(20),
		traceLine{"Entries": numberedEntries(glassMinPackedItems - 1)},
		traceLine{"Entries": numberedEntries(20), "$parts": 1},
		traceLine{"Entries": numberedEntries(20), "Data": make([]byte, glassMaxPackedBytes)},
	} {
		if text := glassJSON(args); glassNewPacker()(text) != text {
			t.Errorf("%.80s", text)
		}
	}
}

func TestNoTestRefersToAnEarlierOne(t *testing.T) {
	args := reflect.ValueOf(traceLine{"Entries": numberedEntries(20)})
	for test := 0; test < 2; test++ {
		lines := beginTest(t)
		rf, _ := startServer(0, 0)
		for call := 1; call <= 2; call++ {
			glassHandle(reflect.ValueOf(rf), reqMsg{svcMeth: "Raft.AppendEntries"}, args, reflect.ValueOf(0))()
			line := lines()[call]
			if line["args"] != nil || strings.Contains(glassJSON(line["packed"]), `"of"`) != (call == 2) {
				t.Error(line)
			}
		}
	}
}
