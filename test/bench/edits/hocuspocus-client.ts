/** `node hocuspocus-client.ts PORT stored|default SEED`: types into one document per slot, over one WebSocket. */
import { serveLoads } from '../load.ts';
import { typedText } from '../typed-text.ts';
import { documentCount } from './documents.ts';
import { importRival } from './install.ts';

interface Provider {
  readonly document: { getText(): { readonly length: number; insert(at: number, text: string): void } };
  attach(): void;
  on(event: 'synced', listener: () => void): void;
  on(event: 'stateless', listener: (message: { readonly payload: string }) => void): void;
  on(event: 'unsyncedChanges', listener: (changes: { readonly number: number }) => void): void;
}

interface ProviderModule {
  readonly HocuspocusProvider: new (options: object) => Provider;
  readonly HocuspocusProviderWebsocket: new (options: object) => object;
}

const [, , port, mode, seed] = process.argv;
const typed = typedText(seed);

serveLoads(async () => {
  const { HocuspocusProvider, HocuspocusProviderWebsocket } = await importRival<ProviderModule>('@hocuspocus/provider');
  const websocketProvider = new HocuspocusProviderWebsocket({ url: `ws://127.0.0.1:${port}` });
  const providers = Array.from(
    { length: documentCount },
    (_, slot) => new HocuspocusProvider({ websocketProvider, name: `note-${slot}`, awareness: null }),
  );
  const typists = await Promise.all(providers.map(openDocument));
  return (slot, done) => typists[slot]!(done);
});

/** Returns a function that types one character, and calls `done` when the server has acknowledged it. */
async function openDocument(provider: Provider): Promise<(done: () => void) => void> {
  await new Promise<void>((resolve) => {
    provider.on('synced', resolve);
    provider.attach();
  });
  const text = provider.document.getText();
  let waiting: (() => void) | null = null;
  const acknowledge = (): void => {
    const done = waiting;
    waiting = null;
    done?.();
  };
  if (mode === 'stored') provider.on('stateless', ({ payload }) => Number(payload) === text.length && acknowledge());
  else provider.on('unsyncedChanges', ({ number }) => number === 0 && acknowledge());
  return (done) => {
    waiting = done;
    text.insert(text.length, typed.charAt(text.length % typed.length));
  };
}
