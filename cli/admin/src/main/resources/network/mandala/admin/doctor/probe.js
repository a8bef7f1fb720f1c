// Runs in the doctor's own agents: node -e SCRIPT ACTION ARGUMENT... It prints one JSON object.
const fs = require("node:fs");
const http = require("node:http");
const net = require("node:net");
const os = require("node:os");
const dns = require("node:dns/promises");
const { setTimeout: sleep } = require("node:timers/promises");

const TIMEOUT_MILLIS = 3000;

// Waits for an answer, because a proxy may accept a connection that it cannot forward.
function answers(host, port) {
  return new Promise((resolve) => {
    const request = http.get({ host, port, agent: false, timeout: TIMEOUT_MILLIS }, () => resolve(true));
    request.on("timeout", () => request.destroy());
    request.on("error", () => resolve(false));
  });
}

// Three tries rule out a lost packet.
async function reach(target) {
  const [host, port] = target.split(":");
  const address = await dns.lookup(host).then((found) => found.address, () => null);
  if (!address) return "unresolved";
  for (let tries = 0; tries < 3; tries++) {
    if (await answers(address, port)) return "open";
    await sleep(500);
  }
  return "blocked";
}

function redis(text) {
  const { REDIS_HOST, REDIS_PORT, REDIS_PASSWORD } = process.env;
  const request = [["AUTH", REDIS_PASSWORD], ["SET", "doctor", text], ["GET", "doctor"], ["QUIT"]]
    .map((words) => `*${words.length}\r\n` + words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join(""));
  return new Promise((resolve, reject) => {
    let reply = "";
    const socket = net.connect({ host: REDIS_HOST, port: REDIS_PORT, timeout: 5 * TIMEOUT_MILLIS });
    socket.write(request.join(""));
    socket.on("data", (bytes) => (reply += bytes));
    socket.on("timeout", () => socket.destroy(new Error("the connection to Redis timed out")));
    socket.on("error", reject);
    socket.on("end", () => {
      const lines = reply.split("\r\n");
      const refusal = lines.find((line) => line.startsWith("-"));
      refusal ? reject(new Error(refusal)) : resolve({ text: lines[3] });
    });
  });
}

const actions = {
  read: (file) => ({ pod: os.hostname(), text: fs.existsSync(file) ? fs.readFileSync(file, "utf8") : "" }),
  write: (file, text) => (fs.writeFileSync(file, text, { flush: true }), { pod: os.hostname() }),
  reach: async (...targets) => ({ results: await Promise.all(targets.map(reach)) }),
  redis,
};

const [action, ...words] = process.argv.slice(1);
Promise.resolve()
  .then(() => actions[action](...words))
  .catch((error) => ({ error: error.message || error.code }))
  .then((result) => process.stdout.write(JSON.stringify(result), () => process.exit()));
