/** Chooses the date of an imported note. */
import { frontMatterOf } from '../../markdown/grammar/front-matter.ts';

export interface NoteTimes {
  readonly updatedMs: number | null;
  readonly createdMs: number | null;
  readonly fileMs: number;
}

export const updatedKey =
  /^(?:(?:date|last)[ _-]?)?(?:updated?|modified|modification|edited|mod)(?:[ _-]?(?:at|date|time))?$/i;
export const createdKey = /^(?:date|(?:date[ _-]?)?(?:created|creation)(?:[ _-]?(?:at|date|time))?)$/i;

/** Modification times this close together are assumed to come from copying or unpacking the folder. */
const copyMs = 10 * 60_000;
/** Dates within the last minute are replaced by the time of the import. */
const recentMs = 60_000;
/** Earlier modification times are ignored, because ZIP entries without a timestamp are dated 1980. */
const earliestFileMs = Date.UTC(1981, 0);

/** Returns the first non-empty front matter value whose key matches. */
export function propertyOf(text: string, key: RegExp): string | undefined {
  const properties = frontMatterOf(text)?.properties.filter(({ name, isList }) => key.test(name) && !isList) ?? [];
  const values = properties.flatMap((property) => property.values.map((value) => value.text.trim()));
  return values.find((value) => value !== '');
}

/**
 * Returns null for an invalid or ambiguous date, such as `01/02/2024`. The zone defaults to local time, and the time to
 * noon.
 */
export function parseDate(written: string): number | null {
  const text = written.replace(/^\[\[|\]\]$/g, '').trim();
  if (/^\d{10}(?:\d{3})?$/.test(text)) return Number(text.padEnd(13, '0'));
  const [, year, month = '', day = '', rest = ''] =
    /^(\d{4})[-/.年](\d\d?)[-/.月](\d\d?)(?!\d)日?[T, ]*(.*)$/i.exec(yearFirst(text)) ?? [];
  if (year === undefined || new Date(Date.UTC(+year, +month - 1, +day)).getUTCMonth() !== +month - 1) return null;
  const atMs = Date.parse(`${year}/${month}/${day} ${rest === '' ? '12:00' : rest}`);
  return atMs > 0 ? atMs : null;
}

/**
 * Returns a function that picks a note's date: its recorded last change, or else the file's modification time. If most
 * files have the same time, it probably comes from copying them, so the creation date is preferred. The function
 * returns undefined to use the time of the import.
 */
export function dateChooser(all: readonly NoteTimes[], nowMs: number): (times: NoteTimes) => number | undefined {
  const medianMs = all.map(({ fileMs }) => fileMs).sort((a, b) => a - b)[all.length >> 1] ?? 0;
  const isNearMedian = ({ fileMs }: NoteTimes): boolean => Math.abs(fileMs - medianMs) < copyMs;
  const isCopy = all.filter(isNearMedian).length > all.length / 2;
  return (times) => {
    const { updatedMs, createdMs, fileMs } = times;
    const ofFile = fileMs < earliestFileMs ? null : Math.floor(fileMs / 1_000) * 1_000;
    const candidates = [updatedMs, ...(isCopy && isNearMedian(times) ? [createdMs, ofFile] : [ofFile, createdMs])];
    const dateMs = candidates.find((atMs) => atMs !== null && atMs <= nowMs) ?? nowMs;
    return dateMs < nowMs - recentMs ? dateMs : undefined;
  };
}

/** Rewrites dates such as `March 3rd, 2021`, `3 March 2021`, `31.12.2021` and `12/31/2021` in year-month-day order. */
function yearFirst(text: string): string {
  const monthOf = (name: string): number => 'janfebmaraprmayjunjulaugsepoctnovdec'.indexOf(name.toLowerCase()) / 3 + 1;
  return text
    .replace(/^[a-z]+day,? /i, '')
    .replace(/^(\d\d?)\.? ([a-z]{3,9})\.?,? /i, '$2 $1 ')
    .replace(
      /^([a-z]{3})[a-z]*\.? (\d\d?)(?:st|nd|rd|th)?,? (\d{4})/i,
      (_all, name: string, day: string, year: string) => [year, monthOf(name), day].join('-'),
    )
    .replace(/^(\d\d?)([-/.])(\d\d?)\2(\d{4})/, (all, first: string, mark: string, second: string, year: string) => {
      if (mark === '.' || +first > 12 || +first === +second) return [year, second, first].join('-');
      return +second > 12 ? [year, first, second].join('-') : all;
    });
}
