# What a server puts on its machine, on K3s and on the built-in Kubernetes. Sourced after settings.sh, not run.
# Environment: MANDALA_TEST_ROOT, a folder that stands in for the machine's root in tests.
# shellcheck shell=bash
ROOT=${MANDALA_TEST_ROOT:-}
SERVER_HOME=$ROOT$SERVER_HOME
PACKAGE=$SERVER_HOME/package
COMMAND=$ROOT/usr/local/bin/mandala
UNITS=$ROOT/etc/systemd/system
PROFILE=mandala-build
PROFILE_FILE=$ROOT/etc/apparmor.d/$PROFILE
NEEDRESTART_FILE=$ROOT/etc/needrestart/conf.d/mandala.conf
PROCESS_LIMITS_FILE=$ROOT/etc/sysctl.d/60-mandala.conf

server_setting() { sed -n "s/^$1=//p" "$SERVER_SETTINGS"; }

# The folder that the provider unpacked may be gone at the next boot.
copy_package() {
  local source; source=$(cd "$HERE/.." && pwd -P)
  [ "$source" != "$(readlink -f "$PACKAGE")" ] || return 0
  mkdir -p "$SERVER_HOME"
  rm -rf "$PACKAGE.new" "$PACKAGE.old"
  cp -R --preserve=mode,timestamps "$source" "$PACKAGE.new"
  [ ! -d "$PACKAGE" ] || mv "$PACKAGE" "$PACKAGE.old"
  mv "$PACKAGE.new" "$PACKAGE"
  rm -rf "$PACKAGE.old"
  [ ! -f "$COMMAND" ] || [ -L "$COMMAND" ] || return 0 # the provider's own file
  ln -sfn "$PACKAGE/mandala" "$COMMAND"
}

# Traefik keeps its account and certificates here. It would go on serving those of another authority, such as a staging one.
prepare_certificate_folder() {
  install -d -m 700 "$STATE/acme"
  chown 65532:65532 "$STATE/acme"
  # An unchanged record is not written again, because a failed write would make the next start delete the certificates.
  [ "$(cat "$STATE/acme-directory" 2>/dev/null)" != "$(server_setting acme.directory)" ] || return 0
  rm -f "$STATE/acme/acme.json"
  server_setting acme.directory >"$STATE/acme-directory"
}

# Prints the name of the builds' AppArmor profile, if this machine can load it. containerd's own profile forbids the mounts of a Dockerfile build.
build_profile() {
  if [ -f "$HERE/apparmor/$PROFILE" ] && grep -qsx Y "$ROOT/sys/module/apparmor/parameters/enabled" && command -v apparmor_parser >/dev/null; then
    echo $PROFILE
  fi
}

# From that folder, AppArmor loads it again at each boot.
load_build_profile() {
  [ -n "$(build_profile)" ] || return 0
  install -D -m 644 "$HERE/apparmor/$PROFILE" "$PROFILE_FILE"
  apparmor_parser --replace "$PROFILE_FILE" || { rm "$PROFILE_FILE"; die "AppArmor did not load the profile $HERE/apparmor/$PROFILE, for the reason above"; }
}

# Since 24.04, Ubuntu restarts a service whose libraries were updated, and a restart of this one ends every pod.
exempt_from_needrestart() {
  mkdir -p "${NEEDRESTART_FILE%/*}"
  # shellcheck disable=SC2016 # Perl
  echo '$nrconf{override_rc}{qr(^mandala\.service$)} = 0;' >"$NEEDRESTART_FILE"
}

# The kernel allows about 8,000 threads per GiB, so a few pods within their own limit could leave none for the operator or Kubernetes.
# With the highest limits that it takes, only a pod's own limit and its memory count.
raise_process_limits() {
  mkdir -p "${PROCESS_LIMITS_FILE%/*}"
  printf 'kernel.%s = 4194304\n' pid_max threads-max >"$PROCESS_LIMITS_FILE"
  sysctl -qp "$PROCESS_LIMITS_FILE" ||
    say "warning: this machine did not take the settings in $PROCESS_LIMITS_FILE, so tenants together can use up its processes"
}

# The settings go last, so that an interrupted removal can be repeated.
remove_from_host() {
  if [ -f "$PROFILE_FILE" ]; then apparmor_parser --remove "$PROFILE_FILE" || true; fi
  rm -f "$PROFILE_FILE" "$NEEDRESTART_FILE" "$PROCESS_LIMITS_FILE"
  find "$STATE" -mindepth 1 -maxdepth 1 ! -path "$SERVER_SETTINGS" -exec rm -rf --one-file-system {} +
  [ "$(readlink "$COMMAND")" != "$PACKAGE/mandala" ] || rm "$COMMAND"
  rm -rf --one-file-system "$SERVER_HOME" "$STATE"
}
