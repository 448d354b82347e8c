# shellcheck shell=bash
# A complete Raft, and a copy that does not restore its vote after a restart.
cp "$REPOSITORY/tests/fixtures/programs/raft.py" .
sed 's/disk.get("vote")/None/' raft.py >forgets_vote.py
