# shellcheck shell=bash
# The files by which the hook's installer recognizes MIT's lab of 2026.
mkdir -p src/labrpc src/main src/raft1
echo 'package labrpc' >src/labrpc/labrpc.go
echo 'package main' >src/main/raft1d.go
printf 'package raft\n\nfunc TestBasicAgree3B(t *testing.T) {\n}\n' >src/raft1/raft_test.go
