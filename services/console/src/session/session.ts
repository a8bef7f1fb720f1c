/** Who is signed in, in every tab of this browser. */
import { signal } from '@preact/signals';
import type { Session } from '../signin/methods';
import { loadSession, saveSession } from './storage';

export const session = signal<Session | undefined>(undefined);

/** Set while requests wait for the person to sign in again. */
export const renewal = signal<{ reason: 'expired' | 'too-old'; done: Promise<boolean>; finish: (renewed: boolean) => void } | undefined>(
  undefined,
);

const otherTabs = new BroadcastChannel('session');

function adopt(next: Session | undefined): void {
  const previous = session.value;
  if (previous && previous.identityKey !== next?.identityKey) {
    location.assign('/'); // Nothing that one identity loaded or typed is shown to the next.
    return;
  }
  session.value = next;
  renewal.value?.finish(true);
}

export async function restoreSession(): Promise<void> {
  session.value = await loadSession();
  otherTabs.onmessage = async () => adopt(await loadSession());
}

export async function setSession(next: Session | undefined): Promise<void> {
  await saveSession(next);
  otherTabs.postMessage('changed');
  adopt(next);
}

/** Asks for a new sign-in over the current page, so that its input stays. False if the person declines. */
export function renewSession(reason: 'expired' | 'too-old'): Promise<boolean> {
  if (!renewal.value) {
    let finish: (renewed: boolean) => void = () => undefined;
    const done = new Promise<boolean>((resolve) => (finish = resolve)).finally(() => (renewal.value = undefined));
    renewal.value = { reason, done, finish };
  }
  return renewal.value.done;
}
