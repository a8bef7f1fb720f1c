# PostgreSQL with pgvector, its other extensions and its client programs.
# shellcheck shell=bash disable=SC2034
TITLE=PostgreSQL IMAGE=mandala/postgres:18 CONDA=postgres COMMANDS=(postgres initdb pg_ctl psql pg_dump pg_dumpall pg_restore)
KEEP=('lib/[!l]*.so' 'lib/l[!i]*.so' share/{extension,timezonesets,tsearch_data,zoneinfo,postgres.bki,sql_features.txt} 'share/*.sql' 'share/*.sample')
CONFIG='"Cmd":["postgres"]'
PUBLIC_USER=root USERS=(postgres:999:/var/lib/postgresql) VOLUMES=(/var/lib/postgresql) COMMANDS_IN=/usr/lib/postgresql/18/bin
ENVIRONMENT=(LANG=en_US.utf8 PG_MAJOR=18 PGDATA=/var/lib/postgresql/18/docker)
# The last one puts a wrapper for each client into /usr/bin, which comes first on the path.
PACKAGES=(libnss-wrapper locales postgresql-client-common)
LACKS=(etc/ssl/certs/ca-certificates.crt)
prepare() { install -D -m 644 <(echo 'en_US.UTF-8 UTF-8') "$1/etc/locale.gen"; }
finish() { # root
  rm -rf "$1/usr/share/i18n" # the sources of all locales
  install -d -o 999 -g 999 -m 1777 "$1/var/lib/postgresql"
  install -d -o 999 -g 999 -m 3777 "$1/run/postgresql"
}
