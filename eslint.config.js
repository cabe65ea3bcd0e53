import js from '@eslint/js';
import prettier from 'eslint-config-prettier';
import svelte from 'eslint-plugin-svelte';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import ts from 'typescript-eslint';
import { docCommentStart } from './build/checks/doc-comment-rule.js';

const noPromises = 'No promises: a step ends when it returns.';
const usePorts = 'Use the ports of src/system, so that tests in virtual time can replay a seed.';
const noEnums = { selector: 'TSEnumDeclaration', message: 'Use a union of literals instead of an enum.' };

// Globals of JavaScript that pure code must not use. Globals of the platform (timers, Buffer, fetch…) need no entry here,
// because `no-undef` reports them.
const impure = [
  ['Date', 'Pass the time as a number (now).'],
  ['Promise', noPromises],
  ['Intl', 'Results must not depend on the locale.'],
  ['globalThis', 'Use the global by name, so that this rule can check it.'],
  ['WeakRef', 'Garbage collection is not deterministic.'],
  ['FinalizationRegistry', 'Garbage collection is not deterministic.'],
];

export default defineConfig(
  globalIgnores(['out/', 'dist/', 'test-results/', 'src/wire/generated/', 'src/command/check/starters/raft.mjs']),
  js.configs.recommended,
  {
    files: ['**/*.ts', '**/*.svelte'],
    extends: [ts.configs.strictTypeChecked],
    languageOptions: {
      parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname, extraFileExtensions: ['.svelte'] },
    },
    rules: {
      '@typescript-eslint/switch-exhaustiveness-check': 'error',
      '@typescript-eslint/consistent-type-imports': ['error', { disallowTypeAnnotations: false }],
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
      '@typescript-eslint/no-confusing-void-expression': 'off',
      '@typescript-eslint/no-meaningless-void-operator': 'off',
      '@typescript-eslint/no-unnecessary-condition': ['error', { allowConstantLoopConditions: true }],
      'no-restricted-syntax': ['error', noEnums],
      eqeqeq: 'error',
      // These slow rules are not needed, because enums are forbidden.
      '@typescript-eslint/no-unsafe-enum-assignment': 'off',
      '@typescript-eslint/no-unsafe-enum-comparison': 'off',
    },
  },
  svelte.configs.recommended,
  { files: ['**/*.svelte', '**/*.svelte.ts'], languageOptions: { parserOptions: { parser: ts.parser } } },
  {
    files: ['src/{raft,notes,simulation}/**/*.ts'],
    rules: {
      'no-undef': 'error',
      'no-restricted-globals': ['error', ...impure.map(([name, message]) => ({ name, message }))],
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'Use the injected random function.' },
      ],
      'no-restricted-syntax': [
        'error',
        { selector: ':function[async=true]', message: noPromises },
        { selector: 'AwaitExpression', message: noPromises },
        noEnums,
      ],
    },
  },
  {
    files: ['src/{notes,simulation}/**/*.ts'],
    languageOptions: { globals: { TextEncoder: 'readonly', TextDecoder: 'readonly' } },
  },
  {
    files: ['src/member/{cluster,raft,shared}/**/*.ts'],
    rules: {
      'no-restricted-globals': [
        'error',
        ...['setTimeout', 'setInterval', 'setImmediate', 'performance'].map((name) => ({ name, message: usePorts })),
      ],
      'no-restricted-properties': [
        'error',
        { object: 'Date', property: 'now', message: usePorts },
        { object: 'Math', property: 'random', message: usePorts },
      ],
      'no-restricted-imports': ['error', { name: 'node:timers/promises', message: usePorts }],
    },
  },
  {
    files: ['src/notes/**'],
    ignores: ['src/notes/{stamps,state}/**', 'src/notes/merging/gate/gate.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              group: ['**/stamps/merge.ts'],
              importNames: ['mergeVersions', 'mergedVersion'],
              message: 'Use `mergeNotes`, which passes the gate.',
            },
          ],
        },
      ],
    },
  },
  {
    files: ['test/**'],
    rules: {
      'no-restricted-properties': [
        'error',
        { object: 'vi', property: 'mock', message: 'Test files share their modules. See test/replace-built-in.ts.' },
      ],
    },
  },
  { files: ['renderer/**'], languageOptions: { globals: globals.browser } },
  {
    files: ['test/**/*.ts'],
    rules: {
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/no-unsafe-assignment': 'off',
      '@typescript-eslint/no-unsafe-member-access': 'off',
      '@typescript-eslint/no-unsafe-argument': 'off',
      '@typescript-eslint/no-unsafe-call': 'off',
      '@typescript-eslint/no-unsafe-return': 'off',
      '@typescript-eslint/require-await': 'off',
    },
  },
  {
    files: ['**/*.ts', '**/*.svelte'],
    plugins: { raftpad: { rules: { 'doc-comment-start': docCommentStart } } },
    rules: { 'raftpad/doc-comment-start': 'error' },
  },
  {
    files: ['**/*.js', '**/*.cjs'],
    extends: [ts.configs.disableTypeChecked],
    languageOptions: { globals: globals.node },
  },
  prettier,
);
