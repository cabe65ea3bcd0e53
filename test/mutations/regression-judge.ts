import type { ProjectSnapshot } from './project-snapshot.ts';
import type { Regression, TestSelection } from './regressions/regression.ts';
import type { TestResult } from './test-result.ts';

export interface Verdict {
  readonly type: 'caught' | 'survived' | 'inconclusive';
  readonly details?: string;
}

/** A regression counts as caught only if one of its tests fails with the bug, and the same selection passes without it. */
export class RegressionJudge {
  readonly #project: Pick<ProjectSnapshot, 'run'>;
  readonly #controls = new Map<string, Promise<TestResult>>();

  constructor(project: Pick<ProjectSnapshot, 'run'>) {
    this.#project = project;
  }

  async verdictOn(regression: Regression): Promise<Verdict> {
    const problems: string[] = [];
    for (const selection of regression.tests) {
      const result = await this.#project.run(selection, regression);
      if (result.type === 'broken') problems.push(`${selection.file}: ${result.message}`);
      if (result.type !== 'failed') continue;
      const control = await this.#runWithoutBug(selection);
      if (control.type === 'passed')
        return { type: 'caught', details: `${selection.file} > ${result.test}\n${result.message}` };
      problems.push(`${selection.file} fails even without the bug: ${control.message}`);
    }
    return problems.length === 0 ? { type: 'survived' } : { type: 'inconclusive', details: problems.join('\n') };
  }

  #runWithoutBug(selection: TestSelection): Promise<TestResult> {
    const key = JSON.stringify([selection.file, selection.title]);
    return this.#controls.getOrInsertComputed(key, () => this.#project.run(selection));
  }
}
