// Raftglass: a JSON line for each command and snapshot that a service of lab 4 or 5 receives from its Raft. The service calls these
// functions after it has received a message, so that applyCh blocks exactly as it does without them.

package labrpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"sync"
)

var glassAccepted sync.Map // *glassServer -> index of the last snapshot that CondInstallSnapshot has accepted

// Records a command or a snapshot from applyCh.
func GlassReceive(applyCh, msg interface{}) {
	GlassReceiveCommand(applyCh, msg)
	if server := glassOwner(reflect.ValueOf(applyCh)); server != nil {
		GlassApplySnapshot(int(server.at), applyCh, msg)
	}
}

// Records a command from applyCh, unless an accepted snapshot contains it. With CondInstallSnapshot, a correct Raft may send such
// commands, and the service ignores them.
func GlassReceiveCommand(applyCh, msg interface{}) {
	server := glassOwner(reflect.ValueOf(applyCh))
	if server == nil {
		return
	}
	index, command, ok := glassCommandOf(msg)
	if accepted, known := glassAccepted.Load(server); ok && (!known || index > accepted.(int64)) {
		glassApplyLine(int(server.at), applyCh, index, glassAsSent(command))
	}
}

// Records a snapshot from applyCh that CondInstallSnapshot has accepted.
func GlassAcceptSnapshot(applyCh, msg interface{}) {
	if server := glassOwner(reflect.ValueOf(applyCh)); server != nil {
		glassAccepted.Store(server, reflect.Indirect(reflect.ValueOf(msg)).FieldByName("SnapshotIndex").Int())
		GlassApplySnapshot(int(server.at), applyCh, msg)
	}
}

// Returns a command as it arrives in an RPC. The leader's original may differ from the followers' copies, for example by having an
// empty slice instead of nil.
func glassAsSent(command interface{}) interface{} {
	var wire bytes.Buffer
	var sent interface{}
	if gob.NewEncoder(&wire).Encode(&command) != nil || gob.NewDecoder(&wire).Decode(&sent) != nil {
		return command
	}
	return sent
}
