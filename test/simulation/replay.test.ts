import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findElectronRuntime } from '../../build/runtime/electron-runtime.ts';
import { bundleConfigs } from '../../build/bundles/vite-config.ts';
import type { ElectronRuntime } from '../../build/runtime/electron-runtime.ts';

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));
let directory: string;
let bundle: string;
let electron: ElectronRuntime;

describe('The trace of a seed', () => {
  beforeAll(async () => {
    // Throws if Electron is not installed. Skipping the test would hide that nothing was compared.
    electron = await findElectronRuntime();
    directory = await mkdtemp(join(tmpdir(), 'raftpad-replay-'));
    bundle = join(directory, 'replay.cjs');
    const config = bundleConfigs.member();
    const output = { format: 'cjs', entryFileNames: 'replay.cjs', codeSplitting: false } as const;
    const rolldownOptions = { ...config.build?.rolldownOptions, output };
    await build({
      ...config,
      build: { ...config.build, ssr: pathOf('./replay-main.ts'), outDir: directory, rolldownOptions },
    });
  }, 300_000);
  afterAll(() => rm(directory, { recursive: true, force: true }));

  it.each([1, 5, 228])(
    'is identical in Node and in Electron (seed %i)',
    async (seed) => {
      const [inNode, inElectron] = await Promise.all([
        outputOf(process.execPath, [pathOf('./main.ts'), '--seeds', String(seed)]),
        outputOf(electron.executable, [bundle, String(seed)], { ELECTRON_RUN_AS_NODE: '1' }),
      ]);
      expect(inNode.length).toBeGreaterThan(100_000);
      // Not toEqual, which would print both traces.
      expect(firstDifference(inNode, inElectron)).toBe(null);
    },
    60_000,
  );
});

async function outputOf(program: string, args: string[], variables: NodeJS.ProcessEnv = {}): Promise<Buffer> {
  const options = { env: { ...process.env, ...variables }, maxBuffer: 2 ** 28, encoding: 'buffer' } as const;
  const { stdout } = await promisify(execFile)(program, args, options);
  return stdout;
}

function firstDifference(a: Buffer, b: Buffer): string | null {
  if (a.equals(b)) return null;
  const linesOfA = a.toString().split('\n');
  const linesOfB = b.toString().split('\n');
  const at = linesOfA.findIndex((line, number) => line !== linesOfB[number]);
  return `line ${at + 1}: ${linesOfA[at]} | ${linesOfB[at]}`;
}
