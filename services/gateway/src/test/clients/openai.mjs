// What programs do with the published client. It reads lines of JSON and answers each with a line.
import { createInterface } from 'node:readline'
import OpenAI from 'openai'

async function flow(stream) {
  const answer = { text: '', pieces: 0 }
  for await (const event of stream) {
    const choice = event.choices[0]
    const piece = choice?.delta?.content ?? choice?.text
    if (piece) {
      answer.text += piece
      answer.pieces++
    }
    answer.finish = choice?.finish_reason ?? answer.finish
    answer.usage = event.usage ?? answer.usage
  }
  return answer
}

const operations = {
  models: async client => {
    const ids = []
    for await (const model of client.models.list()) ids.push(model.id)
    return { ids, one: (await client.models.retrieve(ids[0])).id }
  },
  chat: (client, body) => client.chat.completions.create(body),
  chatStream: async (client, body) => flow(await client.chat.completions.create({ ...body, stream: true })),
  complete: (client, body) => client.completions.create(body),
  completeStream: async (client, body) => flow(await client.completions.create({ ...body, stream: true })),
  embed: (client, body) => client.embeddings.create(body),
  async timedChat(client, body) {
    const start = performance.now()
    const stream = client.chat.completions.stream(body)
    let firstMillis
    stream.once('content', () => (firstMillis = performance.now() - start))
    const text = await stream.finalContent()
    return { text, firstMillis, millis: performance.now() - start }
  },
  async leave(client, body) {
    const stream = await client.chat.completions.create({ ...body, stream: true })
    for await (const event of stream) return { first: event.choices[0].delta }
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const { op, url, key, body } = JSON.parse(line)
  let requests = 0
  const client = new OpenAI({
    baseURL: url + '/v1',
    apiKey: key,
    fetch: (...request) => {
      requests++
      return fetch(...request)
    }
  })
  try {
    console.log(JSON.stringify(await operations[op](client, body)))
  } catch (error) {
    const { status, code, type, param, message } = error
    console.log(JSON.stringify({ raised: error.constructor.name, status, code, type, param, message, requests }))
  }
}
process.exit(0)
