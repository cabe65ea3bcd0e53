import { maxFindingsPerKind, type MergeFinding } from '../../notes/stamps/findings.ts';

/** Merge findings that are held with a draft until they can be reported. Keeps the newest that fit in one message. */
export class PendingFindings {
  #findings: readonly MergeFinding[] = [];

  get all(): readonly MergeFinding[] {
    return this.#findings;
  }

  add(findings: readonly MergeFinding[]): void {
    if (findings.length > 0) this.#findings = [...this.#findings, ...findings].slice(-2 * maxFindingsPerKind);
  }

  take(): readonly MergeFinding[] {
    const findings = this.#findings;
    this.#findings = [];
    return findings;
  }
}
