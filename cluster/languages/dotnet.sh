# .NET: the SDK to build, and the runtime with ASP.NET Core. Sourced by languages.sh and packages/lock.sh, not run.
# shellcheck shell=bash
TITLE=.NET
VERSIONS=(10)
SPECS=(dotnet)
PROGRAMS=(dotnet)
ENVIRONMENT=("DOTNET_ROOT=$HOME_INSIDE/lib/dotnet" ASPNETCORE_HTTP_PORTS=8080 DOTNET_RUNNING_IN_CONTAINER=true)
USERS=(app:1654:/home/app)
KEEP="libicu*" # it loads them by name
IS_STRIPPED=yes

trim() {
  rm -rf include share
  ln -sf ../lib/dotnet/dotnet bin/dotnet
}
