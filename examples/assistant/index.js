// An AI agent: answers the question in a POST request with a model of the installation.
// --models gives it the gateway's address, a key and a daily budget in satoshis. `mandala demo` runs it with a real model.
//
//   mandala agent push examples/assistant --project demo --name my-assistant --models=5000 --env MODEL=tiny
//   curl --fail --data "What is a lighthouse for?" http://my-assistant.demo.localhost:8080/
const http = require('node:http');
const { text } = require('node:stream/consumers');

const { OPENAI_BASE_URL, OPENAI_API_KEY, MODEL, PORT } = process.env;
const MAX_QUESTION_BYTES = 4000;

/**
 * @param {string} question
 * @returns {Promise<string>}
 */
async function ask(question) {
  const response = await fetch(`${OPENAI_BASE_URL}/chat/completions`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${OPENAI_API_KEY}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({
      model: MODEL,
      temperature: 0,
      max_tokens: 150,
      messages: [
        { role: 'system', content: 'You are a helpful assistant. Answer in one short sentence.' },
        { role: 'user', content: question },
      ],
    }),
  });
  const completion = await response.json();
  if (!response.ok) throw new Error(completion.error.message);
  return completion.choices[0].message.content;
}

const server = http.createServer(async (request, response) => {
  response.setHeader('Content-Type', 'text/plain; charset=utf-8');
  const bytes = Number(request.headers['content-length']);
  if (request.method !== 'POST') {
    response.end('POST a question to this address.\n');
  } else if (!(bytes > 0 && bytes <= MAX_QUESTION_BYTES)) {
    response.writeHead(400).end(`Send a question of 1 to ${MAX_QUESTION_BYTES} bytes, with a Content-Length.\n`);
  } else {
    try {
      response.end(`${await ask(await text(request))}\n`);
    } catch (error) {
      response.writeHead(502).end(`The model did not answer. ${error}\n`);
    }
  }
});

server.listen(PORT);
process.on('SIGTERM', () => server.close());
