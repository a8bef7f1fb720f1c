import js from '@eslint/js';
import typescript from 'typescript-eslint';

export default [{ ignores: ['target', 'src/api/schema.d.ts'] }, js.configs.recommended, ...typescript.configs.strict, { rules: { 'no-undef': 'off' } }];
