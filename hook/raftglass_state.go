// Raftglass: summarizes the bytes that a Raft saves. Their Go types are unknown, so this file reads the wire format that the
// documentation of encoding/gob describes.

package labrpc

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"
)

const (
	glassMaxValues = 32   // in a state, and in one element of a list
	glassMaxFields = 1024 // limits the expansion of omitted fields, which consume no input
	glassMaxDepth  = 64
)

// Kinds of values: gob's predefined type IDs, then the fields of its type definition in order.
const (
	glassGobBool = iota + 1
	glassGobInt
	glassGobUint
	glassGobFloat
	glassGobBytes
	glassGobString
	glassGobComplex
	glassGobInterface
	glassGobArray
	glassGobSlice
	glassGobStruct
	glassGobMap // higher kinds encode themselves as bytes
)

// A string that holds no number, such as a role. A single letter could name a server.
var glassWord = regexp.MustCompile(`^[A-Za-z]{2,16}$`)

func init() { glassDescribeState = glassState }

// Returns the encoded values as JSON, such as [3,-1,{"len":5,"first":[0],"last":[3]}], or null if a part is unreadable or could
// hide a term, a vote or a log.
func glassState(state, snapshot []byte) (summary string) {
	defer func() {
		if recover() != nil {
			summary = "null"
		}
	}()
	g := glassGob{data: state, snapshot: snapshot, types: map[int64]glassGobType{}}
	var out glassValues
	for g.at < len(state) {
		g.beginMessage()
		g.message(g.typeID(), &out)
	}
	return out.json()
}

// Makes glassState return null unless ok. Reading past the end of the input has the same effect.
func glassRequire(ok bool) {
	if !ok {
		panic("unreadable state")
	}
}

// The flattened values of a state or of one element of a list.
type glassValues struct {
	values    []string
	inElement bool // only integers are recorded
	omitted   int
}

func (v *glassValues) add(value string) {
	glassRequire(len(v.values) < glassMaxValues)
	v.values = append(v.values, value)
}

// Records a value that is neither an integer nor a list.
func (v *glassValues) addOpaque(hidesNothing bool) {
	if v != nil && !v.inElement {
		glassRequire(hidesNothing)
		v.add("0")
	}
}

func (v *glassValues) json() string { return "[" + strings.Join(v.values, ",") + "]" }

type glassGobType struct {
	kind  int64
	parts []int64 // type IDs of the fields, of the element, or of the key and the element
}

// A position in a gob stream.
type glassGob struct {
	data, snapshot []byte
	types          map[int64]glassGobType
	at, messageEnd int
	depth          int
}

func (g *glassGob) uint() (n uint64) {
	first := g.data[g.at]
	g.at++
	if first < 0x80 {
		return uint64(first)
	}
	glassRequire(-first <= 8)
	for end := g.at + int(-first); g.at < end; g.at++ {
		n = n<<8 | uint64(g.data[g.at])
	}
	return n
}

func (g *glassGob) int() int64 {
	n := g.uint()
	return int64(n>>1) ^ -int64(n&1)
}

// Reads a number of bytes or elements. Every element takes at least one byte.
func (g *glassGob) count() int {
	n := g.uint()
	glassRequire(n <= uint64(len(g.data)-g.at))
	return int(n)
}

func (g *glassGob) bytes() []byte {
	n := g.count()
	g.at += n
	return g.data[g.at-n : g.at]
}

// Calls read with the index of each encoded field of a struct.
func (g *glassGob) fields(read func(int)) {
	for field, delta := -1, g.uint(); delta != 0; delta = g.uint() {
		glassRequire(delta <= glassMaxFields)
		field += int(delta)
		read(field)
	}
}

func (g *glassGob) beginMessage() {
	n := g.count()
	g.messageEnd = g.at + n
}

// Reads a type ID and the definitions before it. Each definition ends a message, even in the middle of a value.
func (g *glassGob) typeID() int64 {
	id := g.int()
	for ; id < 0; id = g.int() {
		g.types[-id] = g.definition()
		glassRequire(g.at == g.messageEnd)
		g.beginMessage()
	}
	return id
}

