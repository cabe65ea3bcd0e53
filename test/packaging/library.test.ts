import { it } from 'vitest';
import { expectExamplesWork } from '../library/support/user-project.ts';

/** Projects that have installed `raftpad` as a dependency, keyed by where it came from. */
const projects = JSON.parse(process.env['RAFTPAD_PROJECTS'] ?? '{}') as Record<string, string>;

it.each(['the git URL', 'the packed file'])("the library's examples work in a project that installed %s", (source) =>
  expectExamplesWork(projects[source]!),
);
