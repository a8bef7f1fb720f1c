# An OAuth client has a grant for the agent for members. Sourced after access.sh, not run.
# shellcheck shell=bash
OAUTH_URL=http://localhost:$BRIDGE_PORT/oauth
CONSOLE_URL=http://console.localhost:$HTTP_PORT
REDIRECT_URI=http://127.0.0.1/callback

# A refresh token works once, so the answer replaces grant.json.
get_tokens() { # options of curl...
  responds 200 --data "client_id=$(cat client.id)" "$@" "$OAUTH_URL/token" >/dev/null && mv reply.json grant.json
}

# The passkey's owner consents, as the console would.
create_grant() {
  local verifier challenge consent
  verifier=$(openssl rand -hex 32) && challenge=$(printf %s "$verifier" | openssl dgst -sha256 -binary | basenc --base64url | tr -d =) &&
    responds 201 -H 'Content-Type: application/json' --data "{\"redirect_uris\": [\"$REDIRECT_URI\"]}" "$OAUTH_URL/register" &&
    jq -r .client_id reply.json >client.id &&
    consent=$(curl -sS --fail --max-time 30 -o /dev/null -w '%{redirect_url}' --get --data-urlencode "resource=$MEMBERS_URL" \
      --data "response_type=code&client_id=$(cat client.id)&redirect_uri=$REDIRECT_URI&code_challenge=$challenge&code_challenge_method=S256" "$OAUTH_URL/authorize") &&
    passkey sign-in | jq -r .token >session.token &&
    responds 201 -H "$(bearer session.token)" -H "Origin: $CONSOLE_URL" -H 'Content-Type: application/json' --data "{\"request\": \"${consent#*request=}\"}" \
      "$CONSOLE_URL/v2/projects/kept/grants" &&
    get_tokens --data "grant_type=authorization_code&code_verifier=$verifier&$(grep -oE 'code=[A-Za-z0-9_-]+' reply.json)"
}

grant_opens_the_agent() {
  eventually get_tokens --data "grant_type=refresh_token&refresh_token=$(jq -r .refresh_token grant.json)" && jq -r .access_token grant.json >access.token &&
    eventually responds 200 -H "$(bearer access.token)" --data "one two" "$MEMBERS_URL" && holds '.caller | startswith("key:")' reply.json
}
