import { smallClusterSize } from '../../src/raft/small-cluster.ts';

/** Positions in the drawing of the ring, in pixels from its centre. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The label of a member, relative to the member. */
export type Label =
  /** Two centred lines, for the name and the role. `y` is their top. */
  | (Point & { readonly type: 'lines'; readonly width: number })
  /** One centred line, for the role. The name is inside the member. */
  | (Point & { readonly type: 'role'; readonly width: number })
  /** Only the name, which points away from the centre. `turn` is in degrees. */
  | { readonly type: 'spoke'; readonly turn: number; readonly isLeft: boolean; readonly width: number };

export interface Seat extends Point {
  readonly label: Label;
}

export interface RingLayout {
  readonly seats: readonly Seat[];
  /** The radius of a member. */
  readonly radius: number;
  /** How far a link curves away from the centre. Negative in a large cluster, so that links avoid other members. */
  readonly bulge: number;
  /** Links keep this far from the centre, where the vote count is shown. */
  readonly freeRadius: number;
}

export const labelHeight = 30;
export const roleHeight = 13;
/** A third line names the relay of a laptop in the live view. */
const relayLineHeight = 13;
const labelWidth = 104;
const roleWidth = 84;
/** The room around a member for its timer and badges. */
const margin = 8;
/** Leaves room for the dial at its full size. */
const fullFreeRadius = 58;

export function layOutRing(members: number, width: number, height: number, showsRelays = false): RingLayout {
  if (members > smallClusterSize) return crowdOf(members, width, height);
  return groupOf(members, width, height, labelHeight + (showsRelays ? relayLineHeight : 0));
}

/** Labels are above the upper members and below the lower ones, so that no line crosses them. */
function groupOf(members: number, width: number, height: number, linesHeight: number): RingLayout {
  const radius = Math.min(members <= 5 ? 28 : members <= 7 ? 24 : 21, Math.max(19, height / 13));
  const directions = directionsOf(members);
  const lowest = Math.max(0.5, ...directions.map(({ y }) => y));
  const high = Math.min((height - 2 * (radius + margin + linesHeight)) / (1 + lowest), width * 0.55);
  const wide = Math.min(width / 2 - radius - 2 * margin, high * (members <= 5 ? 1.5 : 2.2));
  const seats = directions.map((direction): Seat => {
    const x = wide * direction.x;
    const y = high * direction.y;
    // A label leans outwards, away from the label or the circle of its neighbour.
    const leaning = Math.abs(direction.x) < 0.01 ? 0 : Math.max(Math.abs(x) + (members > 5 ? 18 : 0), labelWidth / 2);
    const middle = Math.sign(x) * Math.min(leaning, width / 2 - 44);
    const room = Math.min(labelWidth, width - 2 * Math.abs(middle));
    const top = direction.y < -0.2 ? -radius - margin - linesHeight : radius + margin;
    return { x, y, label: { type: 'lines', x: middle - x, y: top, width: room } };
  });
  return { seats, radius, bulge: 4, freeRadius: fullFreeRadius };
}

/** A ring for a phone, which is short of height. It needs names that fit inside the members. */
export function layOutFlatRing(members: number, width: number, height: number): RingLayout {
  const radius = Math.min(members <= 5 ? 26 : 22, Math.max(19, height / 11));
  const reach = radius + margin - 1;
  const wide = Math.min(width / 2 - reach - 12, 0.16 * height * Math.max(5, members));
  const lowest = Math.max(0.5, ...spreadAround(members, wide, height / 3).map(({ y }) => (3 * y) / height));
  const high = Math.min((height - 2 * (reach + roleHeight) - 2) / (1 + lowest), wide);
  const seats = spreadAround(members, wide, high).map(({ x, y }): Seat => {
    const middle = Math.sign(x) * Math.min(Math.abs(x), width / 2 - roleWidth / 2);
    const top = y < -1 ? -reach - roleHeight : reach;
    return { x, y, label: { type: 'role', x: middle - x, y: top, width: roleWidth } };
  });
  const nearest = Math.min(...seats.map(({ x, y }) => Math.hypot(x, y)));
  return { seats, radius, bulge: 4, freeRadius: Math.min(fullFreeRadius, nearest - radius - 5) };
}

