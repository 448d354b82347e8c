# shellcheck shell=bash
# Two submitted scripts, of which the second one fails.
mkdir -p submissions/ada submissions/bob
printf 'elect S1\nwait 30ms\nexpect S1 leader\n' >submissions/ada/lesson.raft
printf 'elect S1\nwait 30ms\nexpect S2 leader\n' >submissions/bob/lesson.raft
