# The files of a release. The archive holds the program under test instead of an optimized build.
# shellcheck shell=bash
name=raftglass-0.10.0-linux-x86_64
mkdir "../$name"
cp "$(command -v raftglass)" "../$name"
python3 -m zipfile -c "$name.zip" "../$name"
npm pack --silent "$REPOSITORY/dist/api"
