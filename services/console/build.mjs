// Bundles the console with the manual. Usage: node build.mjs OUTDIR [DOCS]
import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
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

/** A page or a drawing of the manual. Browsers keep assets for a year, so its address has its hash. @param {string} file */
async function manualFile(file) {
  const text = await readFile(join(docs, file), 'utf8');
  return {
    name: file.replace(/\.md$/, ''),
    text,
    asset: `/assets/manual-${createHash('sha256').update(text).digest('hex').slice(0, 12)}.${file.endsWith('.svg') ? 'svg' : 'txt'}`,
  };
}

const manual = await Promise.all(
  (await readdir(docs, { recursive: true }))
    .filter((file) => /\.(md|svg)$/.test(file))
    .sort()
    .map(manualFile),
);

const { outputFiles, metafile } = await build({
  absWorkingDir: source,
  entryPoints: [...Object.values(PAGES), 'src/icon.svg'],
  outdir: join(out, 'assets'),
  entryNames: '[name]-[hash]',
  loader: { '.svg': 'copy' },
  define: { MANUAL_ASSETS: JSON.stringify(JSON.stringify(manual.map(({ name, asset }) => [name, asset]))) },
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

await rm(join(out, 'assets'), { recursive: true, force: true });
await Promise.all(outputFiles.map((file) => write(file.path, file.contents)));
await Promise.all(manual.map(({ asset, text }) => write(join(out, asset), text)));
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
