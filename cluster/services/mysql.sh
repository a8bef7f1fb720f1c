# The MySQL server with its client and its dump tool.
# shellcheck shell=bash disable=SC2034
TITLE=MySQL IMAGE=mandala/mysql:9 CONDA=mysql COMMANDS=(mysqld mysql mysqldump)
# Messages, character sets and plugins that a server may be told to load; others are for servers that copy from each other.
KEEP=(share/mysql/{charsets,english,messages_to_error_log.txt,messages_to_clients.txt} lib/plugin/{component_*,auth_socket,validate_password}.so)
CONFIG='"Cmd":["mysqld"]'
PUBLIC_USER=root USERS=(mysql:999:/var/lib/mysql) VOLUMES=(/var/lib/mysql) COMMANDS_IN=/usr/bin
LACKS=(usr/bin/{perl,apt,apt-get,dpkg,cmp,diff,hostname})
finish() { # root
  ln -s bash "$1/usr/bin/sh"
  mkdir "$1/usr/sbin"; mv "$1/usr/bin/mysqld" "$1/usr/sbin/"
  install -d -o 999 -g 999 -m 1777 "$1"/{var/lib/mysql,run/mysqld}
}
# Debian's MySQL 9.7, which earlier releases had: an older server refuses its data.
DATA_NEEDS=network.mandala.mysql-server-core
