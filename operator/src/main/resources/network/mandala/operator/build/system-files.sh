# What a program needs of the image that builds it, and the slim image that runs it may lack.

# needed_libraries FOLDER...: the distribution's shared libraries that the compiled files there load, but for those that every image has.
needed_libraries() {
  {
    find "$@" -type f \( -name '*.so' -o -name '*.so.*' -o -name '*.node' \) -print0 || true
    find "$@" -type f -perm -100 ! -name '*.so' ! -name '*.so.*' ! -name '*.node' -exec grep -LIZ . {} + || true # programs that are no scripts
  } 2>/dev/null | xargs -0 -r ldd 2>/dev/null |
    awk '$2 == "=>" && $3 ~ /^(\/usr)?\/lib/ && $3 !~ /\/(ld-.*|lib(c|m|mvec|dl|rt|anl|util|resolv|pthread|gcc_s|stdc[+][+])[.]so[.][0-9]+)$/ {print $3}' | sort -u
}

# collect_system_files RUNTIME TARGET FOLDER...: TARGET becomes the root of what is added to the image.
collect_system_files() (
  runtime=$1 target=$2 roots=/etc/ssl/certs/ca-certificates.crt
  shift 2
  # The loader looks into /usr/lib last, so the image's own libraries win. Prisma looks there too, to choose its engine.
  for library in $(needed_libraries "$@"); do
    mkdir -p "$target/usr/lib"
    cp -L "$library" "$target/usr/lib/"
  done
  # This client loads its ways to sign in by their paths, among them the one that MySQL asks for.
  for plugins in /usr/lib/*/libmariadb3; do
    if [ -e "$target/usr/lib/libmariadb.so.3" ] && [ -d "$plugins" ]; then cp -RL --parents "$plugins" "$target"; fi
  done
  # Plain Debian and the slim Node.js trust no certificate. Node.js has a list of its own, which OpenSSL does not see.
  case $runtime in
    go | rust) ;;
    node) [ -e "$target/usr/lib/libssl.so.3" ] || exit 0 ;;
    *) exit 0 ;;
  esac
  if [ -f "$roots" ]; then
    mkdir -p "$target${roots%/*}" "$target/usr/lib/ssl"
    cp -L "$roots" "$target$roots"
    ln -sfn "$roots" "$target/usr/lib/ssl/cert.pem"
  fi
)

