# An agent follows a Git server, which runs inside the cluster's network namespace and has its files outside the cluster.
# Sourced after upgrade.sh, not run.
# shellcheck shell=bash
GIT_PORT=19418
GIT_URL=http://$NODE_IP:$GIT_PORT/site.git

stop_git_server() { [ ! -f "$WORK/git.pid" ] || { kill "$(cat "$WORK/git.pid")" || true; rm "$WORK/git.pid"; }; }

start_git_server() {
  git init --quiet --initial-branch main site || return 1
  nsenter "--net=/run/netns/$NETNS" node "$CHECKOUT/tests/release/git-server.mjs" "$WORK/site" "$NODE_IP" "$GIT_PORT" >git.log 2>&1 &
  echo $! >git.pid
  within 60 git -c http.proxy= ls-remote "$GIT_URL" || { tail git.log; return 1; }
}

commit_site() { # text that the agent answers, which is also the commit's subject
  write_program site "$1" && git -C site add . &&
    git -C site -c user.name=ada -c user.email=ada@example.test commit --quiet --no-gpg-sign --message "$1"
}

# The agent polls so rarely that only the webhook deploys a commit.
create_git_agent() {
  commit_site "the first commit" && mandala agent push "$GIT_URL" --project kept --name site --branch main --poll 24h &&
    mandala agent webhook site --project kept -o json >webhook.json
}

serves_the_last_commit() { answers site.kept.localhost/ "$(git -C site log -1 --format=%s)"; }

deliver_webhook() {
  curl -sS --fail --max-time 30 -H "X-Gitlab-Token: $(jq -r .secret webhook.json)" -H 'Content-Type: application/json' \
    --data "{\"ref\": \"refs/heads/main\", \"after\": \"$(git -C site rev-parse HEAD)\"}" "http://localhost:$BRIDGE_PORT$(jq -r .path webhook.json)"
}

follows_a_commit() { commit_site "$1" && eventually deliver_webhook && eventually serves_the_last_commit; } # text
