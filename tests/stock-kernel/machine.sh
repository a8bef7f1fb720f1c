# Boots the virtual machine, joins it to the local cluster, and removes it. Sourced by test.sh, not run.
# shellcheck shell=bash
# Without random addresses QEMU translates each program only once, and clearing memory is slow. No check depends on these.
FASTER="norandmaps init_on_alloc=0 transparent_hugepage=never mitigations=off"

as_user() { # user, a command for the shell
  in_netns ssh -F none -i "$STATE/ssh-key" -o BatchMode=yes -o UserKnownHostsFile="$STATE/known-hosts" -o ConnectTimeout=60 -o ServerAliveInterval=60 \
    -o ControlMaster=auto -o ControlPath="$RUN/ssh-%r" -o ControlPersist=yes "$1@127.0.0.1" "${@:2}"
}

on_machine() { as_user root "$@"; }

# The machine takes the place of a worker's programs at the end of the worker's link.
bridge_worker_link() {
  local link
  in_netns ip link set lo up
  in_netns ip link add name bridge0 up type bridge
  in_netns ip tuntap add tap0 mode tap
  for link in "$NODE_LINK" tap0; do in_netns ip link set "$link" master bridge0 up; done
}

# The first network card carries only SSH. The processor has no AVX, which is slow to emulate.
boot() { # Debian's folder
  launch qemu nsenter --net=/run/netns/"$NETNS" qemu-system-x86_64 -nodefaults -display none -serial stdio -no-reboot \
    -accel tcg,tb-size=1024 -cpu Nehalem -smp 1 -m 4096 -kernel "$1/vmlinuz" -initrd "$1/initrd.img" \
    -append "root=/dev/vda rw rootflags=noinit_itable console=ttyS0 quiet panic=-1 net.ifnames=0 $FASTER systemd.default_timeout_start_sec=600" \
    -drive "file=$STATE/disk,format=raw,if=virtio,cache=unsafe" -drive "file=$STATE/swap,format=raw,if=virtio,cache=unsafe" -device virtio-rng-pci \
    -netdev user,id=ssh,restrict=on,hostfwd=tcp:127.0.0.1:22-:22 -device virtio-net-pci,netdev=ssh,romfile= \
    -netdev tap,id=node,ifname=tap0,script=no,downscript=no -device virtio-net-pci,netdev=node,romfile=
  wait_for "the boot of the virtual machine" 600 qemu on_machine true
}

start_machine() {
  local debian
  command -v qemu-system-x86_64 || "$HERE/packages.sh" qemu-system-x86
  command -v ssh || "$HERE/packages.sh" openssh-client
  command -v mke2fs || "$HERE/packages.sh" e2fsprogs
  debian=$("$TESTS/debian-root.sh")
  need_free_space "$CACHE" 5 "for the virtual machine's disk"
  install -d -m 700 "$STATE"
  make_worker_keys
  make_disks "$debian"
  link_worker
  bridge_worker_link
  boot "$debian"
}

# The node has its taint before it has a kubelet, so no other pod ever lands on it.
join_cluster() {
  register_worker "taints: [{key: stock-kernel, effect: NoSchedule}]"
  on_machine "MANDALA_CACHE=${CACHE@Q} MANDALA_STATE=${CONTROL_PLANE_STATE@Q} /opt/mandala/tests/stock-kernel/start-node.sh $NODE_NAME"
}

start_webhook() {
  (cd "$STATE/pki" && issue webhook /CN=stock-kernel IP:127.0.0.1)
  launch webhook nsenter --net=/run/netns/"${NETNS%-worker-*}" env -C "$CHECKOUT" \
    socat "OPENSSL-LISTEN:9449,bind=127.0.0.1,fork,reuseaddr,verify=0,cert=$STATE/pki/webhook.crt,key=$STATE/pki/webhook.key" EXEC:tests/stock-kernel/admit-pod.sh
  apply -f - <<K
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: stock-kernel}
webhooks:
- name: stock-kernel.mandala.network
  clientConfig: {url: "https://127.0.0.1:9449", caBundle: $(base64 -w0 "$STATE/pki/ca.crt")}
  rules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: In, values: [$(list mandala-{project,build}-{"$PROJECT","$NEIGHBOR"})]}
  admissionReviewVersions: [v1]
  timeoutSeconds: 30
  sideEffects: None
K
}

create_projects() {
  local project
  start_webhook
  mandala image push "$STATE/busybox.tar" --name "${IMAGE##*/}"
  "$HERE/import-images.sh" "$STATE/busybox.image" # for a pod that has no login to the registry
  for project in "$PROJECT" "$NEIGHBOR"; do
    mandala project create "$project" --timeout 5m
    kubectl patch project "$project" --type merge --patch "spec: {isolation: {nodeSelector: {kubernetes.io/hostname: $NODE_NAME}}}"
  done
}

keep_logs() {
  local folder=$CACHE/logs/stock-kernel
  rm -rf "$folder"; cp -R "$STATE/logs" "$folder" || return 0
  on_machine "dmesg; tail -n 2000 $GUEST_STATE/logs/*" >"$folder/node.log" || true
  say "the machine's logs are kept in $folder"
}

# Kubernetes deletes the pods of a node that is gone, but not its volumes.
remove_machine() {
  kubectl delete project "$PROJECT" "$NEIGHBOR" --ignore-not-found --wait=false
  kubectl delete mutatingwebhookconfiguration stock-kernel --ignore-not-found
  delete_outsider
  end qemu webhook unpack
  clean_up_worker
  rm -rf --one-file-system "$STATE"
  kubectl delete node "$NODE_NAME" --ignore-not-found
  kubectl delete project "$PROJECT" "$NEIGHBOR" --ignore-not-found --timeout 5m
  kubectl get persistentvolumes -o "jsonpath={.items[?(@.spec.claimRef.namespace=='mandala-project-$PROJECT')].metadata.name}" |
    xargs -r kubectl delete persistentvolume --ignore-not-found --timeout 2m
}
