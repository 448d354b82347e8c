# The tutorial's Raft, which votes more than once in a term.
# shellcheck shell=bash
awk '/^```/ { copying = /python/; next } copying' "$REPOSITORY/docs/tutorials/test-your-raft.md" >my_raft.py
