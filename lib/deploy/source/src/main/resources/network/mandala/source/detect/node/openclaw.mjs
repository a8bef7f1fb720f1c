// Tells OpenClaw how it is reached and which models there are. Runs at each start; whatever else you set in OpenClaw stays.
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout } from "node:timers/promises";

const file = join(homedir(), ".openclaw", "openclaw.json");

/** The models of this installation; none when the agent may not call them. */
async function models() {
  const { OPENAI_BASE_URL: address, OPENAI_API_KEY: key } = process.env;
  if (!address || !key) {
    return [];
  }
  for (let attempt = 1; ; attempt++) {
    try {
      const answer = await fetch(`${address}/models`, { headers: { authorization: `Bearer ${key}` } });
      if (answer.ok) {
        return (await answer.json()).data;
      }
      throw new Error(`status ${answer.status}`);
    } catch (error) {
      if (attempt === 30) {
        throw new Error(`${address}/models does not answer`, { cause: error });
      }
      await setTimeout(2000);
    }
  }
}

function gateway(before) {
  const origins = new Set(before.controlUi?.allowedOrigins);
  origins.add(new URL(process.env.MANDALA_URL).origin);
  return {
    mode: "local",
    bind: "lan",
    auth: { mode: "token", token: randomBytes(24).toString("hex") },
    ...before,
    port: Number(process.env.PORT),
    trustedProxies: process.env.MANDALA_TRUSTED_PROXIES?.split(","),
    // For visitors from the proxies' own network.
    allowRealIpFallback: true,
    controlUi: { ...before.controlUi, allowedOrigins: [...origins] },
  };
}

function provider(found) {
  return {
    baseUrl: "${OPENAI_BASE_URL}",
    apiKey: "${OPENAI_API_KEY}",
    api: "openai-completions",
    timeoutSeconds: 600,
    models: found.map(({ id, context_window: contextWindow }) => ({
      id,
      name: id,
      input: ["text"],
      contextWindow,
      compat: { supportsUsageInStreaming: true },
    })),
  };
}

const settings = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
settings.gateway = gateway(settings.gateway ?? {});
const found = await models();
if (found.length > 0) {
  settings.models = {
    mode: "merge",
    ...settings.models,
    providers: { ...settings.models?.providers, mandala: provider(found) },
  };
  const defaults = { ...settings.agents?.defaults };
  defaults.model ??= { primary: `mandala/${found[0].id}` };
  settings.agents = { ...settings.agents, defaults };
}
mkdirSync(dirname(file), { recursive: true });
writeFileSync(file, JSON.stringify(settings, null, 2), { mode: 0o600 });
