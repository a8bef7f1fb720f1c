# What all PostgreSQL scripts begin with.
export PGHOST="$DATABASE_HOST" PGUSER="$DATABASE_USER" PGPASSWORD="$DATABASE_PASSWORD" PGDATABASE="$DATABASE_NAME" PGCONNECT_TIMEOUT=20 PGSSLMODE=disable
# Some of PostgreSQL's programs exit if their user has no name, and the public image has none for ours.
if ! id -un >/dev/null 2>&1; then
  echo "postgres:x:$(id -u):$(id -g)::/tmp:/bin/false" >/tmp/passwd
  export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD=/tmp/passwd NSS_WRAPPER_GROUP=/etc/group
fi
# What a tenant has set for its user or database must not stop a dump or a load.
unlimited='-c statement_timeout=0 -c lock_timeout=0 -c idle_in_transaction_session_timeout=0 -c default_transaction_read_only=off -c role=none'

sql() { psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1 "$@"; }
rows() { sql --tuples-only --no-align "$@"; }
has_database() { # condition
  found=$(rows --dbname=postgres --command="SELECT count(*) FROM pg_database WHERE datname = '$PGDATABASE' AND $1") || exit
  [ "$found" = 1 ]
}

# Like pg_dumpall, but the agent's database comes first and has no name, so that psql loads it into any database of another host.
# An installation's dump creates that database, because earlier releases give it to psql in an empty server.
dump_server() {
  export PGOPTIONS="$unlimited"
  printf -- '--\n-- Mandala server dump\n--\n\n'
  pg_dumpall --roles-only --no-role-passwords --encoding=UTF8 --database=postgres
  rows --dbname=postgres --command="SELECT format('ALTER ROLE %I PASSWORD %L;', rolname, rolpassword) FROM pg_authid
    WHERE rolpassword IS NOT NULL AND rolname <> current_user ORDER BY rolname"
  if has_database true; then
    options=$(database_options)
    if [ -n "${for_installation:-}" ]; then
      printf 'CREATE DATABASE %s TEMPLATE template0 %s;\n\\connect %s\n' "$PGDATABASE" "$options" "$PGDATABASE"
    else
      printf -- "-- Options of the agent's database: %s\n" "$options"
    fi
    pg_dump --no-tablespaces
    database_properties
  fi
  rows --dbname=postgres --command="SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2
    AND datname !~ '^($PGDATABASE|template0|mandala_load_.*|mandala_restored|mandala_replaced)$' ORDER BY 1" >"$work/databases"
  while IFS= read -r PGDATABASE; do
    case $PGDATABASE in
      postgres | template1)
        # Every server has these. 16384 is the first ID that initdb does not give.
        used=$(rows --command='SELECT count(*) FROM pg_depend WHERE objid >= 16384')
        [ "$used" != 0 ] || continue
        printf '\\connect %s\n' "$PGDATABASE"
        pg_dump --no-tablespaces
        database_properties ;;
      *) pg_dump --no-tablespaces --create ;;
    esac
  done <"$work/databases"
  printf -- '\n--\n-- Mandala server dump complete\n--\n'
}

# The columns of pg_database differ between versions.
database_options() {
  rows <<'SQL'
SELECT translate(concat_ws(' ', format('ENCODING %L LC_COLLATE %L LC_CTYPE %L', pg_encoding_to_char(encoding), datcollate, datctype),
  CASE j->>'datlocprovider' WHEN 'c' THEN 'LOCALE_PROVIDER libc' WHEN 'b' THEN 'LOCALE_PROVIDER builtin BUILTIN_LOCALE' WHEN 'i' THEN 'LOCALE_PROVIDER icu ICU_LOCALE' END,
  quote_literal(coalesce(j->>'datlocale', j->>'daticulocale')), 'ICU_RULES ' || quote_literal(j->>'daticurules')), E'\r\n', '  ')
FROM pg_database d, to_jsonb(d) j WHERE datname = current_database()
SQL
}

# Prints the owner, comment, privileges and settings of $PGDATABASE as statements about whichever database psql is in.
database_properties() {
  rows <<'SQL'
\set this 'DATABASE :"DBNAME"'
SELECT oid AS id FROM pg_database WHERE datname = current_database() \gset
SELECT format(E'ALTER %1$s OWNER TO %2$s;\nALTER %1$s CONNECTION LIMIT %3$s;\nCOMMENT ON %1$s IS %4$L;', :'this', datdba::regrole, datconnlimit,
  shobj_description(oid, 'pg_database')) FROM pg_database WHERE oid = :id;
SELECT format('REVOKE ALL ON %s FROM PUBLIC, %s;', :'this', datdba::regrole) FROM pg_database WHERE oid = :id AND datacl IS NOT NULL;
SELECT format('GRANT %s ON %s TO %s %s;', privilege_type, :'this', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'),
  CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END) FROM pg_database, aclexplode(datacl) WHERE oid = :id;
SELECT format('ALTER %s %s SET %I TO %s;', 'ROLE ' || nullif(setrole, 0)::regrole || ' IN', :'this', name,
  CASE WHEN name ~ '^(search_path|temp_tablespaces|\w+_preload_libraries)$' THEN
    (SELECT coalesce(string_agg(quote_literal(coalesce(replace(part[1], '""', '"'), part[2])), ', '), '''''')
     FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^,"\s]+)', 'g') part)
  ELSE quote_literal(value) END)
FROM pg_db_role_setting, unnest(setconfig) setting, split_part(setting, '=', 1) name, substr(setting, length(name) + 2) value WHERE setdatabase = :id;
SQL
}

# The built-in locale sorts alike in every image, so a new libc damages no index.
create_cluster() ( # folder
  if initdb --help | grep -q builtin-locale; then set -- "$1" --locale-provider=builtin; fi
  initdb --username="$PGUSER" --encoding=UTF8 --locale=C.UTF-8 --auth=trust --pgdata "$@" >/dev/null
)

# Prints the start of a gzip file, by which its kind is known.
head_of() { gzip -dc "$1" 2>/dev/null | head -c 2000 | tr -d '\0'; }

# Prints a gzip file of SQL or with an archive of pg_dump as SQL.
as_sql() { # file
  case $(head_of "$1") in
    PGDMP* | toc.dat*) gzip -dc "$1" | pg_restore --create --no-tablespaces --file=- ;;
    *) gzip -dc "$1" ;;
  esac
}
