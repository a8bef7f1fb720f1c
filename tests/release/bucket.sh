# A real S3 server inside a network namespace, with its files outside the cluster. Sourced by restore.sh and standby.sh, not run.
# shellcheck shell=bash
S3_PORT=18333

stop_bucket() { [ ! -f "$WORK/weed.pid" ] || { kill "$(cat "$WORK/weed.pid")"; tail --pid "$(cat "$WORK/weed.pid")" -f /dev/null; rm "$WORK/weed.pid"; }; }

bucket_settings() { printf '%s\n' "S3_URL=$1" S3_ACCESS_KEY_ID=id S3_SECRET_ACCESS_KEY=secret; }

# Call it in the background: that process becomes the server.
serve_s3() { # folder, network namespace, address
  mkdir -p "$1/weed"
  echo '{"identities": [{"name": "test", "actions": ["Admin"], "credentials": [{"accessKey": "id", "secretKey": "secret"}]}]}' >"$1/s3.json"
  exec nsenter "--net=$2" "$CACHE/bin/weed" server -dir="$1/weed" -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.peers=none -master.telemetry=false \
    -master.volumeSizeLimitMB=1024 -volume.max=50 -volume.port=18334 -volume.preStopSeconds=0 \
    -s3 -s3.config="$1/s3.json" -s3.ip.bind="$3" -s3.port="$S3_PORT" -s3.port.iceberg=0
}

put_bucket() { # URL, command that runs curl...
  "${@:2}" curl -sS --fail --noproxy '*' --aws-sigv4 aws:amz:us-east-1:s3 --user id:secret -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' -X PUT "$1"
}

start_bucket() {
  "$HERE/programs.sh" seaweedfs || return 1
  [ -f bucket.env ] || { bucket_settings "http://$NODE_IP:$S3_PORT/backups"; echo "ENCRYPTION_KEY=$(openssl rand -hex 32)"; } >bucket.env
  serve_s3 "$WORK" "/run/netns/$NETNS" "$NODE_IP" >weed.log 2>&1 &
  echo $! >weed.pid
  within 120 curl -sS --fail --noproxy '*' "http://$NODE_IP:$S3_PORT/healthz" || { tail weed.log; return 1; }
}

create_bucket() { start_bucket && within 60 put_bucket "http://$NODE_IP:$S3_PORT/backups"; }

add_bucket_secret() { kubectl -n "$1" create secret generic bucket --from-env-file bucket.env; }

# A tenant's own bucket would have a public address, which needs no policy.
let_the_tenant_reach_the_bucket() {
  kubectl -n mandala-project-kept apply -f - <<K
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: test-bucket}
spec:
  podSelector: {matchLabels: {mandala.network/bucket: "true"}}
  policyTypes: [Egress]
  egress: [{to: [{ipBlock: {cidr: $NODE_IP/32}}], ports: [{port: $S3_PORT}]}]
K
}

# Its volume loses the backup, so only the bucket can give it back.
restores_a_database_from_the_bucket() {
  local copy entries=http://guestbook.kept.localhost:$HTTP_PORT/entries
  add_bucket_secret mandala-project-kept && let_the_tenant_reach_the_bucket &&
    kubectl -n mandala-project-kept patch agent guestbook --type merge -p '{"spec": {"databases": {"mysql": {"backup": {"s3Secret": "bucket", "schedule": "0 0 29 2 *"}}}}}' &&
    copy=$(mandala database backup guestbook mysql) && rm "$STATE"/volumes/*_mandala-project-kept_guestbook-mysql-backups/"$copy" &&
    curl -sS --fail --data "too late" "$entries" && mandala database restore guestbook mysql --from "$copy" &&
    eventually answers guestbook.kept.localhost/entries "written before the backup" && ! answers guestbook.kept.localhost/entries "too late"
}

back_up_to_the_bucket() {
  echo 'backup: {schedule: "0 0 29 2 *", ledger: {schedule: "0 0 29 2 *"}, s3Secret: bucket}' >backup.yaml &&
    add_bucket_secret mandala-system && install -f backup.yaml && mandala backup run --timeout 10m &&
    mandala project create later && mandala ledger credit later 777 --reason "after the full backup" && mandala backup run --ledger --timeout 10m
}

has_the_later_ledger() { mandala project get later && mandala ledger entries later | grep "after the full backup"; }
