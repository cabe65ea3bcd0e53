import { visitorMarks } from '../../../src/api/visits/visitor.ts';
import { withoutIsolation } from '../../../src/api/shared/isolation.ts';

/**
 * Splits `Mia (visitor)` into the name, which may be truncated, and the label, which must not be. Members have no
 * label.
 */
export function splitVisitorLabel(shown: string): readonly [name: string, mark: string] {
  const mark = visitorMarks.find((each) => shown.endsWith(each)) ?? '';
  return [withoutIsolation(shown.slice(0, shown.length - mark.length)), mark];
}

export const hasVisitorLabel = (shown: string): boolean => splitVisitorLabel(shown)[1] !== '';
