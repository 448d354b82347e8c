#!/bin/sh
# Makes the tests of an MIT lab (6.824, 6.5840) write what your Raft does: sh raftglass.sh path/to/src
# Takes it out again: sh raftglass.sh path/to/src undo
#
# It adds the files labrpc/raftglass*.go, and a few lines to the tester, each of which ends with "// raftglass". Your Raft
# stays as it is. A service of lab 4 or 5 gets a few such lines too, where it creates and reads applyCh.
# With "rpc" instead of "undo" it adds only the line that tells of handled RPCs.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
if ! cd "${1:-}" 2>/dev/null || [ ! -f labrpc/labrpc.go ]; then
	echo "usage: sh raftglass.sh path/to/src [undo]   (the folder of the lab that has labrpc in it)" >&2
	exit 2
fi
case "$#:${2:-all}" in
2:--undo) set -- "$1" undo ;;
[12]:all | 2:undo | 2:rpc) ;;
*)
	shift
	echo "Nothing was changed: \"$*\" is not understood. After the folder, write nothing to install the hook, or \"undo\" to remove it." >&2
	exit 2
	;;
esac

# replace FILE: gives FILE the text of FILE.raftglass, without a final newline if FILE has none.
replace() {
	if [ -n "$(tail -c 1 "$1")" ]; then printf %s "$(cat "$1.raftglass")" >"$1"; else cat "$1.raftglass" >"$1"; fi
	rm "$1.raftglass"
}

# put FILE before|after PATTERN LINE [EXCEPT]: "@" in LINE is what stands between "ends, " and ", applyCh", the arguments of
# log.Fatalf, or the receiver of Kill.
put() {
	[ -f "$1" ] || return 0
	RE="$3" LINE="$4" EXCEPT="${5:-^$}" awk -v where="$2" '
		function add(l) { if (i = index(l, "@")) l = substr(l, 1, i - 1) arg substr(l, i + 1); print "\t" l " // raftglass" }
		{ hit = $0 ~ ENVIRON["RE"] && $0 !~ ENVIRON["EXCEPT"]; arg = ""
		  if (match($0, /ends, .*, applyCh/)) arg = substr($0, RSTART + 6, RLENGTH - 15)
		  else if (match($0, /log\.Fatalf\(.*\)/)) arg = substr($0, RSTART + 11, RLENGTH - 12)
		  else if (match($0, /[^ \t]+\.Kill\(\)/)) arg = substr($0, RSTART, RLENGTH - 7) }
		hit && where == "before" { add(ENVIRON["LINE"]) }
		{ print }
		hit && where == "after" { add(ENVIRON["LINE"]) }
	' "$1" >"$1.raftglass"
	replace "$1"
}

