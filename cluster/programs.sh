#!/usr/bin/env bash
# Gets the programs of the local cluster, each once per version: ready-made ones from conda-forge and Debian, and what neither has from source.
# Usage: programs.sh [NAME ...]      (default: those that the first agent needs)
#   kubernetes      API server, controllers, scheduler, kubelet, kube-proxy, kubectl, etcd, runc, CNI plugins, CoreDNS, Traefik, Helm
#   containerd      containerd and ctr
#   registry        the container registry
#   pause           what holds the namespaces of a pod
#   node            network policies and volumes
#   gateway-api     definitions of the Gateway API's resources
#   prometheus, metrics-server
#   prometheus-3    the series of the chart's image, for tests; Debian's build cannot find pods by itself
#   registry-3      the version of the chart's image, for tests
#   pebble          an ACME server, for tests
#   cert-manager    its controllers and the definitions of its resources, for tests
#   lightning       lnd and btcd, for tests
#   gvisor          runsc and its shim for containerd, for tests
#   lifecycle       what runs Cloud Native Buildpacks, for tests
#   mysql           the server of the MySQL image, which tests run without root
#   seaweedfs       S3-compatible storage, for tests
#   compose         Docker Compose, which tests compare our reader with
#   linters         ShellCheck, Ruff and actionlint
#   staticcheck     the linter of Go, whose ready-made build reads only older versions of Go
# Result: $MANDALA_CACHE/packages/<name>-<hash>, and $MANDALA_CACHE/bin/* as links to the current ones.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib conda go debian sid programs/gvisor/build; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
FIRST=(kubernetes containerd registry pause gateway-api node)
CNI_PLUGINS="bridge|host-local|loopback|portmap|ptp"

title() {
  case $1 in
    kubernetes) echo "getting Kubernetes, etcd, Traefik and Helm" ;;
    containerd | registry | prometheus | prometheus-3 | linters | seaweedfs | compose | mysql) echo "getting $1" ;;
    node) echo "compiling what enforces network policies" ;;
    gateway-api) echo "getting the Gateway API's definitions" ;;
    *) echo "compiling $1" ;;
  esac
}

version() { # name: what its files depend on
  case $1 in
    kubernetes) cat "$HERE/packages/$1.lock" - <<<"$CNI_PLUGINS" ;;
    prometheus | linters | seaweedfs | compose | mysql) cat "$HERE/packages/$1.lock" ;;
    containerd | prometheus-3) pinned_version "$(debian_package "$1")" ;;
    registry) cat /etc/os-release 2>/dev/null || true ;; # the release of Debian or Ubuntu decides the version
    *) find "$HERE/programs/$1" -type f -print0 | LC_ALL=C sort -z | xargs -0 cat ;;
  esac | cat - <(uname -m) | sha256sum | cut -c1-12
}

debian_package() { case $1 in registry) echo docker-registry ;; prometheus-3) echo prometheus ;; *) echo "$1" ;; esac; }

# Apt with the suite sid and nothing of this machine's settings but its mirror.
use_sid() { # package, folder
  local archive; archive=$(sid_archive "$1")
  mkdir -p "$2"/{lists,cache/archives}/partial; : >"$2/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $archive sid main" >"$2/sources.list"
  cat >"$2/apt.conf" <<K
Dir::Etc::SourceList "$2/sources.list"; Dir::Etc::SourceParts "/dev/null"; Dir::State::Lists "$2/lists"; Dir::State::Status "$2/status"; Dir::Cache "$2/cache";
Acquire::Check-Valid-Until "false"; Acquire::Languages "none"; APT::Sandbox::User "root";
K
  export APT_CONFIG=$2/apt.conf
  apt-get update -q
}

# The lists are its own, because only root may update those of the machine.
download_with_new_lists() { # package, folder
  local options=(-q -o Dir::State::Lists="$2/lists" -o Dir::Cache="$2/cache")
  mkdir -p "$2"/{lists,cache/archives}/partial
  apt-get "${options[@]}" update && apt-get "${options[@]}" download "$1"
}

