import { allExtensions, noExtensions, type Extensions } from '../../raft/extensions.ts';
import { decodeUtf8, encodeUtf8 } from '../shared/bytes.ts';
import { globalActions, linkActions, maxTextLength, memberActions, messageActions } from './actions.ts';
import { labBugIds, labBugs, type LabBugId } from './bugs.ts';
import { figureIds, figures, type FigureId } from './figures.ts';
import type { LabAction, TimedLabAction } from './actions.ts';

export { allExtensions, noExtensions, type Extensions };

/** A run's initial conditions. */
export interface LabSetup {
  /** Any integer from 0 to 2^32 - 1. */
  readonly seed: number;
  /** The initial number of laptops, from 1 to 9. Use an odd number. */
  readonly members: number;
  /** If omitted, all members run the correct core. */
  readonly bug?: LabBugId;
  /** The enabled Raft extensions. Defaults to all of them. */
  readonly extensions?: Extensions;
  /** If omitted, members only take snapshots on request. */
  readonly takesSnapshots?: true;
  /** If omitted, the logs contain only the initial configuration. */
  readonly figure?: FigureId;
}

/** Everything needed to reproduce a moment in the lab. The rest is recomputed. */
export interface LabMoment extends LabSetup {
  /** In chronological order. */
  readonly actions: readonly TimedLabAction[];
  /** The virtual time in whole milliseconds, no earlier than the last action. */
  readonly atMs: number;
}

/** The name of each extension in a link. */
const extensionNames: Readonly<Record<keyof Extensions, string>> = {
  preVote: 'pre-vote',
  checkQuorum: 'check-quorum',
  earlyRetries: 'early-retries',
  resending: 'resending',
};
export const extensionIds = Object.keys(extensionNames) as readonly (keyof Extensions)[];

export const maxLaptops = 9;
/** The longest possible run: seven hours of playback, or about 300,000 events. A link from someone else can go this far. */
export const maxLabMs = 1_000_000;
const maxActions = 10_000;

/**
 * Encodes a moment as a short string for a link or file. `3;7;900;stop,0@420;write,1,bread@600` lists the members,
 * seed, time and actions. Any options come first: a bug, a figure, `snapshots`, and `paper` followed by the enabled
 * extensions, as in `paper,pre-vote`. The result needs no escaping in a URL fragment.
 */
export function encodeMoment({ seed, members, actions, atMs, ...options }: LabMoment): string {
  return [...encodeOptions(options), members, seed, atMs, ...actions.map(encodeAction)].join(';');
}

function encodeAction({ atMs, action }: TimedLabAction): string {
  return `${fieldsOf(action).join(',')}@${atMs}`;
}

/** Returns the whole example of a bug, but with the correct core. */
export function exampleMoment(bug: LabBugId): LabMoment {
  const moment = decodeMoment(labBugs[bug].moment);
  if (moment === null) throw new Error(`The example of the bug ${bug} is no moment.`);
  return moment;
}

/** Whether the moment is a point in the bug's unmodified example. */
export function isInExample(moment: LabMoment, bug: LabBugId): boolean {
  const example = exampleMoment(bug);
  const actions = example.actions.filter(({ atMs }) => atMs <= moment.atMs);
  return encodeMoment({ ...moment, bug }) === encodeMoment({ ...example, bug, actions, atMs: moment.atMs });
}

type Options = Omit<LabSetup, 'seed' | 'members'>;

function encodeOptions({ bug, figure, takesSnapshots, extensions = allExtensions }: Options): string[] {
  const used = extensionIds.filter((id) => extensions[id]).map((id) => extensionNames[id]);
  const paper = used.length < extensionIds.length ? ['paper', ...used].join(',') : undefined;
  return [bug, figure, takesSnapshots && 'snapshots', paper].filter((option) => option !== undefined);
}

function decodeOption(text: string): Options | null {
  if (isOneOf(labBugIds, text)) return { bug: text };
  if (isOneOf(figureIds, text)) return { figure: text };
  if (text === 'snapshots') return { takesSnapshots: true };
  const [first, ...names] = text.split(',');
  const used = extensionIds.filter((id) => names.includes(extensionNames[id]));
  if (first !== 'paper' || used.length !== names.length) return null;
  return { extensions: used.reduce((extensions, id) => ({ ...extensions, [id]: true }), noExtensions) };
}

function fieldsOf(action: LabAction): (string | number)[] {
  const { type } = action;
  // The text may end halfway through an emoji. Round-trip it through UTF-8 to get the replacement character that the
  // members see.
  if ('text' in action) return [type, action.member, encodeURIComponent(decodeUtf8(encodeUtf8(action.text)))];
  if ('member' in action) return [type, action.member];
  if ('message' in action) return [type, action.message];
  return 'from' in action ? [type, action.from, action.to] : [type];
}

/** Returns null if the text is not a valid moment. */
export function decodeMoment(text: string): LabMoment | null {
  const fields = text.split(';', maxActions + 8);
  const decoded = fields.slice(0, 4).map(decodeOption);
  const count = decoded.includes(null) ? decoded.indexOf(null) : decoded.length;
  const options = decoded.slice(0, count).reduce<Options>((all, option) => ({ ...all, ...option }), {});
  const [members, seed, atMs, ...parts] = fields.slice(count);
  const moment = {
    ...options,
    members: integer(members, maxLaptops),
    seed: integer(seed, 2 ** 32 - 1),
    atMs: integer(atMs, maxLabMs),
  };
  if (moment.members === null || moment.members === 0 || moment.seed === null || moment.atMs === null) return null;
  if (parts.length > maxActions) return null;
  if (options.figure !== undefined && figures[options.figure].logs.length !== moment.members) return null;
  const actions: TimedLabAction[] = [];
  for (const part of parts) {
    const [described = '', time] = part.split('@');
    const action = decodeAction(described.split(','));
    const actionMs = integer(time, moment.atMs);
    if (action === null || actionMs === null || actionMs < (actions.at(-1)?.atMs ?? 0)) return null;
    actions.push({ atMs: actionMs, action });
  }
  return { ...moment, actions } as LabMoment;
}

/** References to non-existent laptops or messages are harmless, because such actions have no effect. */
function decodeAction([type = '', first, second, ...more]: readonly string[]): LabAction | null {
  if (more.length > 0) return null;
  if (isOneOf(globalActions, type)) return first === undefined ? { type } : null;
  const number = integer(first, Number.MAX_SAFE_INTEGER);
  if (number === null) return null;
  if (type === 'write') {
    const text = decodeWrittenText(second);
    return text === null ? null : { type, member: number, text };
  }
  if (type === 'split' || isOneOf(linkActions, type)) {
    const to = integer(second, Number.MAX_SAFE_INTEGER);
    return to === null ? null : { type, from: number, to };
  }
  if (second !== undefined) return null;
  if (isOneOf(memberActions, type)) return { type, member: number };
  return isOneOf(messageActions, type) ? { type, message: number } : null;
}

function decodeWrittenText(encoded: string | undefined): string | null {
  try {
    const text = decodeURIComponent(encoded ?? '');
    return text === '' || text.length > maxTextLength ? null : text;
  } catch {
    return null; // A broken escape sequence.
  }
}

function integer(text: string | undefined, max: number): number | null {
  if (text === undefined || !/^\d{1,16}$/.test(text)) return null;
  const value = Number(text);
  return value <= max ? value : null;
}

function isOneOf<Name extends string>(names: readonly Name[], name: string): name is Name {
  return (names as readonly string[]).includes(name);
}
