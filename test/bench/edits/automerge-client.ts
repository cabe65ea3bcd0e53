/** `node automerge-client.ts FOLDER SEED`: types into one document per slot, and flushes each edit to the folder. */
import { serveLoads } from '../load.ts';
import { typedText } from '../typed-text.ts';
import { documentCount } from './documents.ts';
import { importRival } from './install.ts';

interface Repository {
  create(content: object): { readonly documentId: string; change(edit: (document: object) => void): void };
  flush(documentIds: readonly string[]): Promise<void>;
}

const [, , folder = '', seed] = process.argv;

serveLoads(async () => {
  const { Repo, splice } = await importRival<{
    Repo: new (options: object) => Repository;
    splice: (document: object, path: readonly string[], at: number, deleted: number, inserted: string) => void;
  }>('@automerge/automerge-repo');
  const { NodeFSStorageAdapter } = await importRival<{ NodeFSStorageAdapter: new (folder: string) => object }>(
    '@automerge/automerge-repo-storage-nodefs',
  );
  const repository = new Repo({ storage: new NodeFSStorageAdapter(folder), network: [] });
  const pages = Array.from({ length: documentCount }, () => ({ handle: repository.create({ text: '' }), length: 0 }));
  const typed = typedText(seed);
  return (slot, done) => {
    const page = pages[slot]!;
    const at = page.length++;
    page.handle.change((document) => splice(document, ['text'], at, 0, typed.charAt(at % typed.length)));
    void repository.flush([page.handle.documentId]).then(done);
  };
});
