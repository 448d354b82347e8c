# shellcheck shell=bash
# The files by which the hook's installer recognizes MIT's lab of 2026.
mkdir -p src/labrpc src/main src/raft1 src/tester1
echo 'package labrpc' >src/labrpc/labrpc.go
echo 'package main' >src/main/raft1d.go
printf 'package raft\n\nfunc TestBasicAgree3B(t *testing.T) {\n}\n' >src/raft1/raft_test.go
printf 'package tester\n\nfunc start() {\n\tmks(tc, ends, Tgid(gid), sid, ds.persister)\n}\n' >src/tester1/daemonsrv.go
