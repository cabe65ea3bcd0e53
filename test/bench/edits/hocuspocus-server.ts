/** `node hocuspocus-server.ts PORT DATABASE stored|default`: tells its parent process when it is listening. */
import { importRival } from './install.ts';

interface ServerDocument {
  getText(): { readonly length: number };
  broadcastStateless(payload: string): void;
}

const { Server } = await importRival<{ Server: new (options: object) => { listen(): Promise<unknown> } }>(
  '@hocuspocus/server',
);
const { SQLite } = await importRival<{ SQLite: new (options: object) => object }>('@hocuspocus/extension-sqlite');
const [, , port, database, mode] = process.argv;

/** Stores after every change, and then tells the client the length of the stored text. */
const storeAtOnce = {
  debounce: 0,
  afterStoreDocument: ({ document }: { readonly document: ServerDocument }): Promise<void> =>
    Promise.resolve(document.broadcastStateless(String(document.getText().length))),
};

await new Server({
  address: '127.0.0.1',
  port: Number(port),
  quiet: true,
  extensions: [new SQLite({ database })],
  ...(mode === 'stored' && storeAtOnce),
}).listen();
process.once('disconnect', () => process.exit());
process.send?.('listening');
