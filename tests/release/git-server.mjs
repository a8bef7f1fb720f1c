// Serves one repository for reading, by Git's smart HTTP protocol.
// Usage: node git-server.mjs REPOSITORY ADDRESS PORT
import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { createGunzip } from 'node:zlib';

const [repository, address, port] = process.argv.slice(2);

function uploadPack(response, ...options) {
  const git = spawn('git', ['upload-pack', '--stateless-rpc', ...options, repository], { stdio: ['pipe', 'pipe', 'inherit'] });
  git.stdout.pipe(response);
  return git.stdin;
}

createServer((request, response) => {
  if (request.method === 'GET') {
    response.setHeader('content-type', 'application/x-git-upload-pack-advertisement');
    response.write('001e# service=git-upload-pack\n0000');
    uploadPack(response, '--advertise-refs');
  } else {
    response.setHeader('content-type', 'application/x-git-upload-pack-result');
    const body = request.headers['content-encoding'] === 'gzip' ? request.pipe(createGunzip()) : request;
    body.pipe(uploadPack(response));
  }
}).listen(Number(port), address);
