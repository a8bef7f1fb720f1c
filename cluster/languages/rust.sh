# Rust, with Cargo. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=Rust
VERSIONS=(1.94)
SPECS=(rust)
OMIT=(gcc_impl_linux-64 binutils_impl_linux-64 ld_impl_linux-64 sysroot_linux-64 kernel-headers_linux-64 libgcc-devel_linux-64
  libstdcxx-devel_linux-64 libsanitizer tzdata) # Debian's gcc links
PROGRAMS=(cargo rustc rustdoc)
BUILD_ENVIRONMENT=("CARGO_HOME=/usr/local/cargo" "CARGO_HTTP_CAINFO=$CERTIFICATES")
LACKS=("${TRUST_FILES[@]}")
RUNS_ALONE=yes
IS_STRIPPED=yes # by its publisher; strip would break the compiler

trim() {
  find bin -mindepth 1 ! -name 'cargo*' ! -name rustc ! -name rustdoc -delete
  rm -rf etc share libexec lib/rustlib/etc
}
