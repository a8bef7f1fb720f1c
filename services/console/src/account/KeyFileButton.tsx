import type { ComponentChildren } from 'preact';
import { Icon } from '../ui/Icon';

const MOST_BYTES = 4096;

interface Props {
  primary?: boolean;
  busy?: boolean;
  onChosen: (file: Blob) => Promise<unknown>;
  children: ComponentChildren;
}

/** Lets the person choose a key file, also the same one again. */
export function KeyFileButton({ primary, busy, onChosen, children }: Props) {
  function onChange({ currentTarget: input }: { currentTarget: HTMLInputElement }) {
    const file = input.files?.[0];
    if (file) void onChosen(file.slice(0, MOST_BYTES)).then(() => (input.value = ''));
  }
  return (
    <label class={primary ? 'button primary' : 'button'}>
      <Icon name={busy ? 'busy' : 'key'} /> {children}
      <input class="file" type="file" onChange={onChange} />
    </label>
  );
}
