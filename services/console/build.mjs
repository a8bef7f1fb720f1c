// Bundles the console with the manual. Usage: node build.mjs OUTDIR [DOCS]
import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';

/** The entry point of each page. */
const PAGES = { 'index.html': 'src/main.tsx', 'terminal.html': 'src/terminal/frame.ts' };

const source = import.meta.dirname;
if (!process.argv[2]) throw new Error('usage: node build.mjs OUTDIR [DOCS]');
const out = resolve(process.argv[2]);
const docs = resolve(process.argv[3] ?? join(source, '../../docs'));

/** @type {(path: string, content: string | Uint8Array) => Promise<void>} */
async function write(path, content) {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, content);
  await writeFile(`${path}.gz`, gzipSync(content, { level: 9 }));
}

/** The license texts of the packages in the bundle. @param {string[]} inputs */
async function notices(inputs) {
  const folders = new Set(inputs.flatMap((path) => /^node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
  const texts = [...folders].sort().map(async (folder) => {
    const text = await Promise.any(['LICENSE', 'LICENSE.txt', 'LICENSE.md'].map((name) => readFile(join(source, folder, name), 'utf8')));
    return `# ${folder.replace('node_modules/', '')}\n\n${text}`;
  });
  return (await Promise.all(texts)).join('\n\n');
}

/**
 * Writes a file of the manual, and returns its address. Browsers keep assets for a year, so the address has the content's hash.
 * @type {(content: string | Uint8Array, extension: string) => Promise<string>}
 */
async function publish(content, extension) {
  const address = `/assets/manual-${createHash('sha256').update(content).digest('hex').slice(0, 12)}${extension}`;
  await write(join(out, address), content);
  return address;
}

/** The constant that src/manual/files.ts reads. The pages are in the order in which the manual's first page links them. */
async function publishManual() {
  const files = (await readdir(docs, { recursive: true })).sort();
  const contents = await readFile(join(docs, 'README.md'), 'utf8');
  const pages = [];
  const texts = [];
  const pictures = [];
  for (const file of files.sort((a, b) => contents.indexOf(`(${a}`) - contents.indexOf(`(${b}`))) {
    if (/\.(svg|png)$/.test(file)) pictures.push([file, await publish(await readFile(join(docs, file)), extname(file))]);
    if (!file.endsWith('.md')) continue;
    const text = await readFile(join(docs, file), 'utf8');
    const page = { name: file.replace(/\.md$/, ''), title: /^# (.*)/m.exec(text)?.[1]?.replaceAll('`', '') ?? file };
    pages.push({ ...page, address: await publish(text, '.txt') });
    texts.push({ ...page, text });
  }
  return { pages, pictures, textsAddress: await publish(JSON.stringify(texts), '.json') };
}

await rm(join(out, 'assets'), { recursive: true, force: true });
const { outputFiles, metafile } = await build({
  absWorkingDir: source,
  entryPoints: [...Object.values(PAGES), 'src/icon.svg'],
  outdir: join(out, 'assets'),
  entryNames: '[name]-[hash]',
  loader: { '.svg': 'copy' },
  define: { MANUAL_FILES: JSON.stringify(JSON.stringify(await publishManual())) },
  bundle: true,
  splitting: true,
  minify: true,
  format: 'esm',
  target: 'es2022',
  jsx: 'automatic',
  jsxImportSource: 'preact',
  metafile: true,
  write: false,
});

await Promise.all(outputFiles.map((file) => write(file.path, file.contents)));
await write(join(out, 'licenses.txt'), await notices(Object.keys(metafile.inputs)));

const outputs = Object.entries(metafile.outputs);
const icon = outputs.find(([path]) => path.endsWith('.svg'))?.[0];
for (const [page, entry] of Object.entries(PAGES)) {
  const [script, { cssBundle }] = outputs.find(([, output]) => output.entryPoint === entry) ?? ['', {}];
  const addresses = { script, style: cssBundle, icon };
  const html = await readFile(join(source, 'src', page), 'utf8');
  const linked = Object.entries(addresses).reduce(
    (text, [name, path]) => text.replace(`{${name}}`, `/assets/${basename(path ?? '')}`),
    html,
  );
  await write(join(out, page), linked);
}
