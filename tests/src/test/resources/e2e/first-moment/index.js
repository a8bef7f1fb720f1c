// Tries the addresses of TARGETS over and over from its first moment on, and tells which of them ever answered.
// It ends some seconds after the first of them has answered, which shows that its network policy is in force.
const http = require('node:http');
const net = require('node:net');

const SECONDS = 3;
const targets = (process.env.TARGETS || '').split(',').filter(Boolean);
const reached = new Set((process.env.REACHED || '').split('\n').filter(Boolean));
const tries = new Map(targets.map(target => [target, 0]));
let until = Infinity;

function attempt(target) {
  if (reached.has(targets[0])) until = Math.min(until, Date.now() + SECONDS * 1000);
  if (Date.now() > until) return;
  tries.set(target, tries.get(target) + 1);
  const [host, port] = target.split(':');
  const socket = net.connect({host, port: Number(port), timeout: 200});
  const again = () => { socket.destroy(); setTimeout(attempt, 5, target); };
  socket.on('connect', () => { reached.add(target); again(); }).on('timeout', again).on('error', again);
}

for (const target of targets) attempt(target);
http.createServer((request, response) => {
  const isOver = Date.now() > until + 1000;
  response.writeHead(isOver ? 200 : 503);
  response.end(isOver ? JSON.stringify({reached: [...reached], tries: Object.fromEntries(tries)}) : 'still trying');
}).listen(process.env.PORT || 8080);
