/** Checks the files of Svelte. `oxlint.config.js` checks all other scripts. */
import svelte from 'eslint-plugin-svelte';
import { defineConfig } from 'eslint/config';
import globals from 'globals';
import ts from 'typescript-eslint';
import raftpad from './build/checks/lint-plugin.js';
import { commonRules } from './build/checks/lint-rules.js';

export default defineConfig(svelte.configs.recommended, {
  files: ['**/*.svelte', '**/*.svelte.ts'],
  plugins: { '@typescript-eslint': ts.plugin, raftpad },
  languageOptions: {
    globals: globals.browser,
    parserOptions: {
      parser: ts.parser,
      projectService: true,
      tsconfigRootDir: import.meta.dirname,
      extraFileExtensions: ['.svelte'],
    },
  },
  // Svelte declares props and derived values with `let`.
  rules: { ...commonRules, 'prefer-const': 'off' },
});
