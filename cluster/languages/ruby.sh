# Ruby, with RubyGems and Bundler. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=Ruby
VERSIONS=(3.2 3.3 3.4 4.0)
SPECS=(ruby)
PROGRAMS=(ruby gem bundle bundler rake irb)
COMMAND=irb
ENVIRONMENT=("LANG=C.UTF-8" "GEM_HOME=/usr/local/bundle" "BUNDLE_APP_CONFIG=/usr/local/bundle" "BUNDLE_SILENCE_ROOT_WARNING=1")
KEEP="libruby*" # extensions are linked to it

trim() {
  rm -rf share lib/ruby/gems/*/{cache,doc}
  find lib/ruby/gems -type d \( -name test -o -name spec \) -prune -exec rm -r {} +
  # Extensions are compiled with Debian's gcc and for Debian's libraries, not with those of conda-forge.
  sed -i -E 's#/[^ "]*/x86_64-conda-linux-gnu-#x86_64-conda-linux-gnu-#g; s#"x86_64-conda-linux-gnu-([a-z+-]+)#"\1#
    s#(-isystem|-I|-L|-Wl,-rpath,|-Wl,-rpath-link,) ?'"$HOME_INSIDE"'/(include|lib)( |"|$)#\3#g; s#-fdebug-prefix-map=[^ "]*##g' lib/ruby/*/*/rbconfig.rb
}
