# Runs `go vet` and the tests of the Go hook in hook/.
# shellcheck shell=bash

# Oldest Go that the hook supports: it calls os.ReadFile.
MIN_GO_VERSION=1.16

need_go() {
  has go || package_or_advice "Go, for the tests of the hook and of its skeleton," "about 1 minute" "brew install go" golang-go
  local version
  version=$(go version | sed -n 's/.* go\([0-9][0-9.]*\).*/\1/p')
  printf '%s\n' "$MIN_GO_VERSION" "$version" | sort -c -t. -k1,1n -k2,2n 2>/dev/null ||
    give_up "Go is ${version:-of an unknown version}; version $MIN_GO_VERSION or later is needed: https://go.dev/dl/"
}

packages_hook() { need_go; }

# The hook is part of a lab's package `labrpc` and does not compile alone. Its tests declare the lab's types, so both are copied
# into a temporary module.
run_hook() (
  module=$(mktemp -d) || exit
  trap 'rm -rf "$module"' EXIT
  cp hook/*.go tests/hook/*.go "$module" && cd "$module" || exit
  printf 'module labrpc\n\ngo %s\n' "$MIN_GO_VERSION" >go.mod
  status=0
  go vet || status=$?
  # Older download commands fetch only these two Go files.
  go vet raftglass.go raftglass_hang.go hook_test.go || status=$?
  # The tests read the trace that the hook writes to $RAFTGLASS. They also inspect stack traces, from which optimization and
  # inlining would remove arguments.
  RAFTGLASS=trace go test -v -vet=off -gcflags='-N -l' || status=$?
  exit "$status"
)