# unmark FILE...: deletes the hook's lines. gofmt moves the first statement of one line into three lines without a marker.
unmark() {
	marker='// raftglass[[:space:]]*$'
	for f in "$@"; do
		grep -qs "$marker" "$f" || continue
		awk '
			!/\/\/ raftglass[ \t\r]*$/ { kept[++n] = $0; next }
			kept[n - 2] ~ /if i == 0 \{/ && kept[n - 1] ~ /labrpc\.GlassNewGroup\(0\)/ { n -= 3 }
			END { for (i = 1; i <= n; i++) print kept[i] }
		' "$f" >"$f.raftglass"
		replace "$f"
	done
}

# remove: deletes the hook's lines and files.
remove() {
	unmark labrpc/labrpc.go raft*/*.go tester*/*.go kvraft*/*.go kvraft*/rsm/*.go shard*/*.go
	rm -f labrpc/raftglass.go labrpc/raftglass_hang.go labrpc/raftglass_state.go labrpc/raftglass_lists.go \
		labrpc/raftglass_failures.go labrpc/raftglass_service.go
}

# refuse REASON: ends an undo that would break the lab.
refuse() {
	echo "Nothing was changed, because $1 Correct what is reported above, and run this command again." >&2
	exit 1
}

# verify: removes the hook from a copy of the lab. Sets "compiled" to the packages that compile before and after.
verify() {
	copy=$(mktemp -d)
	trap 'rm -rf "$copy"' EXIT
	find -L . -type f \( -name '*.go' -o -name go.mod -o -name go.sum \) | tar -chf - -T - | tar -xf - -C "$copy"
	lab=$PWD compiled=
	cd "$copy"
	for d in labrpc raft* tester* kvraft* kvraft*/rsm shard*; do
		if GOPROXY=off go build "./$d" >/dev/null 2>&1; then compiled="$compiled $d"; fi
	done
	remove
	status=0
	grep -rE --exclude='raftglass*.go' '^[^/]*(labrpc\.Glass[A-Za-z]*|glass(Handle|Reach|Watch[A-Za-z]*))\(' . >&2 || status=$?
	[ "$status" -ne 0 ] || refuse "these calls of the hook would stay."
	[ "$status" -eq 1 ] && [ -f labrpc/labrpc.go ] || refuse "the lab could not be searched for calls of the hook."
	for d in $compiled; do
		GOPROXY=off go build "./$d" || refuse "$d would no longer compile."
	done
	cd "$lab"
}

if [ "${2:-all}" = undo ]; then
	verify
	remove
	echo "Taken out. No call of the hook is left."
	if [ -n "$compiled" ]; then echo "Compiled without it:$compiled."; else echo "The lab was not compiled: run its tests before you submit it."; fi
	exit 0
fi
remove

cp "$here/raftglass.go" "$here/raftglass_hang.go" labrpc/
put labrpc/labrpc.go before 'function\.Call\(' 'defer glassHandle(svc.rcvr, req, args, replyv)()'
[ "${2:-all}" != rpc ] || exit 0

# optional FILE CONSEQUENCE: copies a file that older download commands do not fetch.
optional() {
	if [ -f "$here/$1" ]; then cp "$here/$1" labrpc/; else echo "$2 To change that, download $1 next to this script and run it again." >&2; fi
}
optional raftglass_state.go "The contents of saves will not be recorded or checked."
optional raftglass_lists.go "Traces will repeat log entries, and may be very large."
optional raftglass_failures.go "Panics and most failure messages will not be recorded."
optional raftglass_service.go "Applies will not be recorded in labs 4 and 5."
put labrpc/labrpc.go after '= rn\.[rR]eadEndnameInfo\(' 'req = glassWatch(req, servername, server, enabled)'
# The network may give up on a call before the goroutine that dispatches it runs. Such a request is not lost.
put labrpc/labrpc.go before 'ech := make\(chan replyMsg|r := server\.dispatch\(' 'glassReach(req, false)'
put labrpc/labrpc.go after 'r := server\.dispatch\(' 'glassReach(req, r.ok)'
put labrpc/labrpc.go after 'svc\.rcvr = reflect\.ValueOf\(rcvr\)' 'glassWatchStart(svc.rcvr)'
# Since 2025, one tester starts the servers of all labs.
for d in tester tester1; do
	put $d/group.go after '^func makeSrvGrp\(.*gid Tgid.*\{' 'labrpc.GlassNewGroup(int(gid))'
	put $d/group.go before 'sg\.mks\(srv\.clntEnds, sg\.gid, i, srv\.saved\)' 'labrpc.GlassStart(srv.clntEnds, int(sg.gid), i, srv.saved)'
	put $d/group.go before ' runDaemon\(.*srv\.endNames\)$' 'labrpc.GlassEnds(srv.endNames, int(sg.gid), i)'
	put $d/daemonsrv.go before 'mks\(.*ends, Tgid\(gid\), sid, ds\.persister\)' 'labrpc.GlassStart(ends, gid, sid, ds.persister)'
	if [ -f $d/daemonsrv.go ] && grep -qs 'cfg\.Groups\.cleanup()' $d/config.go; then stop=cfg.Groups.cleanup; else stop=nil; fi
	put $d/config.go before '^[^/{]*t\.Fatalf?\("test took longer' "labrpc.GlassTimeout($stop)"
done
# Until 2024, labs 4 and 5 have testers of their own.
for f in kvraft/config.go shard*/config.go; do
	put "$f" before '= Start(KV)?Server\(ends, i, cfg\.saved\[i\]' 'labrpc.GlassStart(ends, 0, i, cfg.saved[i])'
	put "$f" before '= StartServer\(ends, i, gg\.saved\[i\]' 'labrpc.GlassStart(ends, gg.gid, i, gg.saved[i])'
	put "$f" before '\.StartServer\(ends, i, p\)' 'if i == 0 { labrpc.GlassNewGroup(0) }; labrpc.GlassStart(ends, 0, i, p)'
	put "$f" after '^func .*\) ShutdownServer\(gi int, i int\)' 'labrpc.GlassAt("crash", cfg.groups[gi].gid, i)'
done
for d in raft raft1 tester tester1 kvraft shardmaster shardctrler shardkv; do
	for f in $d/config.go $d/group.go $d/test.go $d/server.go; do
		[ -f "$f" ] || continue
		case "$f" in raft* | tester* | */config.go) ;; *) continue ;; esac
		case "$f" in */group.go) gid='int(sg.gid)' ;; *) gid=0 ;; esac
		case $d in kvraft | shard*) unlocked=Unlocked ;; *) unlocked= ;; esac
		grep -qs GlassStart tester*/*.go ||
			put "$f" before '[^.]Make\(ends, .*, applyCh\)' 'labrpc.GlassStart(ends, 0, @)'
		put "$f" after '^func .*\) (crash1|ShutdownServer)\(i int\)' "labrpc.GlassAt(\"crash\", $gid, i)"
		put "$f" after '^func .*\) connect\(i int\)' "labrpc.GlassAt(\"connect\", $gid, i)"
		put "$f" after '^func .*\) disconnect\(i int\)' "labrpc.GlassAt(\"disconnect\", $gid, i)"
		put "$f" after "^func .*\\) connect$unlocked\\(i int, to " "labrpc.GlassAt(\"connect\", $gid, i, \"to\", to)"
		put "$f" after "^func .*\\) disconnect$unlocked\\(i int, from " "labrpc.GlassAt(\"disconnect\", $gid, i, \"from\", from)"
		put "$f" after '^func .*onfig\) [cC]leanup\(\)' 'labrpc.Glass("end", "failed", cfg.t.Failed())'
		case $d in raft*) put "$f" after '^func (make_config|makeTest)\(' 'labrpc.GlassTypes(&Raft{})' ;; esac
		# An applier's channel identifies the instance of its server.
		put "$f" before '[^.]Make\(ends, i, cfg\.saved\[i\], applyCh\)' 'labrpc.GlassChannel(applyCh, cfg.saved[i])'
		put "$f" before '[^.]Make\(ends, srv, persister, applyCh\)' 'labrpc.GlassChannel(applyCh, persister)'
		case $f in raft*/config.go) at=i ;; raft*/server.go) at=rs.me ;; *) at= ;; esac
		if grep -qsE '^func .*\) applier\(.*applyCh ' $d/config.go $d/server.go; then channel=applyCh; else channel=nil; fi
		if [ $channel = applyCh ] && grep -qsE '= .*\.[cC]heckLogs\((i|rs\.me), m\)' $d/config.go $d/server.go; then
			[ -z "$at" ] || put "$f" before "^[^/]*= .*\\.[cC]heckLogs\\($at, m\\)" "labrpc.GlassApply($at, applyCh, m)"
		elif grep -qs ') [cC]heckLogs(i int, m ' "$f"; then
			put "$f" after '^func .*\) [cC]heckLogs\(i int, m ' 'labrpc.GlassApply(i, nil, m)'
		elif grep -qs 'func make_config(' "$f"; then # until 2020
			put "$f" after 'for m := range applyCh \{' 'labrpc.GlassApply(i, applyCh, m)'
		fi
		if [ -n "$at" ]; then
			# In tests with snapshots, the tester rejects such a command before it reaches checkLogs.
			put "$f" before "err_msg = .*apply out of order, expected index.*, $at, " "labrpc.GlassApply($at, $channel, m)"
			put "$f" before '^[^/{]*\.Snapshot\(m\.CommandIndex, w\.Bytes\(\)\)' \
				"labrpc.GlassSnapshot($at, $channel, m.CommandIndex, w.Bytes())"
		fi
		if grep -qs '\.CondInstallSnapshot(' "$f"; then # in 2021 and 2022, Raft may still refuse a snapshot that it has sent on applyCh
			put "$f" after 'm\.SnapshotIndex, m\.Snapshot\) \{' "labrpc.GlassApplySnapshot(i, $channel, m)"
		elif grep -qs 'func make_config(' "$f"; then
			put "$f" after 'for m := range applyCh \{' 'labrpc.GlassApplySnapshot(i, applyCh, m)'
		elif grep -qs '^func (rs \*rfsrv) applier(' "$f"; then
			put "$f" after 'for m := range applyCh \{' 'labrpc.GlassApplySnapshot(rs.me, applyCh, m)'
		fi
		if grep -qs 'onfig) [bB]egin(description ' "$f"; then
			put "$f" after '^func .*onfig\) [bB]egin\(description ' 'labrpc.Glass("test", "name", description)'
		else # until 2017, tests are not named
			put "$f" after '^func make_config\(t ' 'labrpc.Glass("test", "name", t.Name())'
		fi
	done
	for state in raftstate state; do
		put $d/persister.go after "^func .*\\) Save.*\\($state( \\[\\]byte)?, snapshot \\[\\]byte\\)" "defer labrpc.GlassSave(ps, $state, snapshot)()"
		put $d/persister.go after "^func .*\\) Save.*\\($state \\[\\]byte" "defer labrpc.GlassSave(ps, $state, nil)()" ', snapshot \[\]byte\)'
	done
	put $d/persister.go after '^func .*\) SaveRaftState\(data \[\]byte' 'defer labrpc.GlassSave(ps, data, nil)()'
	for f in $d/persister.go $d/test.go; do
		if [ -f "$f" ] && grep -q 'labrpc\.Glass' "$f" && ! grep -q '/labrpc"' "$f"; then
			put "$f" after '^package ' "import $(sed -n 's/.*\("[^"]*labrpc"\).*/\1/p' $d/config.go $d/server.go 2>/dev/null | head -n 1)"
		fi
	done
