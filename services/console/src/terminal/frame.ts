import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import './frame.css';
import type { FromFrame, ToFrame } from './messages';

const tell = (message: FromFrame) => parent.postMessage(message, location.origin);

const terminal = new Terminal({
  fontSize: 13,
  fontFamily: "ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace",
  cursorBlink: true,
  screenReaderMode: true,
  theme: { background: '#0b0a10' },
  linkHandler: { activate: () => undefined },
});
const fit = new FitAddon();
terminal.loadAddon(fit);
terminal.open(document.body);
terminal.onData((input) => tell({ input }));
// Shift-Tab leaves the terminal, so that the keyboard is never trapped.
terminal.attachCustomKeyEventHandler((event) => !(event.key === 'Tab' && event.shiftKey));
terminal.focus();

new ResizeObserver(() => {
  fit.fit();
  tell({ columns: terminal.cols, rows: terminal.rows });
}).observe(document.body);

addEventListener('message', (event: MessageEvent<ToFrame>) => {
  if (event.source === parent && event.origin === location.origin) terminal.write(event.data);
});
