# What is known of the images of programming languages: one recipe in languages/ for each language. Sourced after language-layers.sh and conda.sh, not run.
# shellcheck shell=bash

# shellcheck source=stand-ins.sh
. "$(dirname "${BASH_SOURCE[0]}")/stand-ins.sh"

CERTIFICATES=/etc/ssl/certs/ca-certificates.crt # Debian's, in each image for builds

# What a recipe may set. Users, variables, entry point and what is lacking follow the public images that the chart names, so that a build which
# works here works at a provider.
language_defaults() {
  TITLE="" VERSIONS=()
  SPECS=()       # packages of conda-forge: the language, in the version of the image, and others
  OMIT=()        # packages that these ask for and the images do without
  PROGRAMS=()    # those on the path
  BUILD_TOOL=""  # a program that only the image for builds has; packages/NAME.lock pins it
  ENVIRONMENT=() # variables of both images, as NAME=VALUE
  BUILD_ENVIRONMENT=() # further ones of the image for builds
  USERS=()       # of both images, as NAME:ID:HOME
  COMMAND=bash   # what the images start
  HAS_ENTRYPOINT="" # set when the public image starts its command through a script
  LACKS=()       # files of Debian's layer that the image which runs programs does without
  KEEP=""        # a pattern of libraries that stay although no program of the image needs them
  RUNS_ALONE=""  # set when compiled programs need nothing of the language: plain Debian runs them
  IS_STRIPPED="" # set when its programs hold no symbols that could be removed
  trim() { :; }  # removes what nobody needs, in the current folder
  make_runtime() { :; } # makes a smaller folder for the image that runs programs, if there can be one
}

# Reads the recipe for an image and sets NAME, LANGUAGE, VERSION and HOME_INSIDE, where the language is in its images.
find_language() { # LANGUAGE-VERSION
  NAME=$1 LANGUAGE=${1%%-*} VERSION=${1#*-} HOME_INSIDE=/opt/${1%%-*}
  case $1 in *[!a-z0-9.-]* | "") die "'$1' names no image: say for example python-3.13" ;; esac
  [ -f "$HERE/languages/$LANGUAGE.sh" ] || die "there are no images of '$LANGUAGE': the languages are $(cd "$HERE/languages" && basename -s .sh -- *.sh | xargs)"
  language_defaults
  # shellcheck source=/dev/null
  . "$HERE/languages/$LANGUAGE.sh"
  case " ${VERSIONS[*]} " in *" $VERSION "*) ;; *) die "there is no image of $TITLE '$VERSION': the versions are ${VERSIONS[*]}" ;; esac
}

# The folders of a language's two images, after find_language. A name changes with what the image depends on.
run_image() {
  echo "language-$NAME-$({ cat "$HERE"/{language-images,languages,stand-ins,conda}.sh "$HERE/languages/$LANGUAGE.sh"; lock_lines "$NAME"; debian_image; } | sha256sum | cut -c1-12)"
}

build_image() {
  echo "language-$NAME-build-$({ run_image; [ -z "$BUILD_TOOL" ] || lock_lines "$BUILD_TOOL"; shared_layers; } | sha256sum | cut -c1-12)"
}

manifest_of() { # layout, name of an image: the digest of its manifest
  local line; line=$(grep -oE "sha256:[0-9a-f]{64}\",\"size\":[0-9]+,\"annotations\":\{\"io.containerd.image.name\":\"$2\"" "$1/index.json" 2>/dev/null) && echo "${line:7:64}"
}
