# Serves static sites: frontends of agents are built on it.
# shellcheck shell=bash disable=SC2034
TITLE=nginx IMAGE=mandala/nginx:1 PACKAGES=(nginx)
CONFIG='"Cmd":["nginx","-g","daemon off;"]'
PUBLIC_USER=101 USERS=(nginx:101:/var/cache/nginx) LACKS=(usr/bin/{bash,perl,apt,apt-get,dpkg})
finish() { install -d -o 101 -m 775 "$1/var/cache/nginx"; }