done
for f in raft*/config.go raft*/server.go tester*/srv.go tester*/daemonclnt.go kvraft/config.go kvraft*/rsm/server.go shard*/config.go; do
	grep -qs '/labrpc"' "$f" || continue
	put "$f" before '^[ \t]*log\.Fatalf\(.*\)[ \t\r]*$' 'labrpc.GlassFatalf(@)' '\) *//'
	put "$f" before '^[ \t]*[^ \t/(]+\.Kill\(\)[ \t\r]*$' 'labrpc.GlassKill(@)'
	put "$f" after '^[ \t]*[^ \t/(]+\.Kill\(\)[ \t\r]*$' 'labrpc.GlassKilled(@)'
done

# search PATTERN: prints FILE:NUMBER:CODE for each line of the service in $d whose code, without comment and indentation, matches.
search() {
	RE="$1" awk '{ sub(/^[ \t]+/, ""); sub(/[ \t\r]*(\/\/.*)?$/, "") }
		FILENAME !~ /(\/config|test)\.go$/ && $0 ~ ENVIRON["RE"] { print FILENAME ":" FNR ":" $0 }' "$d"/*.go
}

# extract TEXT PATTERN: prints the first group of PATTERN in TEXT, which is a result of search. Fails unless that is one matching line.
extract() { [ "$(printf '%s\n' "$1" | wc -l)" -eq 1 ] && printf '%s\n' "${1#*:*:}" | sed -nE "s/$2/\\1/p" | grep .; }

