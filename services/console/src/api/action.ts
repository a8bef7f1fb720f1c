import { useRef, useState } from 'preact/hooks';
import { hex } from '../hex';
import { reloadAll } from './query';

export interface Action<Arguments extends unknown[] = []> {
  /** True if it succeeded. A call while one runs does nothing. */
  run: (...values: Arguments) => Promise<boolean>;
  busy: boolean;
  error?: Error;
}

/** Not randomUUID, which browsers lack on plain HTTP. */
const newKey = () => hex(crypto.getRandomValues(new Uint8Array(16)));

/** A change that a person asks for. Its idempotency key stays the same until it succeeds. */
export function useAction<Arguments extends unknown[] = []>(
  work: (idempotencyKey: string, ...values: Arguments) => Promise<unknown>,
): Action<Arguments> {
  const [state, setState] = useState<{ busy: boolean; error?: Error }>({ busy: false });
  const running = useRef(false);
  const key = useRef(newKey());

  async function run(...values: Arguments) {
    if (running.current) return false;
    running.current = true;
    setState({ busy: true });
    try {
      await work(key.current, ...values);
      key.current = newKey();
      setState({ busy: false });
      reloadAll();
      return true;
    } catch (error) {
      setState({ busy: false, error: error instanceof Error ? error : new Error(String(error)) });
      return false;
    } finally {
      running.current = false;
    }
  }

  return { run, ...state };
}