func (g *glassGob) definition() (t glassGobType) {
	nameAndID := func() (id int64) {
		g.fields(func(field int) {
			if field == 0 {
				g.bytes()
			} else {
				id = g.int()
			}
		})
		return id
	}
	g.fields(func(kind int) {
		t.kind = glassGobArray + int64(kind)
		g.fields(func(field int) {
			switch {
			case field == 0:
				nameAndID()
			case t.kind == glassGobStruct:
				for n := g.count(); n > 0; n-- {
					t.parts = append(t.parts, nameAndID())
				}
			case t.kind == glassGobArray && field == 2: // the length, which each value repeats
				g.int()
			default:
				t.parts = append(t.parts, g.int())
			}
		})
	})
	return t
}

func (g *glassGob) typeOf(id int64) glassGobType {
	t := glassGobType{kind: id}
	if id > glassGobInterface {
		t = g.types[id]
	}
	glassRequire(t.kind > 0)
	return t
}

// Reads the value that fills the rest of a message.
func (g *glassGob) message(id int64, out *glassValues) {
	t := g.typeOf(id)
	glassRequire(t.kind == glassGobStruct || g.uint() == 0)
	g.value(t, out)
	glassRequire(g.at == g.messageEnd)
}

// Reads a value into out, or skips it if out is nil.
func (g *glassGob) value(t glassGobType, out *glassValues) {
	g.depth++
	glassRequire(g.depth <= glassMaxDepth)
	switch t.kind {
	case glassGobBool, glassGobUint:
		if n := g.uint(); out != nil {
			out.add(strconv.FormatUint(n, 10))
		}
	case glassGobInt:
		if n := g.int(); out != nil {
			out.add(strconv.FormatInt(n, 10))
		}
	case glassGobComplex:
		g.uint()
		fallthrough
	case glassGobFloat:
		g.uint()
		out.addOpaque(false)
	case glassGobBytes, glassGobString:
		if b := g.bytes(); out != nil {
			out.addOpaque(len(b) == 0 || bytes.Equal(b, g.snapshot) || t.kind == glassGobString && glassWord.Match(b))
		}
	case glassGobInterface:
		out.addOpaque(false)
		if name := g.bytes(); len(name) > 0 {
			// The byte count cannot be used to skip the value: a type definition in a nested interface splits it.
			id := g.typeID()
			outerEnd := g.messageEnd
			g.beginMessage()
			g.message(id, nil)
			g.messageEnd = outerEnd
		}
	case glassGobStruct:
		next := 0
		g.fields(func(field int) {
			g.zeros(t.parts[next:field], out)
			g.value(g.typeOf(t.parts[field]), out)
			next = field + 1
		})
		g.zeros(t.parts[next:], out)
	case glassGobArray, glassGobSlice, glassGobMap:
		g.list(t, out)
	default:
		g.bytes()
		out.addOpaque(false)
	}
	g.depth--
}

// Records omitted fields. Their zero value would be encoded as zero bytes, two at most.
func (g *glassGob) zeros(ids []int64, out *glassValues) {
	for i := 0; out != nil && i < len(ids); i++ {
		out.omitted++
		glassRequire(out.omitted <= glassMaxFields)
		zero := glassGob{data: []byte{0, 0}, types: g.types, depth: g.depth}
		zero.value(g.typeOf(ids[i]), out)
	}
}

// Reads an array, a slice or a map.
func (g *glassGob) list(t glassGobType, out *glassValues) {
	n, element := g.count(), g.typeOf(t.parts[len(t.parts)-1])
	var first, last glassGob
	var lowest, highest int64
	for i := 0; i < n; i++ {
		key := int64(i)
		switch {
		case t.kind != glassGobMap:
		case t.parts[0] == glassGobInt:
			key = g.int()
		case t.parts[0] == glassGobUint:
			key = int64(g.uint() ^ 1<<63) // preserves the order
		default:
			glassRequire(out == nil)
			g.value(g.typeOf(t.parts[0]), nil)
		}
		if i == 0 || key < lowest {
			lowest, first = key, *g
		}
		if i == 0 || key > highest {
			highest, last = key, *g
		}
		g.value(element, nil)
	}
	switch {
	case out == nil:
	case out.inElement:
		glassRequire(n == 0) // a nested list could be the log
	case n == 0:
		out.add(`{"len":0}`)
	default:
		glassRequire(element.kind <= glassGobUint || element.kind == glassGobStruct)
		out.add(`{"len":` + strconv.Itoa(n) + `,"first":` + first.integers(element) + `,"last":` + last.integers(element) + "}")
	}
}

// Reads an element of a list, and returns its integers as JSON.
func (g *glassGob) integers(t glassGobType) string {
	out := glassValues{inElement: true}
	g.value(t, &out)
	return out.json()
}
