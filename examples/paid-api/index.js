// An agent that earns 10 satoshis for each call, without any code for payments. It counts the words of a POST request.
// Others get 402 until they pay; members of its project call it for free.
//
//   mandala agent push examples/paid-api --project demo --name words --price 10
//   curl --silent --write-out ' %{http_code}\n' --data "one two" http://words.demo.localhost:8080/
//   TOKEN=$(mandala token create --project demo --role caller)
//   curl --fail --header "Authorization: Bearer $TOKEN" --data "one two" http://words.demo.localhost:8080/
const http = require('node:http');
const { text } = require('node:stream/consumers');

const MAX_BYTES = 100_000;

const server = http.createServer(async (request, response) => {
  const body = Number(request.headers['content-length']) <= MAX_BYTES ? await text(request).catch(() => null) : null;
  if (body === null) {
    response.writeHead(400).end(`Send a text of at most ${MAX_BYTES} bytes with POST.\n`);
    return;
  }
  const answer = {
    words: body.split(/\s+/).filter(Boolean).length,
    // Mandala sets these headers, and removes those that a caller sends.
    caller: request.headers['mandala-caller'],
    paidSatoshis: Number(request.headers['mandala-paid-satoshis'] ?? 0),
  };
  response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(answer));
});

server.listen(process.env.PORT);
process.on('SIGTERM', () => server.close());
