#!/usr/bin/env bash
# Proves that the images of programming languages build and run programs. Each program is built in the image with compilers and then run in
# the one without, by an ordinary user in a folder with the image's files. Packages come from the registries that this machine uses.
# Usage: test-language-images.sh LANGUAGE-VERSION...      prints one line per check; exit code 0 when all hold.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings images debian conda language-layers languages ../tests/cluster/checks; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
if [ -z "${MANDALA_TEST_MOUNTS:-}" ]; then # its mounts go with its last process
  MANDALA_TEST_MOUNTS=own exec unshare --mount --propagation private "$0" "$@"
fi
work=$(mktemp -d -p "$CACHE")
trap 'umount -l "$work"/{build,run}/{deps,proc,dev} "$work"/{build,run} 2>/dev/null || true; rm -rf "$work"' EXIT
chmod 755 "$work"

layers_of() { # layout, name of an image: its layers, the lowest first
  local manifest; manifest=$(manifest_of "$1" "$2")
  sed 's/.*"layers"//' "$1/blobs/sha256/$manifest" | grep -oE 'sha256:[0-9a-f]{64}' | cut -d: -f2
}

environment_of() { # layout, name: what programs of the image start with, one NAME=VALUE per line
  local manifest config; manifest=$(manifest_of "$1" "$2")
  config=$(sed -E 's/.*"config":\{[^}]*"digest":"sha256:([0-9a-f]+)".*/\1/' "$1/blobs/sha256/$manifest")
  sed -E 's/.*"Env":\["([^]]*)"\].*/\1/; s/","/\n/g' "$1/blobs/sha256/$config"
}

unpack_image() { # layout, name, folder: as a container would have it
  local layer file lower=""
  for layer in $(layers_of "$1" "$2"); do
    if [ ! -d "$work/$layer" ]; then
      mkdir "$work/$layer"; tar -xzf "$1/blobs/sha256/$layer" -C "$work/$layer" --numeric-owner
      find "$work/$layer" -name '.wh.*' | while read -r file; do rm "$file"; mknod "${file/\/.wh./\/}" c 0 0; done
    fi
    lower=$work/$layer${lower:+:$lower}
  done
  mkdir -p "$3" "$3.upper" "$3.work"
  mount -t overlay overlay -o "lowerdir=$lower,upperdir=$3.upper,workdir=$3.work" "$3"
  mkdir -p "$3/deps" "$3/proc" "$3/dev"
  mount --bind "$work/deps" "$3/deps"; mount -t proc proc "$3/proc"; mount --rbind /dev "$3/dev"
  cp -L /etc/resolv.conf "$3/etc/resolv.conf"
  if [ -f "${SSL_CERT_FILE:=$CERTIFICATES}" ] && [ -f "$3$CERTIFICATES" ]; then cp "$SSL_CERT_FILE" "$3$CERTIFICATES"; fi
  environment_of "$1" "$2" >"$3.environment"
}

run_in() { # build or run, shell code: as the user of the image
  local variables; mapfile -t variables <"$work/$1.environment"
  chroot --userspec="$USER_ID:$USER_ID" "$work/$1" env -i "${variables[@]}" HOME=/tmp sh -euc "cd /tmp; $2"
}
# With what a build gets from the provider's trust bundle and from its script.
builds() { check "$1" run_in build "export NODE_EXTRA_CA_CERTS=$CERTIFICATES PIP_CERT=$CERTIFICATES GOPATH=/tmp/go CARGO_HOME=/tmp/cargo npm_config_nodedir=$HOME_INSIDE; $2"; }
runs() { check "$1" run_in run "$2"; }

collects() { # a file that must be among them: adds what a build would to the image that runs programs
  builds "collects system files" "$(cat "$HERE/../operator/src/main/resources/network/mandala/operator/build/system-files.sh")
    collect_system_files $LANGUAGE /deps/system /deps; test -e /deps/system$1"
  cp -R "$work/deps/system/." "$work/run/"
}

test_python() {
  runs "has its modules" "python -c 'import ssl, sqlite3, ctypes, lzma, bz2, readline, curses, uuid, decimal, zoneinfo; zoneinfo.ZoneInfo(\"Europe/Rome\")'"
  runs "trusts Debian's certificates" "python -c 'import ssl; assert ssl.create_default_context().cert_store_stats()[\"x509_ca\"] > 50'"
  runs "compiles none of its modules again" "! python -v -c 'import json, asyncio' 2>&1 | grep -E 'wrote|stale|code object from [^ ]*\.py\$'"
  builds "installs packages" "python3 -m venv /deps/venv; /deps/venv/bin/pip install -q flask"
  builds "has uv" "uv --version"
  builds "compiles packages" "/deps/venv/bin/pip install -q --no-binary :all: markupsafe psycopg2==2.9.13"
  collects /usr/lib/libpq.so.5
  runs "runs what was compiled" "/deps/venv/bin/python -c 'import psycopg2, markupsafe._speedups, flask, ssl, sqlite3, lzma; print(ssl.OPENSSL_VERSION)'"
}

