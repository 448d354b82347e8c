# Tools as their makers have built them: seconds instead of minutes, where their releases can be reached.
# shellcheck shell=bash

# Where the releases lie; empty to build everything from source.
RELEASES=${RAFTGLASS_RELEASES-https://github.com}

# archive_of CRATE VERSION: the address of the archive for this machine, or nothing.
archive_of() {
  local machine
  case $(uname -s)-$(uname -m) in
    Linux-x86_64) machine=x86_64-unknown-linux ;;
    Linux-aarch64 | Linux-arm64) machine=aarch64-unknown-linux ;;
    Darwin-x86_64) machine=x86_64-apple-darwin ;;
    Darwin-arm64) machine=aarch64-apple-darwin ;;
    *) return ;;
  esac
  case $1-$machine in
    binaryen-*-linux) machine=${machine/unknown-/} ;;
    binaryen-x86_64-*) machine=x86_64-macos ;;
    binaryen-*) machine=arm64-macos ;;
    *-linux) machine=$machine-musl ;;
  esac
  case $1 in
    binaryen) echo "$RELEASES/WebAssembly/binaryen/releases/download/version_$2/binaryen-version_$2-$machine.tar.gz" ;;
    trunk) echo "$RELEASES/trunk-rs/trunk/releases/download/v$2/trunk-$machine.tar.gz" ;;
    wasm-bindgen-cli) echo "$RELEASES/wasm-bindgen/wasm-bindgen/releases/download/$2/wasm-bindgen-$2-$machine.tar.gz" ;;
  esac
}

# prebuilt CRATE VERSION PROGRAM FOLDER: puts the programs of a release into FOLDER/bin, if there is one that holds its
# checksum and runs on this machine.
prebuilt() {
  local version=$2 program=$3 folder=$4 archive file error
  archive=$(archive_of "$1" "$version")
  [ -n "$RELEASES" ] && [ -n "$archive" ] || return 1
  say "Downloading $1 $version from $RELEASES: once per machine."
  file=$folder/${archive##*/}
  rm -rf "$folder"
  mkdir -p "$folder/bin"
  if ! error=$(fetch "$archive" "$file"); then
    complain "The download failed: $error"
    return 1
  fi
  has_checksum "$file" "$archive" && unpack "$1" "$file" "$folder" || return 1
  if [ "$(PATH=$folder/bin:$PATH version_of "$program")" != "$version" ]; then
    complain "The downloaded $program does not start on this machine, or is not version $version."
    return 1
  fi
  rm -f "$file" "$file.sum"
}

# unpack NAME ARCHIVE FOLDER: extracts a release, with its programs in FOLDER/bin.
unpack() {
  local name=$1 file=$2 folder=$3
  # On macOS, binaryen's programs in bin/ need the folder lib/ beside it.
  if [ "$name" = binaryen ]; then
    tar -xzf "$file" -C "$folder" --strip-components=1
    return
  fi
  # Some archives have a folder around their programs.
  tar -xzf "$file" -C "$folder" && find "$folder" -type f ! -path "$folder/bin/*" -perm -u+x -exec mv {} "$folder/bin/" \;
}

# from_conda_forge CRATE VERSION PROGRAM FOLDER: installs conda-forge's build, if a client is on the PATH and the build runs here.
# An environment cannot be moved, so the links in FOLDER/bin mark it as complete.
from_conda_forge() {
  local crate=$1 version=$2 program=$3 folder=$4 client log=$CACHE/conda-$1.log
  [ -n "$RELEASES" ] || return 1
  client=$(type -P micromamba || type -P mamba || type -P conda) || return 1
  rm -rf "$folder"
  mkdir -p "$folder/links"
  say "Downloading $crate $version from conda-forge: once per machine."
  if ! quietly "$client" create --yes --prefix "$folder/conda" --override-channels --channel conda-forge \
    "$crate==$version" </dev/null 2>"$log"; then
    complain "The download failed: $(conda_error "$log") (see $log)"
  elif [ "$(version_of "$folder/conda/bin/$program")" != "$version" ]; then
    complain "The downloaded $program does not start on this machine, or is not version $version."
  else
    # The programs of its dependencies stay off the PATH.
    (cd "$folder/links" && ln -s "../conda/bin/${program%-test-runner}"* .) && mv "$folder/links" "$folder/bin" && return
  fi
  rm -rf "$folder"
  return 1
}

# conda_error LOG: prints the first line that reports an error, or else the last line. With `--quiet`, micromamba prints neither.
conda_error() {
  { grep -im1 error "$1" || grep . "$1" | tail -n 1; } | tr -s ' '
}

# fetch URL FILE: prints the cause of a failure.
fetch() {
  if ! has curl; then
    echo "curl is not installed."
    return 1
  fi
  curl --silent --show-error --fail --location --connect-timeout 5 --max-time 120 --output "$2" "$1" 2>&1 | sed -n 1p
}

# has_checksum FILE ADDRESS: whether the file is what the checksum beside it says. trunk's ends in .sha256,
# wasm-bindgen's in .sha256sum; both begin with the sum.
has_checksum() {
  local file=$1 expected error
  if ! error=$(fetch "$2.sha256" "$file.sum") && ! error=$(fetch "$2.sha256sum" "$file.sum"); then
    complain "The download of its checksum failed: $error"
    return 1
  fi
  read -r expected _ <"$file.sum"
  [ "$expected" = "$(sha256 "$file")" ] && return
  complain "$2 does not match its checksum, so it is not used."
  return 1
}

sha256() {
  if has sha256sum; then sha256sum "$1"; else shasum -a 256 "$1"; fi | cut -d' ' -f1
}
