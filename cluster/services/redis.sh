# The Redis server with its client and its check of copies.
# shellcheck shell=bash disable=SC2034
TITLE=Redis IMAGE=mandala/redis:8 CONDA=redis COMMANDS=(redis-server redis-cli redis-check-rdb)
CONFIG='"Cmd":["redis-server"],"WorkingDir":"/data"'
PUBLIC_USER=root USERS=(redis:999:/home/redis) LACKS=("${TRUST_FILES[@]}")
finish() { install -d -o 999 -g 999 "$1/data"; }
