# Node.js, with npm. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=Node.js
VERSIONS=(18 20 22 24 25 26)
SPECS=(nodejs)
PROGRAMS=(node npm npx)
COMMAND=node HAS_ENTRYPOINT=yes USERS=(node:1000:/home/node)
LACKS=("${TRUST_FILES[@]}")
# Up to this version the public image stands on Debian 12, whose base has no OpenSSL. Debian 13's own programs need libcrypto.
[ "$VERSION" -gt 25 ] 2>/dev/null || LACKS+=("usr/lib/$(uname -m)-linux-gnu/libssl.so.3")

trim() {
  find bin -mindepth 1 ! -name node ! -name 'np?' -delete
  rm -rf lib/node_modules/{corepack,npm/man,npm/docs}
  # What compiles native modules looks for all headers in one folder.
  mv include/uv.h include/uv include/node/
  find include -mindepth 1 -maxdepth 1 ! -name node -exec rm -r {} +
}
