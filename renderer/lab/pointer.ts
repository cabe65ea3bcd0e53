import type { Point } from './ring-layout.ts';
import type { Selection } from './inspector/selection.ts';

/** Opens the inspector of an object, next to the click or the focused element. */
export type Select = (selection: Selection, event: MouseEvent | KeyboardEvent) => void;

/** Returns a click's position in the coordinates of an element, which may be scaled. */
export function pointerPositionIn(element: HTMLElement, { clientX, clientY }: MouseEvent): Point {
  const { left, top, width } = element.getBoundingClientRect();
  const scale = width / element.offsetWidth;
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** Returns the item nearest to a click, if it is close enough. Touch gets a larger tolerance than a mouse. */
export function hitTest<Item>(items: readonly Item[], distanceOf: (item: Item) => number): Item | undefined {
  const reach = matchMedia('(pointer: coarse)').matches ? 22 : 11;
  return items.filter((item) => distanceOf(item) <= reach).sort((a, b) => distanceOf(a) - distanceOf(b))[0];
}

/** For a button that appears in the place of another: the second click of a double click was meant for that one. */
export function unlessDoubleClick(run: () => void): (event: MouseEvent) => void {
  return ({ detail }) => {
    if (detail <= 1) run();
  };
}
