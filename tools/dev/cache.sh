# The tools that are set up once per machine: NAME-VERSION folders, shared by all clones of this user.
# shellcheck shell=bash

CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/raftglass

# The light profile: these tools build the page and are not shipped, so their own speed matters less than the wait.
LIGHT=(
  CARGO_PROFILE_RELEASE_OPT_LEVEL=0
  CARGO_PROFILE_RELEASE_LTO=off
  CARGO_PROFILE_RELEASE_CODEGEN_UNITS=1
  CARGO_PROFILE_RELEASE_BUILD_OVERRIDE_CODEGEN_UNITS=1
)

# cached_tool CRATE VERSION PROGRAM HOW_LONG [CARGO OPTION...]: puts PROGRAM of that version on the PATH, from the first
# of these that has it: the PATH, the cache, its release, conda-forge, or its source, which takes HOW_LONG to compile.
cached_tool() {
  local crate=$1 version=$2 program=$3 how_long=$4
  shift 4
  local home=$CACHE/$crate-$version
  if [ "$(version_of "$program")" = "$version" ]; then return; fi
  if [ ! -x "$home/bin/$program" ]; then
    with_lock "$crate-$version" install_tool "$crate" "$version" "$program" "$how_long" "$@"
  fi
  PATH=$home/bin:$PATH
}

# The version that a program on the PATH calls its own, or nothing.
version_of() {
  has "$1" || return 0
  env -u NO_COLOR "$1" --version 2>/dev/null | sed -n '1{s/ version / /;s/ Version: / /;s/^[^ ]* \([0-9][0-9.]*\).*/\1/p;}'
}

# download_tool NAME VERSION PROGRAM: installs a tool in the cache, from its release or else from conda-forge.
download_tool() {
  local name=$1 version=$2 program=$3
  local home=$CACHE/$name-$version building=$CACHE/.building-$name-$version
  # Another clone may have installed it while this one waited.
  [ ! -x "$home/bin/$program" ] || return 0
  if prebuilt "$name" "$version" "$program" "$building"; then
    say "Installed $name $version from its release."
    replace "$building" "$home"
    return
  fi
  rm -rf "$building"
  from_conda_forge "$name" "$version" "$program" "$home" && say "Installed $name $version from conda-forge."
}

install_tool() {
  local crate=$1 version=$2 program=$3 how_long=$4
  shift 4
  local home=$CACHE/$crate-$version building=$CACHE/.building-$crate-$version
  download_tool "$crate" "$version" "$program" && return
  say "Compiling $crate $version from source: once per machine, about $how_long."
  if ! quietly build_tool "$crate" "$version" "$building" "$@"; then
    rm -rf "$building"
    give_up "$crate $version could not be built; cargo's message is above." \
      "If the network is missing, try again with it. To build it yourself:" \
      "cargo install $crate --version $version $*"
  fi
  replace "$building" "$home"
}

# Whole or not at all: an interrupted build leaves nothing that looks finished. What was there may have lacked a program.
replace() {
  rm -rf "$2"
  mv "$1" "$2"
}

# build_tool CRATE VERSION FOLDER [CARGO OPTION...]
build_tool() {
  local crate=$1 version=$2 folder=$3
  shift 3
  # From another folder and with a target folder of its own: this clone's settings are not the tool's.
  (cd / && env -u RUSTFLAGS -u CARGO_BUILD_TARGET CARGO_TARGET_DIR="$folder/target" "${LIGHT[@]}" \
    cargo install "$crate" --version "$version" --root "$folder" "$@") &&
    rm -rf "$folder/target"
}

# Creates the cache, or exits with the system's error if it is not writable.
need_cache() {
  local probe=$CACHE/.probe-$$ error
  if ! error=$(mkdir -p "$probe" 2>&1); then
    give_up "Tools cannot be installed in $CACHE:" "$error" "Make that folder writable, or set XDG_CACHE_HOME to another one."
  fi
  rm -r "$probe"
}

# try_download NAME VERSION PROGRAM: puts a tool that is not essential on the PATH. After a failure, its download is skipped for
# a day, so that commands do not keep waiting for a missing network.
try_download() {
  local programs=$CACHE/$1-$2/bin failed=$CACHE/.failed-$1-$2
  if [ ! -x "$programs/$3" ]; then
    [ -n "$RELEASES" ] && [ -z "$(find "$failed" -mtime -1 2>/dev/null)" ] && (need_cache 2>/dev/null) || return 1
    (with_lock "$1-$2" download_tool "$@") || { : >"$failed" && return 1; }
  fi
  PATH=$programs:$PATH
}

# with_lock NAME COMMAND...: runs it while no other ./dev of this user does the same thing.
with_lock() {
  local lock=$CACHE/.lock-$1 owner said='' nameless=0
  shift
  until need_cache && mkdir "$lock" 2>/dev/null; do
    owner=$(cat "$lock/pid" 2>/dev/null || true)
    [ -n "$owner" ] || nameless=$((nameless + 1))
    # Its owner is gone, or went before it had written its name.
    if [ "$nameless" -gt 10 ] || { [ -n "$owner" ] && ! kill -0 "$owner" 2>/dev/null; }; then
      rm -rf "$lock" || give_up "The stale lock $lock could not be removed. Delete it, and try again."
      continue
    fi
    [ -n "$said" ] || say "Another ./dev (process ${owner:-just starting}) is installing tools. Waiting for it to finish. If that process is not a ./dev, delete $lock."
    said=yes
    sleep 1
  done
  # In a subshell, so that the lock goes whatever ends the work.
  local status=0
  (
    # Bash 3.2 drops local variables before it runs this trap.
    held_lock=$lock
    trap 'rm -rf "$held_lock"' EXIT
    trap 'exit 130' INT TERM
    # This subshell owns the lock, because it continues if only ./dev is killed. Bash 3.2 has no BASHPID.
    "$BASH" -c 'echo $PPID' >"$lock/pid"
    "$@"
  ) || status=$?
  [ "$status" -eq 0 ] || exit "$status"
}
