# Serves static sites: frontends of agents are built on it.
# shellcheck shell=bash disable=SC2034
TITLE=nginx IMAGE=mandala/nginx:1 PACKAGES=(nginx)
CONFIG='"Cmd":["nginx","-g","daemon off;"]'
