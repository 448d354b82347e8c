# A Raft that votes more than once in a term.
# shellcheck shell=bash
sed 's/self.voted_for in (None, args\["candidateId"\])/True/' "$REPOSITORY/tests/programs/raft.py" >my_raft.py
