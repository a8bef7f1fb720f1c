# The MongoDB server with its tools for copies. It has no shell: the operator's scripts do without.
# shellcheck shell=bash disable=SC2034
TITLE=MongoDB IMAGE=mandala/mongo:8 CONDA=mongo COMMANDS=(mongod mongodump mongorestore)
CONFIG='"Cmd":["mongod"]'
