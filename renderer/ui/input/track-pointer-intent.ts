import { on } from 'svelte/events';

/** A pointer that is still for this long no longer counts as aiming. */
const pointerRestMs = 1_500;
/** Longer, because someone browsing notes with the arrow keys reads a little of each. */
const keyRestMs = 5_000;

/**
 * A Svelte attachment for a list that other people's edits can reorder. Reports whether the user is aiming at a row
 * with the pointer or the arrow keys, until they click or pause. The order must be frozen meanwhile, or a click could
 * hit the wrong row and the keys could go round in circles.
 */
export function trackPointerIntent(report: (isAiming: boolean) => void): (list: HTMLElement) => () => void {
  return (list) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const end = (): void => {
      clearTimeout(timer);
      report(false);
    };
    const aim = (restMs: number | null): void => {
      clearTimeout(timer);
      report(true);
      if (restMs !== null) timer = setTimeout(end, restMs);
    };
    const pointed = ({ buttons }: PointerEvent): void => aim(buttons === 0 ? pointerRestMs : null);
    // If this move starts a drag, the browser has yet to look up which row is at the pressed position.
    const pointerLeft = ({ buttons }: PointerEvent): void => (buttons === 0 ? end() : aim(0));
    const pressed = ({ key }: KeyboardEvent): void => {
      if (/^(?:Arrow|Page|Home$|End$)/.test(key)) aim(keyRestMs);
    };
    const focusLeft = ({ relatedTarget }: FocusEvent): void => {
      if (relatedTarget instanceof Node && !list.contains(relatedTarget)) end();
    };
    const listeners = [
      ...(['pointermove', 'pointerdown', 'pointerup'] as const).map((type) => on(list, type, pointed)),
      on(list, 'click', end),
      on(list, 'pointerleave', pointerLeft),
      on(list, 'keydown', pressed),
      on(list, 'focusout', focusLeft),
    ];
    return () => {
      for (const remove of listeners) remove();
      end();
    };
  };
}
