# Node.js, with npm. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=Node.js
VERSIONS=(18 20 22 24 25 26)
SPECS=(nodejs)
PROGRAMS=(node npm npx)
ENVIRONMENT=("NODE_EXTRA_CA_CERTS=$CERTIFICATES") # without it, Node.js trusts its own list
# Where node-gyp finds headers, which it would download otherwise. Its older versions do not know the newer name, and a newer npm warns of
# the older one.
case $VERSION in
  18 | 20) ENVIRONMENT+=("npm_config_nodedir=$HOME_INSIDE") ;;
  *) ENVIRONMENT+=("npm_package_config_node_gyp_nodedir=$HOME_INSIDE") ;;
esac

trim() {
  find bin -mindepth 1 ! -name node ! -name 'np?' -delete
  rm -rf lib/node_modules/{corepack,npm/man,npm/docs}
  # What compiles native modules looks for all headers in one folder.
  mv include/uv.h include/uv include/node/
  find include -mindepth 1 -maxdepth 1 ! -name node -exec rm -r {} +
}
