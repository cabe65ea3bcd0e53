/** Renders diagrams off the main thread. The window's content security policy applies here too. */
import type { Mermaid } from 'mermaid';
// Defined by Mermaid's prebuilt bundle, which our build copies unchanged.
import library from 'mermaid/dist/mermaid.min.js?url';
import { renderDiagram, type DiagramRequest } from './drawing.ts';

declare const mermaid: Mermaid;
declare function importScripts(address: string): void;

// The development server runs workers as modules, which have no `importScripts`.
const loaded = import.meta.env.DEV ? import(/* @vite-ignore */ library) : Promise.resolve(importScripts(library));
addEventListener('message', ({ data }: MessageEvent<DiagramRequest>) => {
  void loaded.then(() => renderDiagram(mermaid, data)).then((drawing) => self.postMessage(drawing));
});
