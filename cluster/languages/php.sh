# PHP. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=PHP
VERSIONS=(8.5)
SPECS=(php libcurl) # its package does not name this one
PROGRAMS=(php)
HAS_ENTRYPOINT=yes

trim() {
  rm -rf include sbin
  find bin -mindepth 1 ! -name php -delete
}
