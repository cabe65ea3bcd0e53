import { readFileSync } from 'node:fs';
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
