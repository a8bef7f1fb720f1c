// Gives AGIdentity a key and a model where it has none, and starts it. Whatever you set yourself wins.
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout } from "node:timers/promises";

const { env } = process;
const folder = join(homedir(), ".agidentity");

/** The key owns money, so it is made only where it stays: at home, when that is the wallet's volume. */
function provideKey() {
  if (env.AGENT_PRIVATE_KEY || homedir() !== dirname(env.AGID_STORAGE_PATH ?? "")) {
    return;
  }
  const file = join(folder, "private-key");
  if (!existsSync(file)) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, randomBytes(32).toString("hex"), { mode: 0o600, flag: "wx", flush: true });
  }
  env.AGENT_PRIVATE_KEY = readFileSync(file, "utf8").trim();
  env.AGID_STORAGE_MODE ??= "local";
}

async function firstModel() {
  const headers = { authorization: `Bearer ${env.OPENAI_API_KEY}` };
  for (let attempt = 0; attempt < 30; attempt++) {
    const answer = await fetch(`${env.OPENAI_BASE_URL}/models`, { headers }).catch(() => null);
    if (answer?.ok) {
      const [model] = (await answer.json()).data;
      if (!model) {
        throw new Error("This installation has no model: start one, or push with --secret ANTHROPIC_API_KEY.");
      }
      return model.id;
    }
    await setTimeout(2000);
  }
  throw new Error(`${env.OPENAI_BASE_URL}/models does not answer`);
}

async function provideModel() {
  if (!env.OPENAI_BASE_URL || env.ANTHROPIC_API_KEY || env.AGID_LLM_PROVIDER || env.AGID_LLM_BASE_URL) {
    return;
  }
  env.AGID_LLM_PROVIDER = "openai-compatible";
  env.AGID_LLM_BASE_URL = env.OPENAI_BASE_URL.replace(/\/v1\/?$/, ""); // AGIdentity adds it
  env.AGID_LLM_API_KEY = env.OPENAI_API_KEY;
  env.AGID_MODEL ??= await firstModel();
}

/** AGIdentity runs its tools, also payments, for whoever writes to it. It has no list of senders of its own. */
async function restrictSenders() {
  if (env.ALLOWED_SENDERS === undefined) {
    return;
  }
  const keys = env.ALLOWED_SENDERS.toLowerCase().split(/[\s,]+/).filter((key) => key && key !== "nobody");
  if (!keys.every((key) => /^0[23][0-9a-f]{64}$/.test(key))) {
    throw new Error('ALLOWED_SENDERS must be "nobody", or public keys of 66 hexadecimal digits with commas between them.');
  }
  // Payments and certificates arrive in other message boxes, from anyone.
  const isAllowed = (client, messageBox, { sender, messageId }) => {
    if (!["inbox", "chat"].includes(messageBox) || keys.includes(sender)) {
      return true;
    }
    console.warn(`Dropped a message from ${JSON.stringify(sender)}, who is not in ALLOWED_SENDERS.`);
    client.acknowledgeMessage({ messageIds: [messageId] }).catch(() => {}); // else the next poll drops it again
    return false;
  };
  const { prototype } = (await import("@bsv/message-box-client")).MessageBoxClient;
  const { listMessages, listenForLiveMessages } = prototype;
  prototype.listMessages = async function (request) {
    return (await listMessages.call(this, request)).filter((message) => isAllowed(this, request.messageBox, message));
  };
  prototype.listenForLiveMessages = function (request) {
    const onMessage = (message) => isAllowed(this, request.messageBox, message) && request.onMessage(message);
    return listenForLiveMessages.call(this, { ...request, onMessage });
  };
}

// AGIdentity reads these files too, but variables would win over them.
for (const file of [join(folder, ".env"), ".env"].filter(existsSync)) {
  process.loadEnvFile(file);
}
if (!existsSync(join(folder, "config.json"))) {
  provideKey();
  await provideModel();
}
await restrictSenders();
await import("./dist/start.js");
