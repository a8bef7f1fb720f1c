# The tenant has an agent with rows in PostgreSQL. Sourced after upgrade.sh, not run.
# shellcheck shell=bash
rows=()

write_row() { answers "shop.kept.localhost/postgres/write/$1" "$1" && rows+=("$1"); } # word

postgres_answers() { curl -sS --fail --max-time 10 "http://shop.kept.localhost:$HTTP_PORT/postgres/read"; }

create_postgres_agent() { # folder with the agent shop
  "$HERE/provide-images.sh" postgres:18 postgres-with-user:18 &&
    echo '{"schema": "mandala-agent", "schemaVersion": "1.0", "agent": {}, "databases": {"postgres": true}}' >"$1/agent-manifest.json" &&
    mandala agent push "$1" --project kept --name shop && eventually postgres_answers && write_row first
}

keeps_its_rows() {
  local row
  for row in "${rows[@]}"; do eventually answers shop.kept.localhost/postgres/read "$row" || return 1; done
  write_row "row-${#rows[@]}"
}