# append FILE:NUMBER: LINE: inserts LINE after that line.
append() {
	file=${1%%:*} number=${1#*:}
	awk -v number="${number%%:*}" -v line="$2" '{ print } NR == number { print "\t" line " // raftglass" }' "$file" >"$file.raftglass"
	replace "$file"
}

# mark_service: records the applies of the service in $d. Fails unless it receives from applyCh in exactly one known form, because
# a missing apply would look like a fault of the Raft.
mark_service() {
	name='[A-Za-z_][A-Za-z0-9_]*' path='[A-Za-z_][A-Za-z0-9_.]*'
	make=$(search 'raft\.Make\(')
	channel=$(extract "$make" ".*raft\\.Make\\($path, $path, $path, ($path)\\),?\$") || return 1
	disk=$(extract "$make" ".*, ($path), $path\\),?\$")
	receives="(<- *|range +)($path\\.)?${channel##*.}([^A-Za-z0-9_]|\$)"
	receive=$(search "$receives")
	source=$(extract "$receive" ".*[- ]($path)( \\{|:)?\$") || return 1
	message=$(extract "$receive" "^for ($name) := range $path \\{\$" || extract "$receive" "^case ($name)(, $name)? :?= <- *$path:\$" ||
		extract "$receive" "^($name)(, $name)? :?= <- *$path\$") || return 1
	[ "$message" != _ ] || return 1
	# In 2021 and 2022, Raft may still refuse a snapshot that it has sent on applyCh.
	accept=$(search '\.CondInstallSnapshot\(')
	if [ -z "$accept" ]; then
		append "$receive" "labrpc.GlassReceive($source, $message)"
	else
		snapshot=$(extract "$accept" "^if $path\\.CondInstallSnapshot\\([^()]*, ($name)\\.Snapshot\\) \\{\$") || return 1
		append "$accept" "labrpc.GlassAcceptSnapshot($source, $snapshot)"
		append "$(search "$receives")" "labrpc.GlassReceiveCommand($source, $message)"
	fi
	# Make may be called in a struct literal, in which no statement can stand.
	make=$(search 'raft\.Make\(')
	case $make in *,) statement="= &?$name\\{\$" ;; *) statement='raft\.Make\(' ;; esac
	before=$(search "$statement" | MAKE="$make" awk -F: 'BEGIN { split(ENVIRON["MAKE"], make) }
		$1 == make[1] && $2 <= make[2] + 0 { last = $1 ":" ($2 - 1) ":" } END { print last }')
	[ -n "$before" ] || return 1
	append "$before" "labrpc.GlassChannel($channel, $disk)"
	package=$(sed -n 's/.*\("[^"]*labrpc"\).*/\1/p' "$d"/*.go | head -n 1)
	for f in "$d"/*.go; do
		if grep -q 'labrpc\.Glass' "$f" && ! grep -qE '^(import)?[[:space:]]*"[^"]*labrpc"' "$f"; then
			put "$f" after '^package ' "import $package"
		fi
	done
}

marked= unmarked=
for d in kvraft kvraft1/rsm shardmaster shardctrler shardkv; do
	if [ ! -f labrpc/raftglass_service.go ] || ! grep -qs 'raft\.Make(' "$d"/*.go; then continue; fi
	# A service that did not compile before is not a reason to take the lines out again.
	if GOPROXY=off go build "./$d" >/dev/null 2>&1; then build="go build ./$d"; else build=true; fi
	if mark_service && GOPROXY=off $build >/dev/null 2>&1; then
		marked="$marked $d"
	else
		for own in "$d"/*.go; do
			case $own in */config.go) ;; *) unmark "$own" ;; esac
		done
		unmarked="$unmarked $d"
	fi
