// Holds a conversation of two turns with a tool: once with the defaults of the Vercel AI SDK, once with store: false. Prints a line for each.
import { createOpenAI } from '@ai-sdk/openai';
import { generateText, jsonSchema, stepCountIs, tool } from 'ai';

const [url, apiKey, model] = process.argv.slice(2);
const get_weather = tool({ inputSchema: jsonSchema({ type: 'object' }), execute: ({ city }) => `rain in ${city}` });

for (const providerOptions of [{}, { openai: { store: false } }]) {
  const settings = { model: createOpenAI({ baseURL: `${url}/v1`, apiKey })(model), tools: { get_weather }, stopWhen: stepCountIs(3), providerOptions };
  const question = { role: 'user', content: 'How is the weather?' };
  try {
    const first = await generateText({ ...settings, messages: [question] });
    const second = await generateText({ ...settings, messages: [question, ...first.response.messages, question] });
    console.log(JSON.stringify(second.text));
  } catch (error) {
    console.log(JSON.stringify(error.message));
  }
}
