// An agent that says who called it, and which credentials it could see.
import { createServer } from 'node:http';

createServer(({ url, headers }, response) => {
  response.writeHead(200, { 'content-type': 'text/plain', 'cache-control': 'no-store' });
  response.end(`${headers['mandala-caller'] ?? 'anybody'} at ${url} with ${headers.authorization ?? headers.cookie ?? 'no credential'}`);
}).listen(process.env.PORT);
