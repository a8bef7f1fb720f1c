# Python, with pip and venv. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=Python
VERSIONS=(3.9 3.10 3.11 3.12 3.13 3.14 3.15)
SPECS=(python pip)
PROGRAMS=(python python3 pip pip3)
BUILD_TOOL=uv # else each new project downloads it
KEEP="libpython*" # for programs that have Python in them, such as uWSGI
COMMAND=python3
case $VERSION in 3.9 | 3.1[012]) ENVIRONMENT=("LANG=C.UTF-8") ;; esac

trim() { # version
  local library=lib/python$1
  find bin -mindepth 1 ! -name 'python*' ! -name 'pip*' -delete
  rm -rf etc "$library"/{idlelib,turtledemo,tkinter,pydoc_data,test,{ctypes,distutils,lib2to3,sqlite3,unittest}/test*,lib-dynload/_tkinter*}
  find "$library" -name '_sysconfigdata_*' ! -name '_sysconfigdata__linux*.py' -delete
  forget_conda "$library"/_sysconfigdata_*.py
  # An image keeps no file times, so that Python would compile its own modules again at each start if it looked at them.
  find . -name __pycache__ -prune -exec rm -r {} +
  bin/python3 -m compileall -q -j 0 --invalidation-mode unchecked-hash -s "$PWD" -p "$HOME_INSIDE" lib/python"$1" || true # some templates are no Python
}

# Extension modules are compiled with Debian's gcc and for Debian's libraries, not for those of conda-forge.
forget_conda() { # the module that knows how Python was compiled
  bin/python3 - "$1" "$HOME_INSIDE" <<'P'
import re
import runpy
import sys

file, home = sys.argv[1:]
ours = re.compile(rf"(-B|-isystem|-I|-L|-Wl,-rpath,|-Wl,-rpath-link,) ?{home}/(compiler_compat|include|lib)(?=\s|'|$)")
values = runpy.run_path(file)["build_time_vars"]
values = {name: ours.sub("", value) if isinstance(value, str) else value for name, value in values.items()}
with open(file, "w", encoding="utf-8") as out:
    out.write(f"build_time_vars = {values!r}\n")
P
}
