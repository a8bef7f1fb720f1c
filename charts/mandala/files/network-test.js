// The pods of the network test of `mandala install`. The argument is the role: server, control or isolated.
const net = require("node:net");
const { setTimeout: sleep } = require("node:timers/promises");

const PORTS = { open: 8080, ingress: 8081, egress: 8082 };
const host = process.env.MANDALA_TEST_SERVICE_HOST;
const role = process.argv.at(-1);

// Waits for the greeting, because a proxy may accept a connection that it cannot forward.
function reaches(port) {
  return new Promise((resolve) => {
    const socket = net.connect({ host, port, timeout: 3000 });
    socket.on("data", () => resolve(true));
    socket.on("timeout", () => socket.destroy());
    socket.on("error", () => resolve(false));
    socket.on("close", () => resolve(false));
  });
}

async function findProblems() {
  const [open, ingress, egress] = await Promise.all(Object.values(PORTS).map(reaches));
  if (!open || (role === "control" && !(ingress && egress))) {
    return ["inconclusive: an allowed connection to Service mandala-test failed"];
  }
  return Object.entries({ ingress, egress })
    .filter(([, reached]) => reached && role === "isolated")
    .map(([direction]) => `${direction} NetworkPolicies are not enforced, so tenants are not isolated`);
}

// Retries while the server starts and the policies take effect. Three passes in a row rule out a lost packet.
async function check() {
  const deadline = Date.now() + (role === "control" ? 120_000 : 30_000);
  for (let passes = 0; passes < 3; await sleep(1000)) {
    const problems = await findProblems();
    passes = problems.length ? 0 : passes + 1;
    if (problems.length && Date.now() > deadline) {
      console.error(problems.join("\n"));
      process.exit(1);
    }
  }
}

if (role === "server") {
  for (const port of Object.values(PORTS)) {
    net.createServer((socket) => socket.on("error", () => {}).end("ok")).listen(port);
  }
} else if (host) {
  check();
} else {
  console.error("inconclusive: the pod started before Service mandala-test existed; run the test again");
  process.exit(1);
}
