import path from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { projectDirectory } from '../../build/project.ts';
import { costOf, readCosts } from '../../build/test-runs/costs.ts';

/** Sorts test files by their recorded costs, so that no long one starts at the end. */
export class CostliestFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const costs = readCosts();
    const secondsOf = ({ moduleId }: TestSpecification): number =>
      costOf(path.relative(projectDirectory, moduleId).replaceAll(path.sep, '/'), costs);
    return Promise.resolve(files.toSorted((a, b) => secondsOf(b) - secondsOf(a)));
  }
}
