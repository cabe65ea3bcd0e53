import { findingsOfKind, type MergeFinding } from '../stamps/findings.ts';

/** Findings of merges that wait with a draft until someone can be told. Keeps the newest that fit into one message. */
export class PendingFindings {
  #findings: readonly MergeFinding[] = [];

  get all(): readonly MergeFinding[] {
    return this.#findings;
  }

  add(findings: readonly MergeFinding[]): void {
    if (findings.length > 0) this.#findings = [...this.#findings, ...findings].slice(-2 * findingsOfKind);
  }

  take(): readonly MergeFinding[] {
    const findings = this.#findings;
    this.#findings = [];
    return findings;
  }
}