/** An ellipse makes use of the screen's width. */
function crowdOf(members: number, width: number, height: number): RingLayout {
  const high = height / 2 - Math.min(88, height * 0.22);
  const wide = Math.min(width / 2 - Math.min(112, width * 0.22), 1.6 * high);
  const places = spreadAround(members, wide, high);
  const [a = { x: 0, y: 0 }, b = a] = places;
  const radius = Math.min(16, 0.42 * Math.hypot(a.x - b.x, a.y - b.y));
  const seats = places.map(({ x, y }): Seat => {
    const angle = Math.atan2(y / high ** 2, x / wide ** 2);
    const isLeft = x < -0.01;
    const toEdge = Math.min(
      (width / 2 - Math.abs(x)) / Math.abs(Math.cos(angle)),
      (height / 2 - Math.abs(y)) / Math.abs(Math.sin(angle)),
    );
    const turn = (angle * 180) / Math.PI + (isLeft ? 180 : 0);
    return { x, y, label: { type: 'spoke', turn, isLeft, width: Math.min(labelWidth, toEdge - radius - 6) } };
  });
  return { seats, radius, bulge: -20, freeRadius: fullFreeRadius };
}

/** Returns points at equal distances along an ellipse, starting at its top. */
function spreadAround(count: number, wide: number, high: number): Point[] {
  const outline = directionsOf(720).map(({ x, y }) => ({ x: wide * x, y: high * y }));
  let length = 0;
  const lengths = outline.map(({ x, y }, position) => {
    const before = outline[position - 1] ?? { x, y };
    return (length += Math.hypot(x - before.x, y - before.y));
  });
  return Array.from(
    { length: count },
    (_, number) => outline[lengths.findIndex((each) => each >= (length * number) / count)] ?? { x: 0, y: 0 },
  );
}

function directionsOf(members: number): Point[] {
  return Array.from({ length: members }, (_, member) => {
    const angle = (2 * Math.PI * member) / members - Math.PI / 2;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
}

/** The distance of the centre from the top of a drawing. A ring without a member at its bottom sits lower. */
export function centreOf({ seats }: RingLayout, height: number): number {
  const ys = seats.map(({ y }) => y);
  const top = Math.min(0, ...ys);
  return (height - top - Math.max(-top / 2, ...ys)) / 2;
}

/** Returns the control point of the curve between two points. */
function bend(a: Point, b: Point, { bulge, freeRadius }: RingLayout): Point {
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const distance = Math.hypot(middle.x, middle.y);
  // Opposite members: the curve passes the centre on one side.
  if (distance < 2) {
    const side = Math.atan2(a.y, a.x) < Math.atan2(b.y, b.x) ? 1 : -1;
    const length = side * Math.hypot(b.x - a.x, b.y - a.y);
    return { x: ((b.y - a.y) / length) * 2 * freeRadius, y: ((a.x - b.x) / length) * 2 * freeRadius };
  }
  const push = 1 + (2 * Math.max(bulge, freeRadius - distance)) / distance;
  return { x: middle.x * push, y: middle.y * push };
}

/** Returns the point at fraction `part` along the curve from `a` to `b`. Both directions use the same curve. */
export function pointOnCurve(a: Point, b: Point, part: number, ring: RingLayout): Point {
  const control = bend(a, b, ring);
  const rest = 1 - part;
  const at = (from: number, by: number, to: number): number =>
    rest * rest * from + 2 * rest * part * by + part * part * to;
  return { x: at(a.x, control.x, b.x), y: at(a.y, control.y, b.y) };
}

export function curve(a: Point, b: Point, ring: RingLayout): string {
  const { x, y } = bend(a, b, ring);
  return `M${a.x} ${a.y}Q${x} ${y} ${b.x} ${b.y}`;
}
