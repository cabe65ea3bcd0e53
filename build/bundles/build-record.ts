/** Records which files a bundle was built from, so that it is rebuilt only when their contents change. */
import { createHash } from 'node:crypto';
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { InlineConfig, Plugin } from 'vite';
import { z } from 'zod';

const recordSchema = z.object({ sources: z.array(z.string()), digest: z.string() });

interface BuildRecordOptions {
  /** The file that stores the record. */
  readonly file: string;
  /** The folder that all recorded paths and `extraInputs` are relative to. */
  readonly root: string;
  /** Glob patterns for inputs that are not in the bundler's module graph. */
  readonly extraInputs: readonly string[];
  /** Any other value that affects the output. */
  readonly settings: string;
}

export class BuildRecord {
  readonly #options: BuildRecordOptions;

  constructor(options: BuildRecordOptions) {
    this.#options = options;
  }

  isUpToDate(): boolean {
    try {
      const { sources, digest } = recordSchema.parse(JSON.parse(readFileSync(this.#options.file, 'utf8')));
      return this.#digestOf(this.#inputsOf(sources)) === digest;
    } catch {
      // The record or a source is missing or unreadable. If that matters, the build will report it.
      return false;
    }
  }

  /** Runs a build, which must merge the given configuration into its own. A failed build leaves the bundle outdated. */
  async track(build: (tracking: InlineConfig) => Promise<unknown>): Promise<void> {
    const { file, root } = this.#options;
    // An empty record is invalid, and its timestamp comes from the same clock as those of the sources.
    writeFileSync(file, '');
    const startedMs = statSync(file).mtimeMs;
    const loaded = new Set<string>();
    await build({ plugins: [collectSources(loaded)], worker: { plugins: () => [collectSources(loaded)] } });

    const sources = [...loaded].map((source) => path.relative(root, source));
    const inputs = this.#inputsOf(sources);
    const digest = this.#digestOf(inputs);
    const wasEditedMeanwhile = inputs.some((input) => statSync(path.resolve(root, input)).ctimeMs > startedMs);
    if (!wasEditedMeanwhile) writeFileSync(file, JSON.stringify({ sources, digest }));
  }

  #inputsOf(sources: readonly string[]): string[] {
    const { root, extraInputs } = this.#options;
    return [...new Set([...sources, ...globSync(extraInputs, { cwd: root })])].sort();
  }

  #digestOf(inputs: readonly string[]): string {
    const { root, settings } = this.#options;
    const hash = createHash('sha1').update(settings);
    for (const input of inputs) hash.update(`\0${input}\0`).update(readFileSync(path.resolve(root, input)));
    return hash.digest('hex');
  }
}

/** Skips virtual modules, and installed packages, which the lock file covers. */
function collectSources(sources: Set<string>): Plugin {
  return {
    name: 'collect-sources',
    generateBundle() {
      for (const id of this.getModuleIds()) {
        const file = id.replace(/\?.*/, '');
        if (path.isAbsolute(file) && !file.includes('node_modules')) sources.add(file);
      }
    },
  };
}
