/** The common search filters. A chip only edits the query, which shows its user the operators. */
import { addDays, startOfWeek, type Day } from '../../../../src/api/shared/calendar.ts';

export interface SearchChip {
  readonly id: 'mine' | 'today' | 'thisWeek' | 'lastWeek';
  readonly isOn: boolean;
  /** The query after a click. */
  readonly toggled: string;
}

const authorTerm = /(?<!\S)by[:：](?:"[^"]*"|\S*)\s*/gi;
const periodTerm = /(?<!\S)(?:after|before)[:：](?:"[^"]*"|\S*)\s*/gi;

export const withoutChipTerms = (query: string): string => query.replace(authorTerm, '').replace(periodTerm, '').trim();

export function searchChips(query: string, today: Day, firstWeekday: number): SearchChip[] {
  const week = startOfWeek(today, firstWeekday);
  const chip = (id: SearchChip['id'], replaced: RegExp, ...terms: string[]): SearchChip => {
    const isOn = String(query.match(replaced)?.map((term) => term.trim())) === String(terms);
    const parts = [query.replace(replaced, '').trim(), ...(isOn ? [] : terms)].filter((part) => part !== '');
    return { id, isOn, toggled: parts.map((part) => `${part} `).join('') };
  };
  return [
    chip('mine', authorTerm, 'by:me'),
    chip('today', periodTerm, `after:${today}`, `before:${addDays(today, 1)}`),
    chip('thisWeek', periodTerm, `after:${week}`),
    chip('lastWeek', periodTerm, `after:${addDays(week, -7)}`, `before:${week}`),
  ];
}
