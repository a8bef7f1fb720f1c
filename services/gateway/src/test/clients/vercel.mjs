// Holds a conversation of two turns with a tool, with the defaults of the Vercel AI SDK: once whole and once streamed. Prints the last answer of each.
import { createOpenAI } from '@ai-sdk/openai';
import { generateText, jsonSchema, stepCountIs, streamText, tool } from 'ai';

const [url, apiKey, model] = process.argv.slice(2);
const get_weather = tool({ inputSchema: jsonSchema({ type: 'object' }), execute: ({ city }) => `rain in ${city}` });
const settings = { model: createOpenAI({ baseURL: `${url}/v1`, apiKey })(model), tools: { get_weather }, stopWhen: stepCountIs(3) };
const question = { role: 'user', content: 'How is the weather?' };

for (const ask of [generateText, streamText]) {
  try {
    const first = await ask({ ...settings, messages: [question] });
    const second = await ask({ ...settings, messages: [question, ...(await first.responseMessages), question] });
    console.log(JSON.stringify(await second.text));
  } catch (error) {
    console.log(JSON.stringify(error.message));
  }
}
