import { withoutIsolation } from '../../../src/api/shared/isolation.ts';
import { withoutDiagramRemarks } from '../../../src/markdown/diagrams.ts';
import type { DiagramProblem } from './drawing.ts';

export interface DiagramStrings {
  /** The image's alt text. */
  readonly description: (source: string) => string;
  readonly title: string;
  readonly edit: string;
  readonly drawing: string;
  readonly mistake: (line: number, detail: string) => string;
  readonly problems: Readonly<Record<Exclude<DiagramProblem['type'], 'mistake'>, string>>;
}

export function describeDiagramProblem(problem: DiagramProblem, words: DiagramStrings): string {
  return problem.type === 'mistake' ? words.mistake(problem.line, problem.detail) : words.problems[problem.type];
}

/** Strips Mermaid's `%%` comments, which must stay out of exported pages just like a note's remarks. */
export function descriptionOf(source: string, words: DiagramStrings): string {
  return withoutIsolation(words.description(withoutDiagramRemarks(source).trim()));
}
