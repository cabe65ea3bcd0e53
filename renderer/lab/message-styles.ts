import type { MessageKind } from '../../src/simulation/lab/view/view.ts';
import type { Point } from './ring-layout.ts';

/**
 * The radius of each marker. Requests are hollow and replies are filled. Pre-votes are diamonds, as they are
 * non-binding.
 */
export const markerRadii = {
  change: 6,
  stored: 5,
  request: 4.5,
  vote: 5,
  'pre-request': 5.5,
  'pre-vote': 6,
  refusal: 4.5,
  'pre-refusal': 5.5,
  snapshot: 8,
  beat: 2.6,
} as const;
export type MessageStyle = keyof typeof markerRadii;

const looks: Readonly<Record<MessageKind, MessageStyle>> = {
  entries: 'change',
  command: 'change',
  snapshot: 'snapshot',
  stored: 'stored',
  'snapshot-reply': 'stored',
  'vote-request': 'request',
  'campaign-now': 'request',
  vote: 'vote',
  'pre-vote-request': 'pre-request',
  'pre-vote': 'pre-vote',
  'no-vote': 'refusal',
  'no-pre-vote': 'pre-refusal',
  'old-term': 'refusal',
  conflict: 'refusal',
  heartbeat: 'beat',
  present: 'beat',
  other: 'beat',
};

export const answers: ReadonlySet<MessageKind> = new Set([
  'stored',
  'snapshot-reply',
  'conflict',
  'vote',
  'pre-vote',
  'no-vote',
  'no-pre-vote',
]);

export const messageStyleOf = (kind: MessageKind): MessageStyle => looks[kind];

/** Rounds a coordinate, because shorter numbers are faster to serialise and parse. */
export const roundCoordinate = (value: number): number => Math.round(value * 10) / 10;

/** Returns the shape of a message as a part of an SVG path. */
export function shapeOf(look: MessageStyle, place: Point, scale = 1): string {
  const r = roundCoordinate(markerRadii[look] * scale);
  const left = `M${roundCoordinate(place.x - r)} ${roundCoordinate(place.y)}`;
  if (look.startsWith('pre-')) return `${left}l${r} ${-r}l${r} ${r}l${-r} ${r}z`;
  if (look === 'snapshot') return `${left}v${-r}h${2 * r}v${2 * r}h${-2 * r}z`;
  return `${left}a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0`;
}

/** Joins shapes with the same name into one path, because updating 200 elements takes longer than a frame. */
export function joinPaths<Item>(
  items: readonly Item[],
  draw: (item: Item) => readonly [string, string],
): [string, string][] {
  const paths: Record<string, string> = {};
  for (const [name, part] of items.map(draw)) paths[name] = (paths[name] ?? '') + part;
  return Object.entries(paths);
}