test_node() {
  runs "runs" "node -e 'require(\"node:crypto\").createHash(\"sha256\"); new Intl.DateTimeFormat(\"it\").format()'; npm --version; npx --version"
  builds "installs packages" "cd /deps; echo '{}' >package.json; npm install express"
  builds "compiles packages" "cd /deps; npm install --build-from-source --foreground-scripts better-sqlite3@12 bcrypt"
  builds "links a program to OpenSSL, as Prisma's engines are" "echo 'void *TLS_method(void); int main(void) { return !TLS_method(); }' | gcc -x c - -o /deps/engine -lssl"
  [ "$VERSION" -gt 25 ] || runs "lacks OpenSSL, as the public image does" "! /deps/engine"
  collects /usr/lib/libssl.so.3
  runs "runs that program" /deps/engine
  runs "runs what was compiled" "cd /deps; node -e 'new (require(\"better-sqlite3\"))(\":memory:\"); console.log(require(\"bcrypt\").hashSync(\"a\", 4)); require(\"express\")()'"
}

test_ruby() {
  runs "has its modules" "ruby -e 'require \"openssl\"; require \"psych\"; require \"socket\"; require \"zlib\"; require \"fiddle\"'; gem --version; bundle --version"
  # A gem of our own: not every network reaches rubygems.org.
  builds "compiles and installs gems" "mkdir example; cd example
    printf 'Gem::Specification.new { |s| s.name = s.summary = s.author = \"example\"; s.version = \"1\"; s.files = Dir[\"*\"]; s.extensions = [\"extconf.rb\"] }' >example.gemspec
    printf 'require \"mkmf\"; have_library(\"pq\") && have_header(\"postgresql/libpq-fe.h\") or abort; create_makefile(\"example\")' >extconf.rb
    printf '#include <ruby.h>\n#include <postgresql/libpq-fe.h>\nvoid Init_example(void) { rb_define_global_const(\"VERSION_OF_LIBPQ\", INT2NUM(PQlibVersion())); }' >example.c
    gem build example.gemspec; gem install --local --install-dir /deps/gems example-1.gem"
  collects /usr/lib/libpq.so.5
  runs "runs what was compiled" "GEM_PATH=/deps/gems ruby -e 'require \"example\"; require \"openssl\"; puts VERSION_OF_LIBPQ'"
}

test_go() {
  builds "compiles programs, with C in them too" "cd /deps; go mod init example; go get github.com/google/uuid
    printf 'package main\n\n// int two(void) { return 2; }\nimport \"C\"\nimport \"github.com/google/uuid\"\nimport \"crypto/x509\"\n
      func main() { roots, _ := x509.SystemCertPool(); println(C.two(), uuid.NewString(), \"trusts\", len(roots.Subjects())) }\n' >main.go
    go build -o program ."
  runs "trusts nobody, as the public image does" "/deps/program 2>&1 | grep 'trusts 0'"
  collects "$CERTIFICATES"
  runs "runs what was compiled, with the roots of its build" "/deps/program 2>&1 | grep -E 'trusts [0-9]{2}'"
}

test_rust() {
  builds "compiles programs" "cd /deps; cargo init --name example --vcs none; cargo add itoa; cargo build --release"
  runs "runs what was compiled" "/deps/target/release/example"
}

test_java() {
  runs "runs" "java --version"
  builds "compiles programs" "cd /deps; mvn --version
    printf 'class Example { public static void main(String[] words) throws Exception { javax.crypto.Cipher.getInstance(\"AES\"); new java.awt.image.BufferedImage(9, 9, 1).createGraphics().fillRect(1, 1, 5, 5); } }' >Example.java; javac Example.java"
  runs "runs what was compiled" "java -cp /deps Example"
}

test_php() {
  builds "checks programs" "echo '<?php echo (new PDO(\"sqlite::memory:\"))->query(\"select 6 * 7\")->fetchColumn();' >/deps/index.php; php -l /deps/index.php"
  runs "has its extensions" "for name in curl mbstring openssl; do php -m | grep -x \$name; done"
  runs "runs a program with SQLite" "php /deps/index.php | grep -x 42"
}

test_dotnet() {
  builds "compiles programs" "export DOTNET_CLI_TELEMETRY_OPTOUT=1; mkdir example; cd example
    echo '<Project Sdk=\"Microsoft.NET.Sdk.Web\"><PropertyGroup><TargetFramework>net$VERSION.0</TargetFramework></PropertyGroup></Project>' >example.csproj
    echo 'Microsoft.AspNetCore.Builder.WebApplication.Create(); System.Security.Cryptography.SHA256.HashData([]);
      System.Console.WriteLine(1.5.ToString(new System.Globalization.CultureInfo(\"it\")));' >Program.cs
    dotnet publish --disable-build-servers --output /deps"
  runs "runs what was compiled, with ASP.NET Core, OpenSSL and ICU" "dotnet /deps/example.dll | grep -x 1,5"
}

test_image() { # LANGUAGE-VERSION
  find_language "$1"
  rm -rf "$work"/{deps,build.*,run.*}; mkdir -p "$work/deps"; chown "$USER_ID:$USER_ID" "$work/deps"
  unpack_image "$IMAGES/$(build_image)" "$REGISTRY/mandala/$LANGUAGE:$VERSION-build" "$work/build"
  unpack_image "$IMAGES/$(run_image)" "$REGISTRY/mandala/$LANGUAGE:$VERSION" "$work/run"
  "test_$LANGUAGE"
  umount -l "$work"/{build,run}/{deps,proc,dev} "$work"/{build,run}
}

[ "$#" -gt 0 ] || die "usage: test-language-images.sh LANGUAGE-VERSION..."
"$HERE/language-images.sh" "${@/%/-build}"
for name; do echo "# $name"; test_image "$name"; done
end_checks
