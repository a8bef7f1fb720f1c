// Prints what the tool "add" of an MCP server makes of 19 and 23. Usage: node mcp.mjs URL TOKEN
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import './localhost.mjs';

const client = new Client({ name: 'test', version: '1.0.0' });
const [url, token] = process.argv.slice(2);
await client.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers: { Authorization: `Bearer ${token}` } } }));
const { content } = await client.callTool({ name: 'add', arguments: { a: 19, b: 23 } });
console.log(Number(content[0].text));
await client.close();
