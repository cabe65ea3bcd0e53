/** Checks all scripts. `eslint.config.js` checks the files of Svelte. */
import { defineConfig } from 'oxlint';
import ts from 'typescript-eslint';
import { commonRules } from './build/checks/lint-rules.js';

const usePorts = 'Use the ports of src/system, so that tests in virtual time can replay a seed.';

// Globals of JavaScript that pure code must not use. Globals of the platform (timers, Buffer, fetch…) need no entry here,
// because `no-undef` reports them.
const impure = [
  ['Date', 'Pass the time as a number (now).'],
  ['Promise', 'No promises: a step ends when it returns.'],
  ['Intl', 'Results must not depend on the locale.'],
  ['globalThis', 'Use the global by name, so that this rule can check it.'],
  ['WeakRef', 'Garbage collection is not deterministic.'],
  ['FinalizationRegistry', 'Garbage collection is not deterministic.'],
];

const notInOxlint = ['@typescript-eslint/no-unsafe-in', '@typescript-eslint/no-unused-destructure-type-properties'];
/** Oxlint rejects the name of a rule that it lacks, even if the rule is off. */
const rules = Object.fromEntries(
  Object.entries(commonRules).filter(([name, level]) => level !== 'off' && !notInOxlint.includes(name)),
);
const withoutTypes = Object.fromEntries(
  Object.entries(ts.configs.disableTypeChecked.rules).filter(([name]) => name in rules),
);

export default defineConfig({
  ignorePatterns: ['**/*.svelte', '**/*.svelte.ts', 'src/wire/generated/', 'src/cli/check/starters/raft.mjs'],
  options: { typeAware: true },
  plugins: ['typescript', 'oxc'],
  jsPlugins: ['./build/checks/lint-plugin.js'],
  categories: { correctness: 'off' },
  rules,
  overrides: [
    {
      files: ['src/{raft,notes,text,markdown,search,merge,sync,simulation}/**/*.ts'],
      rules: {
        'no-undef': 'error',
        'no-restricted-globals': ['error', ...impure.map(([name, message]) => ({ name, message }))],
        'no-restricted-properties': [
          'error',
          { object: 'Math', property: 'random', message: 'Use the injected random function.' },
        ],
        'oxc/no-async-await': 'error',
      },
    },
    {
      files: ['src/{notes,text,markdown,search,merge,sync,simulation}/**/*.ts'],
      globals: { TextEncoder: 'readonly', TextDecoder: 'readonly' },
    },
    {
      files: [
        'src/{cluster,notebook,membership,replica/raft,consensus,library/node}/**/*.ts',
        'src/rpc/*.ts',
        'src/system/{emitter,serial-queue,time-slices,paced-batches}.ts',
      ],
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
      files: ['src/{notes,text,markdown,search,merge,sync}/**'],
      excludeFiles: ['src/notes/{stamps,state}/**', 'src/merge/gate/gate.ts'],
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
          {
            object: 'vi',
            property: 'mock',
            message: 'Test files share their modules. See test/support/replace-built-in.ts.',
          },
          ...['runAllTimers', 'runAllTimersAsync'].map((property) => ({
            object: 'vi',
            property,
            message: 'This never ends if an earlier test left a timer that repeats. Advance by a fixed time instead.',
          })),
        ],
      },
    },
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
      files: ['**/*.{js,cjs}'],
      env: { node: true },
      rules: { ...withoutTypes, 'no-undef': 'error', '@typescript-eslint/no-require-imports': 'off' },
    },
  ],
});