done
[ -z "$marked" ] || echo "Added lines that record applies to your service in:$marked. \"undo\" removes them."
[ -z "$unmarked" ] ||
	echo "Applies will not be recorded in:$unmarked. That needs exactly one plain receive from applyCh. Raft's own tests are not affected."

# The start lines claim a fact only if every line that records it has found its place.
# count PATTERN FILE...: the number of lines that match.
count() { pattern=$1; shift; cat "$@" 2>/dev/null | grep -cE "$pattern" || true; }
records=
saves=$(count 'GlassSave.*, snapshot' raft*/persister.go tester*/persister.go)
if [ "$saves" -gt 0 ] && [ "$saves" -eq "$(count '^func .* Save.*[sS]napshot' raft*/persister.go tester*/persister.go)" ] &&
	[ "$(count GlassApplySnapshot raft*/config.go raft*/server.go)" -gt 0 ]; then
	records='"snapshots", '
fi
groups=$(count '= glassWatch' labrpc/labrpc.go)
for f in tester*/group.go; do
	[ ! -f "$f" ] || [ "$(count 'GlassNewGroup|GlassStart|GlassEnds' "$f")" -eq 2 ] || groups=0
done
[ ! -f shardkv/config.go ] || [ "$(count GlassStart shardkv/config.go)" -eq 2 ] || groups=0
[ "$groups" -eq 0 ] || records="$records\"groups\""
printf '\nfunc init() { glassRecords = []string{%s} }\n' "${records%, }" >>labrpc/raftglass.go

# A tester with renamed identifiers matches no pattern for the start line.
unstarted=
grep -qs 'labrpc\.GlassStart(' raft*/*.go tester*/*.go || unstarted=" Raft's tester"
for f in kvraft/config.go shard*/config.go; do
	[ ! -f "$f" ] || grep -q 'labrpc\.GlassStart(' "$f" || unstarted="${unstarted:+$unstarted,} $f"
done
[ -z "$unstarted" ] || cat >&2 <<EOF
No place was found for the "start" line in:$unstarted. Without it, faults such as applies out of order are missed.
Add this line by hand, just before the tester creates a server, and again after each run of this script:
  labrpc.GlassStart(ends, 0, i, persister) // raftglass
Use the tester's names for the ends to the server's peers, its group (or 0), its number and its Persister.
EOF

# A test that the lab has: of part B, as labs call it now, else the first about agreement, else the first of all.
raft=$(ls -d raft1 raft 2>/dev/null | head -n 1)
tests=$(sed -n 's/^func \(Test[A-Za-z0-9_]*\)(.*/\1/p' "${raft:-raft}"/*_test.go 2>/dev/null) || true
run=$(echo "$tests" | sed -n 's/.*\([0-9]B\)$/\1/p' | head -n 1)
[ -n "$run" ] || run=$(echo "$tests" | grep Agree | head -n 1)
[ -n "$run" ] || run=$(echo "$tests" | head -n 1)
echo "Done. Now write a trace, and check it:"
if [ -f main/raft1d.go ]; then # each server is a process of its own, which make builds
	echo "  (cd ${1%/} && RAFTGLASS=/tmp/trace make RUN=\"-run ${run:-3B}\" raft1)"
else
	echo "  (cd ${1%/}/${raft:-raft} && RAFTGLASS=/tmp/trace go test -run ${run:-3B})"
fi
echo "  raftglass check /tmp/trace     # or drop the file on the page"
