# The MySQL server with its client and its dump tool.
# shellcheck shell=bash disable=SC2034
TITLE=MySQL IMAGE=mandala/mysql:9 CONDA=mysql COMMANDS=(mysqld mysql mysqldump)
# Messages, character sets and plugins that a server may be told to load; others are for servers that copy from each other.
KEEP=(share/mysql/{charsets,english,messages_to_error_log.txt,messages_to_clients.txt} lib/plugin/{component_*,auth_socket,validate_password}.so)
CONFIG='"Cmd":["mysqld"]'
# Debian's MySQL 9.7, which earlier releases had: an older server refuses its data.
DATA_NEEDS=network.mandala.mysql-server-core
