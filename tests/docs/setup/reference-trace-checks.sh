# shellcheck shell=bash
cp "$REPOSITORY/www/traces/example.jsonl" .
