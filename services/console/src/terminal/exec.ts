/** Commands in a pod, through the bridge. */
import { request, send } from '../api/client';

export type AgentPath = `/projects/${string}/agents/${string}`;

/** Without a pod, it is the newest ready one. Without a command, it is a shell. */
export interface Program {
  pod?: string;
  command?: string[];
}

const INPUT_BYTES = 256 << 10;
const MOST_ERROR_CHARACTERS = 8000;
const CHUNKS_PER_BLOB = 256;
const END_MARK = 'mandala: the output ends here';
const AWAIT_READER = '"$@" </dev/null || exit; printf %s "$0"; read -r line || true';
const FAILURE_MARK = 'mandala: the command has failed';
const DRAIN_INPUT = '"$@" && exit; printf %s "$0" >&2; cat >/dev/null; exit 1';

export const toBase64 = (bytes: Uint8Array): string => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
export const fromBase64 = (text: string) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));

export async function* events(body: ReadableStream<BufferSource>): AsyncGenerator<{ name?: string; data: string }> {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const blocks = (rest + chunk.value).split('\n\n');
    rest = blocks.pop() ?? '';
    yield* blocks.map((block) => ({ name: /^event: ?(.*)/m.exec(block)?.[1], data: /^data: ?(.*)/m.exec(block)?.[1] ?? '' }));
  }
}

async function sendInput(path: `${AgentPath}/exec/${string}/input`, input: Blob, ended: AbortSignal): Promise<void> {
  for (let at = 0; at < input.size && !ended.aborted;) {
    const bytes = new Uint8Array(await input.slice(at, at + INPUT_BYTES).arrayBuffer());
    const { taken } = await request('POST', path, { body: { input: toBase64(bytes), last: at + bytes.length === input.size } });
    if (taken) at += bytes.length;
  }
}

/** Fails with the end of the command's standard error, unless it exits with 0. */
export async function pipe(
  agentPath: AgentPath,
  program: Program,
  input?: Blob | Promise<Blob>,
  onOutput?: (bytes: Uint8Array) => void,
): Promise<{ output: Blob; errors: string }> {
  const { id, eventsUrl } = await request('POST', `${agentPath}/exec`, { body: { ...program, inputFollows: Boolean(input) } });
  const ended = new AbortController();
  const { body } = await send(eventsUrl, { signal: ended.signal });
  // A command that has ended refuses input. Its own last words say more, so they get a moment to arrive.
  Promise.resolve(input)
    .then((known) => known && sendInput(`${agentPath}/exec/${id}/input`, known, ended.signal))
    .catch((error) => setTimeout(() => ended.abort(error), 3000));
  const decoder = new TextDecoder();
  let output: BlobPart[] = [];
  let errors = '';
  try {
    for await (const { name, data } of body ? events(body) : []) {
      // The browser can keep a blob on disk.
      if (output.length > CHUNKS_PER_BLOB) output = [new Blob(output)];
      if (name === 'output') {
        const bytes = fromBase64(JSON.parse(data).data);
        output.push(bytes);
        onOutput?.(bytes);
      }
      if (name === 'errors')
        errors = (errors + decoder.decode(fromBase64(JSON.parse(data).data), { stream: true })).slice(-MOST_ERROR_CHARACTERS);
      if (errors.endsWith(FAILURE_MARK)) throw new Error(errors.slice(0, -FAILURE_MARK.length).trim() || 'it was cut off');
      if (name !== 'end') continue;
      const { exitCode, message }: { exitCode: number; message: string } = JSON.parse(data);
      if (exitCode === 0) return { output: new Blob(output), errors };
      throw new Error(message || errors.trim() || `it was cut off with exit code ${exitCode}`);
    }
    throw new Error('the connection was cut off');
  } finally {
    ended.abort();
  }
}

/** containerd sends no exit code while unread input is waiting. So a shell prints a mark if the command fails, and reads the rest. */
export const upload = (agentPath: AgentPath, pod: string, command: string[], input: Blob) =>
  pipe(agentPath, { pod, command: ['/bin/sh', '-c', DRAIN_INPUT, FAILURE_MARK, ...command] }, input);

/** Kubernetes drops what a slow reader has not taken when a command ends. So a shell prints a mark behind the output, and waits for a line. */
export async function download(agentPath: AgentPath, pod: string, command: string[]): Promise<Blob> {
  let confirm = () => {};
  const line = new Promise<Blob>((resolve) => {
    confirm = () => resolve(new Blob(['\n']));
  });
  let tail = '';
  const { output } = await pipe(agentPath, { pod, command: ['/bin/sh', '-c', AWAIT_READER, END_MARK, ...command] }, line, (bytes) => {
    tail = (tail + String.fromCharCode(...bytes.subarray(-END_MARK.length))).slice(-END_MARK.length);
    if (tail === END_MARK) confirm();
  });
  if (tail !== END_MARK) throw new Error('the connection was cut off');
  return output.slice(0, -END_MARK.length);
}
