import type { ImportRemark, ImportRemarkKind, ImportReport } from '../../api/contract.ts';

/** The maximum number of remarks of each kind, which matches the maximum number of notes in a group. */
const maxOfKind = 10_000;
const maxDetailLength = 300;

/** Collects and deduplicates the remarks for an import report. */
export class ImportRemarks {
  readonly #byKind = new Map<ImportRemarkKind, Map<string, ImportRemark>>();
  #omitted = 0;

  add({ kind, file, detail }: ImportRemark): void {
    const ofKind = this.#byKind.getOrInsertComputed(kind, () => new Map());
    // Clone it, because a substring would keep the whole note in memory.
    const short = detail === undefined ? {} : { detail: structuredClone(detail.slice(0, maxDetailLength)) };
    const key = `${file}\0${short.detail ?? ''}`;
    if (ofKind.size < maxOfKind) ofKind.set(key, { kind, file, ...short });
    else if (!ofKind.has(key)) this.#omitted += 1;
  }

  /** Records a skipped file. Returns null, for callers to pass on as their own result. */
  leaveOut(kind: ImportRemarkKind, file: string): null {
    this.add({ kind, file });
    return null;
  }

  list(): Pick<ImportReport, 'remarks' | 'omittedRemarks'> {
    const byFile = (a: ImportRemark, b: ImportRemark): number => Number(a.file > b.file) - Number(a.file < b.file);
    const remarks = [...this.#byKind.values()].flatMap((ofKind) => [...ofKind.values()].sort(byFile));
    return { remarks, omittedRemarks: this.#omitted };
  }
}
