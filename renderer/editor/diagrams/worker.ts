/** Draws diagrams outside the thread of the window. The content security policy of the window applies here too. */
import type { Mermaid } from 'mermaid';
// The build only copies this finished bundle.
import library from 'mermaid/dist/mermaid.min.js?url';
import { drawWith, type DiagramRequest } from './drawing.ts';

declare const mermaid: Mermaid;
declare function importScripts(address: string): void;

// The development server runs workers as modules, which have no `importScripts`.
const loaded = import.meta.env.DEV ? import(/* @vite-ignore */ library) : Promise.resolve(importScripts(library));
addEventListener('message', ({ data }: MessageEvent<DiagramRequest>) => {
  void loaded.then(() => drawWith(mermaid, data)).then((drawing) => self.postMessage(drawing));
});
