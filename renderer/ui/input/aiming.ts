import { on } from 'svelte/events';

/** A pointer that rests for longer is only parked. */
const restMs = 1_500;

/**
 * An attachment for a list that other people reorder. Reports if the person aims at a row: from a move of the pointer until the click.
 * The rows must stand still meanwhile, or the click meets another one.
 */
export function aiming(report: (isAiming: boolean) => void): (list: HTMLElement) => () => void {
  return (list) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const end = (): void => {
      clearTimeout(timer);
      report(false);
    };
    const aim = ({ buttons }: PointerEvent): void => {
      clearTimeout(timer);
      report(true);
      if (buttons === 0) timer = setTimeout(end, restMs);
    };
    const listeners = [
      ...(['pointermove', 'pointerdown', 'pointerup'] as const).map((type) => on(list, type, aim)),
      ...(['click', 'pointerleave'] as const).map((type) => on(list, type, end)),
    ];
    return () => {
      for (const remove of listeners) remove();
      end();
    };
  };
}
