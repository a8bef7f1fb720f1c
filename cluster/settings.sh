# The facts of the local cluster: names, addresses and ports, in one place. Sourced after lib.sh, not run.
# shellcheck shell=bash disable=SC2034
NETNS=mandala           # the network namespace that everything runs in
NODE_NAME=local
NODE_CPUS=6             # what pods may request together, also on a machine with fewer
KUBERNETES_MEMORY_MIB=900 # kept from pods, for the control plane and the node's programs
HOST_LINK=mandala0      # the host's end of the one cable into it
NODE_LINK=uplink0       # the node's end
HOST_IP=10.40.0.1
CONTROL_PLANE_IP=10.40.0.2
NODE_IP=$CONTROL_PLANE_IP
WORKER_NETWORK=10.40.1  # worker-N has the address N in it, and pods in 10.42.N.0/24
LINK_CIDR=10.40.0.0/30
POD_CIDR=10.42.0.0/16
NODE_POD_CIDR=10.42.0.0/24 # what the controller manager gives to the first node
SERVICE_CIDR=10.43.0.0/16
API_SERVICE_IP=10.43.0.1
DNS_SERVICE_IP=10.43.0.10
REGISTRY=10.43.0.20:5000 # a fixed service address; the registry itself is installed by the chart
CLUSTER_DOMAIN=cluster.local

HTTP_PORT=${MANDALA_HTTP_PORT:-8080}   # on the host's loopback address, forwarded to port 8080 of the node
HTTPS_PORT=${MANDALA_HTTPS_PORT:-8443} # the same for 8443
BRIDGE_PORT=${MANDALA_BRIDGE_PORT:-7777} # forwarded to the signed bridge
BRIDGE=10.43.0.22:7777 # a fixed service address; the bridge itself is installed by the chart

RUN=/run/mandala # sockets and pid files: gone after a reboot, as they should be
KUBECONFIG_FILE=$STATE/pki/admin.kubeconfig
CONTAINERD_SOCKET_IN_RUN=node/run/containerd/containerd.sock
CONTAINERD_SOCKET=$RUN/$CONTAINERD_SOCKET_IN_RUN # how the host sees it
LOCK=/run/mandala-cluster.lock

workers() { [ ! -d "$STATE/workers" ] || ls "$STATE/workers"; } # the names of all nodes but the first

# A cluster that release 45642b3 made goes on with the programs that it was made with.
is_of_earlier_release() { [ -d "$STATE/cilium" ]; }
if is_of_earlier_release; then BIN=$CACHE/programs/bin; fi

# "mandala server up" writes this file. The cluster then holds a provider's tenants, and only server.sh may start or delete it.
SERVER_SETTINGS=$STATE/server.properties
SERVER_HOME=/var/lib/mandala-server # the package and the downloads
is_server() { [ -f "$SERVER_SETTINGS" ]; }
if is_server; then
  export MANDALA_CACHE=$SERVER_HOME/cache
  CACHE=$MANDALA_CACHE BIN=$MANDALA_CACHE/bin HTTP_PORT=80 HTTPS_PORT=443 BRIDGE_PORT=7777
  report_steps_as "$MANDALA_COMMAND_PID" # in that cache
  [ -n "${MANDALA_SERVER:-}" ] || case ${0##*/} in
    start.sh | stop.sh | complete.sh | nodes.sh | test*.sh | provide-test-images.sh | metadata-stand-in.sh)
      die "this machine is a server, so its cluster is left as it is: use mandala server up, status or down" ;;
    provide-images.sh) exit 0 ;; # a server pulls the public images
  esac
fi

# shellcheck source=debian-host.sh
. "$LIB/debian-host.sh"

export CONTAINERD_ADDRESS=$CONTAINERD_SOCKET CONTAINERD_NAMESPACE=k8s.io # what ctr talks to
