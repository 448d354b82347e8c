// Raftglass: replaces log entries that this process has already recorded with references. docs/reference/trace-format.md describes the format.

package labrpc

import (
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"
)

const (
	glassMinPackedItems = 16      // shorter lists are written out
	glassMinCopiedBytes = 48      // about the length of a reference
	glassMaxPackedBytes = 4000000 // the checker expands a call to at most 4 MiB
	glassPartsKey       = `"$parts"`
)

// A position in a recorded list, with the items from there to the end.
type glassListTail struct {
	id    string
	skip  int
	items []string
}

// Maps the JSON text of an item to its first position in the latest recorded list that contains it.
type glassLists map[string]glassListTail

func init() {
	glassNewPacker = func() func(string) string { return glassLists{}.packArgs }
}

// Packs the outermost lists in the output of json.Marshal.
func (lists glassLists) packArgs(args string) string {
	if len(args) > glassMaxPackedBytes || !strings.HasPrefix(args, "{") || strings.Contains(args, glassPartsKey) {
		return args
	}
	var packed strings.Builder
	var items []string
	depth, copied, listStart, itemStart := 0, 0, 0, 0 // depth is 0 outside of lists
	for i := 0; i < len(args); i++ {
		switch c := args[i]; {
		case c == '"':
			for i++; args[i] != '"'; i++ {
				if args[i] == '\\' {
					i++
				}
			}
		case depth == 0:
			if c == '[' {
				depth, items, listStart, itemStart = 1, nil, i, i+1
			}
		case c == '[' || c == '{':
			depth++
		case c == ',' && depth == 1:
			items, itemStart = append(items, args[itemStart:i]), i+1
		case c == ']' || c == '}':
			if depth--; depth == 0 && len(items)+1 >= glassMinPackedItems {
				packed.WriteString(args[copied:listStart])
				packed.WriteString(lists.packList(args[listStart:i+1], append(items, args[itemStart:i])))
				copied = i + 1
			}
		}
	}
	return packed.String() + args[copied:]
}

// Packs a list, given as its text and its items, and remembers it unless it is a range of an earlier one.
func (lists glassLists) packList(text string, items []string) string {
	var parts []string
	written := 0
	writeUpTo := func(end int) {
		if written < end {
			parts = append(parts, "["+strings.Join(items[written:end], ",")+"]")
		}
	}
	for i := 0; i < len(items); {
		tail, take, size := lists[items[i]], 0, 0
		for ; take < len(tail.items) && i+take < len(items) && tail.items[take] == items[i+take]; take++ {
			size += len(items[i+take]) + 1
		}
		if size < glassMinCopiedBytes {
			i++
			continue
		}
		writeUpTo(i)
		parts = append(parts, fmt.Sprintf(`{"of":%q,"skip":%d,"take":%d}`, tail.id, tail.skip, take))
		if take == len(items) {
			return fmt.Sprintf(`{%s:[%s]}`, glassPartsKey, parts[0])
		}
		i += take
		written = i
	}
	writeUpTo(len(items))
	// With a hash as the ID, processes and runs can share a file without coordination.
	hash := fnv.New64a()
	hash.Write([]byte(text))
	id := strconv.FormatUint(hash.Sum64(), 36)
	for i := len(items) - 1; i >= 0; i-- {
		lists[items[i]] = glassListTail{id, i, items[i:]}
	}
	return fmt.Sprintf(`{%s:[%s],"id":%q}`, glassPartsKey, strings.Join(parts, ","), id)
}
