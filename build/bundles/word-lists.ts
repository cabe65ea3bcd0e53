/** Provides the spellchecker's `virtual:word-lists` module. */
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { decodeTrie, encodeITrieToBTrie } from 'cspell-trie-lib';
import type { Plugin } from 'vite';
import { projectDirectory } from '../project.ts';

const moduleName = 'virtual:word-lists';
const files = ['@cspell/dict-en_us/en_US.trie.gz', '@cspell/dict-en-gb-mit/en_GB.trie.gz'];

export function wordLists(): Plugin {
  return {
    name: 'word-lists',
    resolveId: { filter: { id: new RegExp(`^${moduleName}$`) }, handler: () => `\0${moduleName}` },
    load: {
      filter: { id: new RegExp(`${moduleName}$`) },
      async handler() {
        const lists = (await readWordLists()).map((list) => list.toBase64());
        return `export const wordLists = ${JSON.stringify(lists)};`;
      },
    },
  };
}

/** Converts the lists into binary tries, which load in 3 ms, against 300 ms for the published text format. */
export function readWordLists(): Promise<Uint8Array<ArrayBuffer>[]> {
  return Promise.all(
    files.map(async (file) => {
      const text = gunzipSync(await readFile(path.join(projectDirectory, 'node_modules', file))).toString();
      return Uint8Array.from(encodeITrieToBTrie(decodeTrie(text)));
    }),
  );
}
