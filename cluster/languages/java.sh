# Java: a JDK with Maven to build, and a runtime without tools, desktop and fonts. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=Java
VERSIONS=(17 21 25)
SPECS=(openjdk maven)
PROGRAMS=(java javac jar keytool mvn)
ENVIRONMENT=("JAVA_HOME=$HOME_INSIDE/lib/jvm" "LANG=C.UTF-8")
BUILD_ENVIRONMENT=("MAVEN_CONFIG=/root/.m2")
HAS_ENTRYPOINT=yes

# What draws on a screen, and with it the libraries of X11.
remove_desktop() { rm -f "$1"/lib/{libawt_xawt,libjawt,libsplashscreen,libjsound}.so; }

make_runtime() { # its folder
  local modules library
  modules=$(lib/jvm/bin/java --list-modules | sed 's/@.*//' |
    grep -vE '^jdk\.(compiler|jdeps|jlink|jpackage|javadoc|jshell|jconsole|jartool|jstatd|hotspot|internal\.(ed|le|opt|vm\.compiler.*|jvmstat)|editpad|random|unsupported\.desktop|attach|jdi|jdwp\.agent|graal.*)$' | paste -sd,)
  mkdir -p "$1/bin"
  lib/jvm/bin/jlink --add-modules "$modules" --no-header-files --no-man-pages --output "$1/lib/jvm"
  remove_desktop "$1/lib/jvm"
  for library in $(needed_libraries lib/jvm/lib/lib{fontmanager,freetype,javajpeg,lcms,awt,awt_headless,zip}.so); do
    case $library in lib/jvm/*) ;; *) cp -L "$library" "$1/lib/jvm/lib/" ;; esac
  done
  ln -s ../lib/jvm/bin/java "$1/bin/java"
}

trim() {
  remove_desktop lib/jvm
  rm -rf lib/jvm/{jmods,man,legal,demo} lib/jvm/lib/src.zip etc fonts var sbin libexec include share
  find bin -mindepth 1 ! -name java ! -name javac ! -name jar ! -name keytool ! -name mvn -delete
  find lib -mindepth 1 -maxdepth 1 -type d ! -name jvm -exec rm -r {} +
}
