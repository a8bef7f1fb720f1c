# The cache keeps the unsigned files of the last packages, under a hash of their inputs. Sourced after lib.sh, not run.
# shellcheck shell=bash
PACKAGE_CACHE=$CACHE/dist
CACHED_PACKAGES=2

lock_package_cache() { mkdir -p "$PACKAGE_CACHE" && exec 9>"$PACKAGE_CACHE/.lock" && flock 9; }

# Fails if the cache lacks the package, or if a file of it is damaged.
copy_from_cache() ( # hash, folder
  lock_package_cache && cd "$PACKAGE_CACHE/$1" 2>/dev/null && sha256sum --check --status SHA256SUMS && touch . && cp --reflink=auto ./* "$2"
)

copy_to_cache() ( # hash, folder
  lock_package_cache
  rm -rf "${PACKAGE_CACHE:?}"/{.new,"$1"}
  find "$PACKAGE_CACHE" -mindepth 1 -maxdepth 1 -type d -printf '%T@ %p\n' | sort -rn | tail -n +$CACHED_PACKAGES | cut -d' ' -f2- | xargs -rd '\n' rm -rf
  if cp -r --reflink=auto "$2" "$PACKAGE_CACHE/.new"; then mv "$PACKAGE_CACHE/.new" "$PACKAGE_CACHE/$1"; else
    rm -rf "$PACKAGE_CACHE/.new"; say "warning: the package could not be copied to $PACKAGE_CACHE, so the next run builds it again"
  fi
)
