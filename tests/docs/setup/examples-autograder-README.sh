# shellcheck shell=bash
# A copy of the scripts, a complete submission and an unchanged skeleton.
cp "$REPOSITORY"/examples/autograder/{*.py,setup.sh,run_autograder} .
mkdir -p submissions/ada submissions/bob
cp "$REPOSITORY/tests/fixtures/programs/raft.py" submissions/ada/my_raft.py
(cd submissions/bob && raftglass lab --new python)
