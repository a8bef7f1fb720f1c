// A chat page that asks a model of the installation. It needs no packages.
const { readFileSync } = require('node:fs');
const http = require('node:http');
const { json } = require('node:stream/consumers');

const { OPENAI_BASE_URL, OPENAI_API_KEY, MODEL, PORT } = process.env;
const SYSTEM_PROMPT = process.env.SYSTEM_PROMPT || 'You are a helpful assistant. Answer briefly.';
const MAX_TOKENS = Number(process.env.MAX_TOKENS || 200);
const MAX_BODY_BYTES = 8000;
const PAGE = readFileSync(`${__dirname}/page.html`);

if (!Number.isInteger(MAX_TOKENS) || MAX_TOKENS < 1 || MAX_TOKENS > 2048) {
  console.error('Error: MAX_TOKENS must be a whole number from 1 to 2048. Correct or remove this variable.');
  process.exit(1);
}

async function call(path, body) {
  if (!OPENAI_BASE_URL) throw new Error('This agent has no access to models: deploy it with models.');
  const response = await fetch(OPENAI_BASE_URL + path, {
    method: body ? 'POST' : 'GET',
    headers: { Authorization: `Bearer ${OPENAI_API_KEY}`, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  const result = await response.json();
  if (!response.ok) throw new Error(result.error.message);
  return result;
}

async function ask(text) {
  const model = MODEL || (await call('/models')).data[0]?.id;
  if (!model) throw new Error('This installation serves no model.');
  const { choices, usage } = await call('/chat/completions', {
    model,
    max_tokens: MAX_TOKENS,
    messages: [
      { role: 'system', content: SYSTEM_PROMPT },
      { role: 'user', content: text },
    ],
  });
  console.log(`Answered with ${model}: ${usage.total_tokens} tokens, ${usage.cost_msat / 1000} sat`);
  return { answer: choices[0].message.content, model, tokens: usage.total_tokens, costMillisatoshis: usage.cost_msat };
}

async function answer(request) {
  const fits = Number(request.headers['content-length']) <= MAX_BODY_BYTES;
  const text = fits && (await json(request).catch(() => null))?.text;
  if (typeof text !== 'string' || !text.trim()) {
    return [400, { error: `Send {"text": "your question"}, in at most ${MAX_BODY_BYTES} bytes.` }];
  }
  try {
    return [200, await ask(text)];
  } catch (error) {
    console.error(`The model did not answer: ${error.message}`);
    return [502, { error: error.message }];
  }
}

const server = http.createServer(async (request, response) => {
  if (request.method === 'POST' && request.url === '/ask') {
    const [status, body] = await answer(request);
    response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
  } else {
    response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8' }).end(PAGE);
  }
});

server.listen(PORT, () => console.log(`Listening on ${server.address().port}`));
process.on('SIGTERM', () => server.close());
