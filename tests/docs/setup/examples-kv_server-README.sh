# shellcheck shell=bash
# Creates the data directories of a stopped earlier cluster, with one pair.
servers=()
for n in 1 2 3; do
  peers=$(for peer in 1 2 3; do [ "$peer" = "$n" ] || echo "$peer=:400$peer"; done | paste -sd, -)
  kv_server create --id "$n" --peers "$peers" --data "old/S$n"
  kv_server --id "$n" --listen ":400$n" --peers "$peers" --data "old/S$n" &
  servers+=($!)
done
kv_server client --servers :4001,:4002,:4003 set y 7
for n in 1 2 3; do kv_server client --servers ":400$n" get y; done
kill "${servers[@]}"
wait "${servers[@]}" || true
