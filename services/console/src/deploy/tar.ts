/** Writes a tar archive. The same files give the same bytes. */

export interface FolderFile {
  /** Below the folder, with slashes. */
  path: string;
  content: Blob;
}

const BLOCK = 512;
const encoder = new TextEncoder();

function header(name: string, size: number, mode: number, type: '0' | 'x'): Uint8Array<ArrayBuffer> {
  const block = new Uint8Array(BLOCK);
  const put = (at: number, text: string) => block.set(encoder.encode(text).slice(0, 100), at);
  const octal = (at: number, length: number, value: number) => put(at, value.toString(8).padStart(length - 1, '0'));
  put(0, name);
  octal(100, 8, mode);
  octal(108, 8, 0);
  octal(116, 8, 0);
  octal(124, 12, size);
  octal(136, 12, 0);
  put(148, ' '.repeat(8));
  put(156, type);
  put(257, 'ustar\x0000');
  put(
    148,
    `${block
      .reduce((sum, byte) => sum + byte, 0)
      .toString(8)
      .padStart(6, '0')}\0`,
  );
  return block;
}

const padding = (size: number) => new Uint8Array((BLOCK - (size % BLOCK)) % BLOCK);

/** A PAX record, for a path that is long or not ASCII. Its length counts its own digits. */
function longPath(path: string): BlobPart[] {
  const rest = encoder.encode(` path=${path}\n`).length;
  const length = rest + String(rest + String(rest).length).length;
  return [header('PaxHeader', length, 0o644, 'x'), `${length} path=${path}\n`, padding(length)];
}

/** Browsers do not tell a file's mode, so scripts and programs are recognized by their first bytes. */
async function mode(content: Blob): Promise<number> {
  const start = await content.slice(0, 4).text();
  return start.startsWith('#!') || start === '\x7fELF' ? 0o755 : 0o644;
}

export async function tar(files: FolderFile[]): Promise<Blob> {
  const parts: BlobPart[] = [];
  for (const { path, content } of files.toSorted((a, b) => (a.path < b.path ? -1 : 1))) {
    if (!/^[ -~]{1,99}$/.test(path)) parts.push(...longPath(path));
    parts.push(header(path, content.size, await mode(content), '0'), content, padding(content.size));
  }
  return new Blob([...parts, new Uint8Array(2 * BLOCK)]);
}
