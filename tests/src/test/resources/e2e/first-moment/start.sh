#!/usr/bin/env bash
# Node.js may start later than the network's rules arrive, so the shell tries each target first.
REACHED=$(for target in ${TARGETS//,/ }; do
  { timeout 1 bash -c "exec 3<>/dev/tcp/${target/://}" 2>/dev/null && echo "$target"; } &
done) exec node index.js
