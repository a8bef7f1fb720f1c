import js from '@eslint/js';
import globals from 'globals';

// These files of commit 4ab611b0 have findings. The list only shrinks.
const EXEMPT = [
  'examples/guestbook/frontend/guestbook.js',
  'examples/guestbook/index.js',
  'lib/network/protocol/src/test/clients/messages.mjs',
  'services/bridge/src/test/clients/chain-vectors.mjs',
];

export default [
  // The console has its own configuration.
  { ignores: ['**/target', 'services/console', ...EXEMPT] },
  js.configs.recommended,
  { languageOptions: { globals: globals.node } },
];
