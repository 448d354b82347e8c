# shellcheck shell=bash
# Creates the data directory of a stopped server of an earlier cluster, with one pair.
mkdir old
kv_server --id 1 --listen :4001 --data old/S1 &
server=$!
kv_server client --servers :4001 set y 7
kill "$server"
wait "$server" || true