get_debian() { # name, target: unpacked, not installed, so that no service starts and the machine stays as it was
  local package program; package=$(debian_package "$1"); mkdir -p "$2/bin"
  if ! command -v apt-get >/dev/null; then # another distribution
    for program in $(debian_programs "$1"); do
      ln -s "$(command -v "${program#*:}" || die "${program#*:} is missing: install the package $package of this distribution, which is not a Debian, and run this again")" "$2/bin/${program%:*}"
    done
    return
  fi
  cd "$2"
  # Pods with users of their own, in which Dockerfiles are built, need containerd 2: only sid has it, and Prometheus 3.
  # Neither asks more of the C library than Debian 12 has.
  if [ "$1" != registry ]; then use_sid "$package" "$2/apt"; package=$package=$(pinned_version "$package"); fi
  apt-get download -q "$package" || download_with_new_lists "$package" "$2/apt" || die "Debian's package $package could not be fetched: check the network and /etc/apt"
  dpkg-deb -x ./*.deb root; rm ./*.deb
  for program in $(debian_programs "$1"); do mv "root/usr/bin/${program#*:}" "bin/${program%:*}"; done
  rm -rf root apt
}

debian_programs() { # name -> its programs, each as NAME:NAME-IN-DEBIAN
  case $1 in
    containerd) echo containerd:containerd containerd-shim-runc-v2:containerd-shim-runc-v2 ctr:ctr ;;
    registry) echo registry:docker-registry ;;
    prometheus-3) echo prometheus-3:prometheus ;;
  esac
}

get_kubernetes() { # folder, the folder that it will be
  conda_install kubernetes "$1" "$2"
  (cd "$1/bin" && rm -f kubeadm kubectl-convert kube-aggregator kube-log-runner mounter cnitool etcdctl jq onig-config scmp_sys_resolver)
  (cd "$1/lib/cni" && find . -type f -regextype egrep ! -regex "\./($CNI_PLUGINS)" -delete)
  rm -rf "$1"/{include,share,man,conda-meta}
  if command -v strip >/dev/null; then strip "$1"/bin/{traefik,etcd,runc}; fi # a third of them is for debuggers
}

get_static_programs() { # lock file, folder, the folder that it will be, program...: nothing else of the packages stays
  local program others=()
  conda_install "$1" "$2" "$3"
  for program in "${@:4}"; do others+=(! -path "$2/bin/$program"); done
  find "$2" -mindepth 1 ! -path "$2/bin" "${others[@]}" -delete
}

get_mysql() { # folder, the folder that it will be
  conda_install mysql "$1" "$2"
  find "$1/bin" -mindepth 1 ! -name mysqld -delete
  rm -rf "$1"/{include,man,conda-meta}
}

copy_definitions() { # name, target, Go module, its folder of CRDs
  go_environment
  mkdir -p "$2/bin"
  (cd "$HERE/programs/$1" && go mod download "$3" && cp -r "$(go list -m -f '{{.Dir}}' "$3")/$4" "$2/crds")
  chmod u+w "$2/crds"
}

get_gateway_api() { # target
  copy_definitions gateway-api "$1" sigs.k8s.io/gateway-api config/crd/standard
  # This admission policy refuses older definitions, so an older checkout could not start the cluster again.
  rm -f "$1"/crds/*_vap_*.yaml
}

get() ( # name, folder: nothing half-made is left under the final name
  set -e
  work=$2.new.$$; rm -rf "$work"; mkdir -p "$(dirname "$2")"
  trap 'rm -rf "$work"' EXIT
  case $1 in
    kubernetes) need_free_space "$CACHE" 3 "for the programs of the cluster"; get_kubernetes "$work" "$2" ;;
    gvisor) need_free_space "$CACHE" 3 "to compile $1"; get_gvisor "$work" ;;
    prometheus) get_static_programs prometheus "$work" "$2" prometheus ;; # Debian's cannot find pods by itself
    linters) get_static_programs linters "$work" "$2" shellcheck ruff actionlint ;;
    seaweedfs) get_static_programs seaweedfs "$work" "$2" weed ;;
    compose) get_static_programs compose "$work" "$2" docker-compose ;;
    mysql) get_mysql "$work" "$2" ;;
    containerd | registry | prometheus-3) get_debian "$1" "$work" ;;
    gateway-api) get_gateway_api "$work" ;;
    *) need_free_space "$CACHE" 3 "to compile $1"; go_build "$1" "$work" ;;
  esac
  [ "$1" != cert-manager ] || copy_definitions "$1" "$work" github.com/cert-manager/cert-manager deploy/crds
  rm -rf "$2"; mv "$work" "$2"
)

link_programs() { # folder
  local program
  mkdir -p "$CACHE/bin"
  for program in "$1"/bin/*; do [ ! -e "$program" ] || ln -sfn "$program" "$CACHE/bin/$(basename "$program")"; done
}

provide() { # name
  local target; target=$CACHE/packages/$1-$(version "$1")
  if [ ! -d "$target" ]; then
    exec 8>"$CACHE/packages/.$1.lock"; flock 8 # two checkouts share this cache
    [ -d "$target" ] || with_progress "$(title "$1")" get "$1" "$target"
    exec 8>&-
  fi
  link_programs "$target"
  ln -sfn "$(basename "$target")" "$CACHE/packages/$1"
}

mkdir -p "$CACHE/packages"
wanted=("${@:-${FIRST[@]}}"); [ "$#" -gt 0 ] || wanted=("${FIRST[@]}")
for name in "${wanted[@]}"; do
  case $name in
    kubernetes | containerd | registry | prometheus | prometheus-3 | linters | seaweedfs | compose | mysql) ;;
    *) [ -f "$HERE/programs/$name/go.mod" ] || die "there is no program '$name': see the first lines of programs.sh" ;;
  esac
done
pids=()
for name in "${wanted[@]}"; do provide "$name" & pids+=($!); done # they wait for the network, each for its own
status=0
for pid in "${pids[@]}"; do wait "$pid" || status=1; done
exit $status
