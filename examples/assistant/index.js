// An AI agent: answers the question in a POST request with a model of the installation, and a clock as its tool.
// The response has a header Tool-Call for each call of that tool.
// --models gives it the gateway's address, a key and a daily budget in satoshis. `mandala demo` runs it with a real model.
//
//   mandala agent push examples/assistant --project demo --name my-assistant --models=5000 --env MODEL=tiny
//   curl --fail --data "What is a lighthouse for?" http://my-assistant.demo.localhost:8080/
const http = require('node:http');
const { text } = require('node:stream/consumers');

const { OPENAI_BASE_URL, OPENAI_API_KEY, MODEL, PORT } = process.env;
const MAX_QUESTION_BYTES = 4000;
const MAX_STEPS = 4;

const TOOL = {
  name: 'current_time',
  description: 'Get the current time in a time zone.',
  parameters: {
    type: 'object',
    properties: { time_zone: { type: 'string', description: 'An IANA name, such as Europe/Paris' } },
    required: ['time_zone'],
  },
};

/**
 * A model can ask for anything, so it is told of its mistakes.
 * @param {{name: string, arguments: string}} call
 * @returns {string}
 */
function runTool(call) {
  if (call.name !== TOOL.name) return 'Error: there is no such tool.';
  try {
    const timeZone = String(JSON.parse(call.arguments).time_zone);
    return new Date().toLocaleString('en-US', { timeZone, weekday: 'long', hour: 'numeric', minute: '2-digit' });
  } catch {
    return 'Error: time_zone must be an IANA name.';
  }
}

/**
 * @param {object[]} messages
 * @param {object[] | undefined} tools
 * @returns {Promise<{content: string | null, tool_calls?: {id: string, function: {name: string, arguments: string}}[]}>}
 */
async function complete(messages, tools) {
  const response = await fetch(`${OPENAI_BASE_URL}/chat/completions`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${OPENAI_API_KEY}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ model: MODEL, temperature: 0, max_tokens: 150, messages, tools }),
  });
  const completion = await response.json();
  // A model without tools can still answer from what it knows.
  if (tools && completion.error?.param === 'tools') return complete(messages, undefined);
  if (!response.ok) throw new Error(completion.error.message);
  return completion.choices[0].message;
}

/**
 * Runs the tools that the model calls, until it answers.
 * @param {string} question
 * @returns {Promise<{answer: string, calls: string[]}>}
 */
async function ask(question) {
  /** @type {object[]} */
  const messages = [
    { role: 'system', content: 'You are a helpful assistant. Answer in one short sentence.' },
    // Without this example, a small model calls its tool for every question.
    { role: 'user', content: 'What is an anchor for?' },
    { role: 'assistant', content: 'An anchor keeps a ship in place.' },
    { role: 'user', content: question },
  ];
  const calls = [];
  for (let step = 0; step < MAX_STEPS; step++) {
    const message = await complete(messages, [{ type: 'function', function: TOOL }]);
    if (!message.tool_calls?.length) return { answer: message.content ?? '', calls };
    messages.push(message);
    for (const call of message.tool_calls) {
      const result = runTool(call.function);
      messages.push({ role: 'tool', tool_call_id: call.id, content: result });
      calls.push(`${call.function.name}(${call.function.arguments}) returned ${result}`);
    }
  }
  throw new Error(`It still called tools after ${MAX_STEPS} steps.`);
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
      const { answer, calls } = await ask(await text(request));
      // A header holds only printable ASCII.
      response.setHeader('Tool-Call', calls.map((call) => call.replace(/[^ -~]+/g, ' ')));
      response.end(`${answer}\n`);
    } catch (error) {
      response.writeHead(502).end(`The model did not answer. ${error}\n`);
    }
  }
});

server.listen(PORT);
process.on('SIGTERM', () => server.close());
