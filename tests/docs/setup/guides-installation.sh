# The tarball of the npm package.
# shellcheck shell=bash
npm pack --silent "$REPOSITORY/dist/api"
