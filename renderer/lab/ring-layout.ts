/** Positions in the drawing of the ring, in its own units. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Ring {
  readonly places: readonly Point[];
  /** The radius of a member. */
  readonly radius: number;
  /** The smallest y coordinate, with the name of the first member. */
  readonly top: number;
  readonly height: number;
}

export const width = 360;
/** The distance of all curves from the centre, where the votes are counted. */
const freeRadius = 60;

/** Larger clusters have smaller members on a higher ellipse, so that their names fit between them. */
export function ringOf(members: number): Ring {
  const radius = members <= 5 ? 27 : members <= 7 ? 23 : Math.min(20, 240 / members);
  const high = members <= 5 ? 126 : members <= 7 ? 150 : 176;
  const wide = members <= 5 ? 126 : 132;
  const places = Array.from({ length: members }, (_, member) => {
    const angle = (2 * Math.PI * member) / members - Math.PI / 2;
    return { x: wide * Math.cos(angle), y: high * Math.sin(angle) };
  });
  const top = -high - radius - 43;
  return { places, radius, top, height: Math.max(high / 2, ...places.map(({ y }) => y)) + radius + 40 - top };
}

/** The control point of the curve between two places. */
export function bend(a: Point, b: Point): Point {
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const distance = Math.hypot(middle.x, middle.y);
  // Opposite members: the curve passes the centre on one side.
  if (distance < 2) {
    const side = Math.atan2(a.y, a.x) < Math.atan2(b.y, b.x) ? 1 : -1;
    const length = side * Math.hypot(b.x - a.x, b.y - a.y);
    return { x: ((b.y - a.y) / length) * 2 * freeRadius, y: ((a.x - b.x) / length) * 2 * freeRadius };
  }
  const push = 1 + Math.max(8, 2 * (freeRadius - distance)) / distance;
  return { x: middle.x * push, y: middle.y * push };
}

/** The point after a part of the way from `a` to `b`. Both directions use the same curve. */
export function along(a: Point, b: Point, part: number): Point {
  const control = bend(a, b);
  const rest = 1 - part;
  const at = (from: number, by: number, to: number): number =>
    rest * rest * from + 2 * rest * part * by + part * part * to;
  return { x: at(a.x, control.x, b.x), y: at(a.y, control.y, b.y) };
}

export function curve(a: Point, b: Point): string {
  const { x, y } = bend(a, b);
  return `M${a.x} ${a.y}Q${x} ${y} ${b.x} ${b.y}`;
}

/** A circle as a part of an SVG path. Short numbers are faster to write and to read. */
export function circle({ x, y }: Point, radius: number): string {
  const short = (value: number): number => Math.round(value * 10) / 10;
  const r = short(radius);
  return `M${short(x - r)} ${short(y)}a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0`;
}
