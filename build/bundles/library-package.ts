/** Makes `out/raft/` a package of its own, which has the same name and entry points as the library inside the app's. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';
import { appVersion, projectDirectory } from '../project.ts';
import { licenceOf, packageFolderOf } from './licences.ts';

export const libraryDirectory = path.join(projectDirectory, 'src', 'library');

const manifest = {
  name: 'raftpad',
  version: appVersion,
  description: "Raft consensus for any state machine: Raftpad's engine, without the app",
  license: 'MIT',
  type: 'module',
  exports: { './raft': './index.js', './raft/testing': './testing.js' },
  engines: { node: '>=26' },
};

/** Adds the manifest, the declarations of the public types, the manual and the licences. */
export function libraryPackage(): Plugin {
  return {
    name: 'library-package',
    async generateBundle(_, chunks) {
      const modules = Object.values(chunks).flatMap((chunk) => (chunk.type === 'chunk' ? chunk.moduleIds : []));
      const files = {
        'package.json': `${JSON.stringify(manifest, null, 2)}\n`,
        'README.md': read('docs/library.md'),
        'examples/key-value.ts': read('docs/examples/key-value.ts'),
        LICENSE: read('LICENSE'),
        'licences.md': licencesOf(modules),
        ...(await declarations()),
      };
      for (const [fileName, source] of Object.entries(files)) this.emitFile({ type: 'asset', fileName, source });
    },
  };
}

/**
 * Gives the bundled code an `os.networkInterfaces` that cannot throw. The app patches the real one instead
 * (`guard-interfaces.ts`), which a library must not do to its user's process.
 */
export function guardedOs(): Plugin {
  const guarded = path.join(libraryDirectory, 'io', 'guarded-os.ts');
  return {
    name: 'guarded-os',
    enforce: 'pre',
    resolveId: (id, importer = '') =>
      /^(node:)?os$/.test(id) && path.normalize(importer) !== guarded ? guarded : null,
  };
}

/** zod keeps its configuration in global variables, which it would share with the user's own zod. */
export function privateZod(): Plugin {
  return {
    name: 'private-zod',
    transform: (code, id) =>
      id.includes('/node_modules/zod/') && code.includes('globalThis') ? `const globalThis = {};\n${code}` : null,
  };
}

async function declarations(): Promise<Record<string, string>> {
  const { default: ts } = await import('typescript');
  const sources = globSync(['{index,testing}.ts', 'api/*.ts'], { cwd: libraryDirectory });
  return Object.fromEntries(
    sources.map((source) => {
      const text = readFileSync(path.join(libraryDirectory, source), 'utf8');
      const { outputText } = ts.transpileDeclaration(text, { fileName: source });
      return [source.replaceAll(path.sep, '/').replace(/\.ts$/, '.d.ts'), outputText];
    }),
  );
}

function licencesOf(modules: readonly string[]): string {
  const folders = new Set(modules.flatMap((id) => packageFolderOf(id) ?? []));
  const sections = [...folders].map(licenceOf).map(({ name, version, text }) => `## ${name} ${version}\n\n${text}\n`);
  return ['# Licences of the bundled packages\n', ...sections.sort()].join('\n');
}

function read(file: string): string {
  return readFileSync(path.join(projectDirectory, file), 'utf8');
}
