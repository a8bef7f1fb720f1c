# The MongoDB server with its tools for copies. It has no shell: the operator's scripts do without.
# shellcheck shell=bash disable=SC2034
TITLE=MongoDB IMAGE=mandala/mongo:8 CONDA=mongo COMMANDS=(mongod mongodump mongorestore)
CONFIG='"Cmd":["mongod"]'
PUBLIC_USER=root USERS=(mongodb:999:/data/db) VOLUMES=(/data/db /data/configdb) COMMANDS_IN=/usr/bin
ENVIRONMENT=(HOME=/data/db GLIBC_TUNABLES=glibc.pthread.rseq=0)
finish() { install -d -o 999 -g 999 "$1"/data/{db,configdb}; }
