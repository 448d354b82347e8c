# The npm package of a release.
# shellcheck shell=bash
npm pack --silent "$REPOSITORY/dist/api"
