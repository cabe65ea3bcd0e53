import { globSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, it, vi } from 'vitest';
import { outputDirectory } from '../../build/project.ts';

// A single Chinese character doubles the size of the source in memory, which costs each member 4 MB. The bundler
// escapes such characters everywhere except in `String.raw`, so patterns must interpolate them from a constant.
it('the member bundle contains only ASCII', () => {
  const lines = readFileSync(path.join(outputDirectory, 'member.cjs'), 'utf8').split('\n');
  expect(lines.filter((line) => /\P{ASCII}/u.test(line))).toEqual([]);
});

// Every group has its own member, which keeps the whole source in memory. Move what is rarely needed to its own bundle.
it('the member bundle stays within its size budget', () => {
  expect(statSync(path.join(outputDirectory, 'member.cjs')).size).toBeLessThan(5_750_000);
});

it('the member and the CLI load the encoding tables only on demand', () => {
  const bundles = globSync('{member,command*}.cjs', { cwd: outputDirectory });
  const lines = bundles.flatMap((name) => readFileSync(path.join(outputDirectory, name), 'utf8').split('\n'));
  const loads = lines.filter((line) => line.includes('./text-encoding.cjs'));
  expect(loads).not.toEqual([]);
  // Top-level statements are not indented.
  expect(loads.filter((line) => /^\S/.test(line))).toEqual([]);
});

// The fallback runtime still exposes `Buffer` and some Node modules to sandboxed preload scripts.
it('the preload script imports only electron, and uses no Node APIs', () => {
  const source = readFileSync(path.join(outputDirectory, 'preload.cjs'), 'utf8');
  expect(new Set(source.match(/\b(?:require|import)\([^)]*\)/g))).toEqual(new Set(['require("electron")']));
  expect(source.match(/\b(?:Buffer|setImmediate|clearImmediate|__dirname|__filename)\b/g)).toBeNull();

  const electron = { contextBridge: { exposeInMainWorld: vi.fn() }, ipcRenderer: { on: vi.fn() } };
  runInNewContext(source, { require: () => electron });
  expect(electron.contextBridge.exposeInMainWorld).toHaveBeenCalledWith('raftpad', expect.anything());
});

// Loading TLS starts a thread that reads certificates. If the app exits first, as a second launch does, that thread can crash it.
it('the main process bundle does not load TLS', () => {
  const source = readFileSync(path.join(outputDirectory, 'main.cjs'), 'utf8');
  expect(source.match(/\brequire\(.(?:node:)?(?:tls|https|http2).\)/g)).toBeNull();
});
