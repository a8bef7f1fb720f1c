# An ACME server for tests, with the name server that its challenges ask.
# shellcheck shell=bash disable=SC2034
TITLE=Pebble IMAGE=mandala/pebble:2 PROGRAMS_INSIDE=(pebble pebble-challtestsrv)
CONFIG='"Cmd":["pebble"]'
