// Answers with its TILL_ variables. /crash ends it, and so does the file /data/bad.
if (require('fs').existsSync('/data/bad')) process.exit(3);
console.log(`opened ${process.env.MANDALA_AGENT}`);
require('http').createServer((request, response) => {
  console.log(`request ${request.url}`);
  const variables = Object.entries(process.env).filter(([name]) => name.startsWith('TILL_'));
  response.end(`[${variables.sort().map((entry) => entry.join('='))}]`, () => request.url === '/crash' && process.exit(7));
}).listen(process.env.PORT);
process.on('SIGTERM', () => process.exit(0));
