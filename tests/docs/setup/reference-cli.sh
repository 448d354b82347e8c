# shellcheck shell=bash
printf 'raftglass servers=3\nelect S1\nwait 200ms\nexpect S1 leader\n' >lesson.raft
mkdir submissions
cp lesson.raft submissions/anna.raft
cp lesson.raft submissions/ben.raft
printf 'name,code\nAnna,answers=figure-8-2.2.2-2724\n' >answers.csv
cp "$REPOSITORY/tests/fixtures/programs/raft.py" .
raftglass lab InitialElection -- python3 raft.py
mv lab.trace trace.txt
