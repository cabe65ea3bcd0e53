/** Positions in the time-space diagram, in pixels. */
import type { PastMessage } from '../../../src/simulation/lab/view/view.ts';
import { answers, roundCoordinate } from '../message-styles.ts';
import type { Point } from '../ring-layout.ts';

export interface Lane {
  readonly member: number;
  readonly y: number;
  /** In a large cluster, only a few lanes have room for a name. */
  readonly isNamed: boolean;
}

export interface Arrow {
  readonly message: PastMessage;
  readonly from: Point;
  readonly to: Point;
  /** How far the middle of the arrow bows to the right. */
  readonly bow: number;
  readonly state: 'arrived' | 'under-way' | 'lost';
}

/** Returns a lane for each member, by its number. The named members come first, in this order. */
export function lanesOf(members: number, named: readonly number[], top: number, bottom: number): Lane[] {
  const others = Array.from({ length: members }, (_, member) => member).filter((member) => !named.includes(member));
  const height = bottom - top;
  const step = others.length === 0 ? height / named.length : Math.min(34, (0.5 * height) / named.length);
  const rest = top + step * named.length + 4;
  return [
    ...named.map((member, row) => ({ member, y: top + step * (row + 0.5), isNamed: true })),
    ...others.map((member, row) => ({
      member,
      y: rest + ((bottom - rest) * (row + 0.5)) / others.length,
      isNamed: false,
    })),
  ].sort((a, b) => a.member - b.member);
}

/** Draws a message as far as it has travelled. A lost or held message stops midway. */
export function arrowOf(
  message: PastMessage,
  atMs: number,
  xOf: (ms: number) => number,
  lanes: readonly Lane[],
): Arrow {
  const { sentAtMs, arrivesAtMs, end, fate } = message;
  const isLost = fate === 'lost' || end?.outcome === 'lost';
  const isHeld = fate === 'held' && end === null;
  const endMs = isHeld ? atMs : (end?.atMs ?? arrivesAtMs);
  const part = atMs >= endMs ? 1 : Math.max(0, (atMs - sentAtMs) / (endMs - sentAtMs));
  const fromY = lanes[message.from]?.y ?? 0;
  const toY = lanes[message.to]?.y ?? 0;
  // Avoid the exact midpoint, which may fall on another member's lane.
  const reach = isLost || isHeld ? 0.42 : 1;
  const from = { x: xOf(sentAtMs), y: fromY };
  const to = { x: xOf(Math.min(atMs, endMs)), y: fromY + (toY - fromY) * part * reach };
  // Real messages are almost instantaneous. Bow their arrows, which would otherwise be vertical and overlap.
  const bowPerHeight = lanes.every(({ isNamed }) => isNamed) ? 0.09 : 0.04;
  const bow = Math.max(0, Math.abs(to.y - from.y) * bowPerHeight - (to.x - from.x));
  return {
    message,
    from,
    to,
    bow: answers.has(message.kind) ? bow : -bow,
    state: part < 1 || isHeld ? 'under-way' : isLost ? 'lost' : 'arrived',
  };
}

type Line = Pick<Arrow, 'from' | 'to'> & { readonly bow?: number };

const controlOf = ({ from, to, bow = 0 }: Line): Point => ({
  x: (from.x + to.x) / 2 + 2 * bow,
  y: (from.y + to.y) / 2,
});

export function lineOf(line: Line): string {
  const { from, to } = line;
  const { x, y } = controlOf(line);
  return `M${roundCoordinate(from.x)} ${roundCoordinate(from.y)}Q${roundCoordinate(x)} ${roundCoordinate(y)} ${roundCoordinate(to.x)} ${roundCoordinate(to.y)}`;
}

export function headOf(line: Line, size: number): string {
  const { to } = line;
  const control = controlOf(line);
  const angle = Math.atan2(to.y - control.y, to.x - control.x);
  const corner = (turn: number): string =>
    `L${roundCoordinate(to.x - size * Math.cos(angle + turn))} ${roundCoordinate(to.y - size * Math.sin(angle + turn))}`;
  return `M${roundCoordinate(to.x)} ${roundCoordinate(to.y)}${corner(0.42)}${corner(-0.42)}z`;
}

export function distanceTo({ from, to, bow }: Arrow, { x, y }: Point): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const part = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(from.x + part * dx + 4 * bow * part * (1 - part) - x, from.y + part * dy - y);
}
