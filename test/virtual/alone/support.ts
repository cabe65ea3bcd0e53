import { afterEach } from 'vitest';
import type { Method, NoteLine, Params, Results } from '../../../src/api/contract.ts';
import { addNotes, type ImportResult } from '../../../src/import-export/import/add-notes.ts';
import '../../../src/import-export/import/backup-import.ts';
import { originOf } from '../../../src/import-export/import/imported-ids.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office, type OfficeOptions } from '../support/office.ts';

export interface ImportedFile {
  readonly title: string;
  readonly text: string;
  readonly dateMs?: number;
}

/** A group whose laptops part and meet again. Call `open` in each test. */
export class ScatteredGroup {
  office!: Office;

  constructor() {
    afterEach(() => this.office.close());
  }

  async open(options: Partial<OfficeOptions> = {}): Promise<[ana: Laptop, bo: Laptop, chen: Laptop]> {
    this.office = await Office.open({ laptops: 3, ...options });
    return this.office.laptops as [Laptop, Laptop, Laptop];
  }

  call<M extends Method>(laptop: Laptop, method: M, params: Params<M>): Promise<Results[M]> {
    return this.office.time.finish(laptop.call(method, params));
  }

  /** Like `Office.arrange`, but also waits until every laptop has noticed. */
  async rooms(...rooms: readonly string[]): Promise<void> {
    this.office.arrange(...rooms);
    await this.office.time.pass(40_000);
  }

  async cutPower(laptop: Laptop): Promise<void> {
    laptop.cutPower();
    await this.office.time.finish(laptop.start());
    await this.office.time.pass(5_000);
  }

  async list(laptop: Laptop): Promise<readonly NoteLine[]> {
    return (await this.call(laptop, 'notes.list', {})).notes;
  }

  async noteTitled(laptop: Laptop, title: string): Promise<string> {
    return (await this.list(laptop)).find((line) => line.title === title)!.note;
  }

  import(laptop: Laptop, files: readonly ImportedFile[], committed = false): Promise<ImportResult> {
    const notes = files.map(({ title, text, dateMs }) => ({
      title,
      dateMs,
      origin: originOf(`${title}.md`, Buffer.from(text)),
      text: () => Promise.resolve(text),
    }));
    const options = { mark: ' (imported)', timeoutMs: 10_000, committed, progress: () => undefined };
    return this.office.time.finish(addNotes(laptop.member.lifecycle.requireCluster(), notes, options));
  }
}
