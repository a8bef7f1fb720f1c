# Go. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=Go
VERSIONS=(1.26) # Go fetches any other one that a go.mod names
SPECS=(go-nocgo)
PROGRAMS=(go gofmt)
BUILD_ENVIRONMENT=("GOPATH=/go" "GOTOOLCHAIN=local" "CGO_ENABLED=1" "CC=gcc" "CXX=g++") # this package is made for programs without C
LACKS=("${TRUST_FILES[@]}")
RUNS_ALONE=yes

trim() {
  rm -rf etc go/{api,doc,misc,test}
  find go/src -name testdata -prune -exec rm -r {} +
  find go/src -name '*_test.go' -delete
}
