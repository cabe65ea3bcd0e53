import { labBugIds, type LabBugId } from './bugs.ts';
import { lessons } from './lessons/lessons.ts';
import { decodeMoment, encodeMoment, type LabMoment } from './moment.ts';
import type { TaskStart } from './lessons/lesson.ts';

/** A moment, and the part of the course to which it belongs. */
export interface LabLink {
  readonly moment: LabMoment;
  readonly task?: LinkedTask;
  /**
   * The bug whose example this is, possibly modified by the user. If the moment has no bug, the example runs on the
   * correct core.
   */
  readonly example?: LabBugId;
}

export interface LinkedTask extends TaskStart {
  readonly lesson: string;
  /** The position of the task in its lesson. */
  readonly task: number;
}

/**
 * Encodes the moment, with a prefix such as `lesson,partition,1,810,12;` for a task or `example,double-vote;` for an
 * example.
 */
export function encodeLink({ moment, task, example }: LabLink): string {
  const text = encodeMoment(moment);
  if (task !== undefined) return `lesson,${task.lesson},${task.task},${task.atMs},${task.earlierActions};${text}`;
  return example === undefined ? text : `example,${example};${text}`;
}

/** Many a shortened link is a valid link to another run, so one that is shared says where it ends. */
export const withEnds = (link: string): string => `begin;${link};end`;

/** Returns null if the text contains no moment, or has lost its end. An unknown lesson or example is left out, so that the moment still opens. */
export function decodeLink(link: string): LabLink | null {
  const text = /^begin;(.*);end$/.exec(link)?.[1] ?? link;
  const [prefix = '', kind, name, ...numbers] = /^(lesson|example),([\w-]+)(?:,(\d+),(\d+),(\d+))?;/.exec(text) ?? [];
  const moment = decodeMoment(text.slice(prefix.length));
  if (moment === null) return null;
  const example = labBugIds.find((id) => id === name);
  if (kind === 'example' && example !== undefined) return { moment, example };
  const [task = NaN, atMs = NaN, earlierActions = NaN] = numbers.map(Number);
  const lesson = lessons.find(({ id }) => id === name);
  const { actions } = moment;
  const isInMoment =
    earlierActions <= actions.length &&
    (actions[earlierActions - 1]?.atMs ?? 0) <= atMs &&
    atMs <= (actions[earlierActions]?.atMs ?? moment.atMs);
  if (kind !== 'lesson' || lesson?.tasks[task] === undefined || !isInMoment) return { moment };
  return { moment, task: { lesson: lesson.id, task, atMs, earlierActions } };
}
