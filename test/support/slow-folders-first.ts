import path from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The tests in these folders start processes or run thousands of seeds. */
const slowFolders = [
  'member',
  'visitors',
  'import-export',
  'lifecycle',
  'cluster',
  'notebook',
  'membership',
  'replica',
  'rpc',
  'compatibility',
  'crash',
  'bench',
  'simulation',
  'network',
  'virtual',
];

/** Runs slow folders first, and large files first within each group, so that no long test starts at the end. */
export class SlowFoldersFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isSlow = ({ moduleId }: TestSpecification): boolean => {
      const [folder = ''] = path.relative(path.dirname(import.meta.dirname), moduleId).split(path.sep);
      return slowFolders.includes(folder);
    };
    return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))];
  }
}
