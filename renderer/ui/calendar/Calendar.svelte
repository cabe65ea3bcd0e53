<!-- A month of days in a popup. The arrow keys move by day and week, and Page Up and Page Down by month. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { addDays, addMonths, startOfWeek, type Day } from '../../../src/api/shared/calendar.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Icon from '../Icon.svelte';
  import { placePopup } from '../menus/place-popup.ts';

  interface Props {
    chosen: Day;
    /** The days that have a note. */
    marked?: readonly Day[];
    /** In window coordinates. */
    x: number;
    y: number;
    /** A button that closes the calendar itself. */
    opener?: HTMLElement;
    onchoose: (day: Day) => void;
    onclose: () => void;
  }
  let { chosen, marked = [], x, y, opener, onchoose, onclose }: Props = $props();
  const id = $props.id();
  const t = $derived(i18n.messages.dates);
  let popup: HTMLDivElement;
  let focused = $state(untrack(() => chosen));
  const month = $derived(focused.slice(0, 7));
  const first = $derived(startOfWeek(`${month}-01`, i18n.formats.firstWeekday));
  const week = [0, 1, 2, 3, 4, 5, 6];
  /** Always six weeks, so that the buttons stay in place. */
  const weeks = week.slice(0, 6);

  onMount(() => {
    popup.showPopover();
    placePopup(popup, x, y);
    focusDay();
  });

  function focusDay(): void {
    popup.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }

  function dayAfterKey({ key, shiftKey }: KeyboardEvent): Day | undefined {
    const weekStart = startOfWeek(focused, i18n.formats.firstWeekday);
    const months = shiftKey ? 12 : 1;
    return {
      ArrowLeft: addDays(focused, -1),
      ArrowRight: addDays(focused, 1),
      ArrowUp: addDays(focused, -7),
      ArrowDown: addDays(focused, 7),
      Home: weekStart,
      End: addDays(weekStart, 6),
      PageUp: addMonths(focused, -months),
      PageDown: addMonths(focused, months),
    }[key];
  }

  function keydown(event: KeyboardEvent): void {
    const next = event.altKey || event.ctrlKey || event.metaKey ? undefined : dayAfterKey(event);
    if (event.key === 'Escape') onclose();
    else if (next === undefined) return;
    else {
      focused = next;
      void tick().then(focusDay);
    }
    event.preventDefault();
  }

  function focusLeft({ relatedTarget }: FocusEvent): void {
    const staysOpen = relatedTarget instanceof Node && (popup.contains(relatedTarget) || relatedTarget === opener);
    if (!staysOpen) onclose();
  }
</script>

{#snippet monthButton(label: string, months: 1 | -1)}
  <button
    type="button"
    class="button quiet square"
    aria-label={label}
    title={label}
    onclick={() => (focused = addMonths(focused, months))}
  >
    <Icon name={months < 0 ? 'back' : 'forward'} />
  </button>
{/snippet}

<div
  bind:this={popup}
  class="calendar"
  role="dialog"
  tabindex="-1"
  aria-label={t.calendar}
  popover="manual"
  data-testid="calendar"
  onkeydown={keydown}
  onfocusout={focusLeft}
>
  <div class="head">
    <strong {id} aria-live="polite">{i18n.calendarDay(focused, 'month')}</strong>
    {@render monthButton(t.previousMonth, -1)}
    {@render monthButton(t.nextMonth, 1)}
  </div>
  <table role="grid" aria-labelledby={id}>
    <thead>
      <tr>
        {#each week as column (column)}<th scope="col">{i18n.calendarDay(addDays(first, column), 'weekday')}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each weeks as row (row)}
        <tr>
          {#each week as column (column)}
            {const day = $derived(addDays(first, 7 * row + column))}
            {const name = $derived(i18n.calendarDay(day, 'full'))}
            {const hasNote = $derived(marked.includes(day))}
            <td aria-selected={day === chosen}>
              <button
                type="button"
                class={{ outside: !day.startsWith(month) }}
                tabindex={day === focused ? 0 : -1}
                aria-label={hasNote ? t.withNote(name) : name}
                aria-current={day === i18n.currentDay ? 'date' : undefined}
                data-day={day}
                data-has-note={hasNote || undefined}
                onclick={() => onchoose(day)}
              >
                {Number(day.slice(-2))}
              </button>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .calendar {
    position: fixed;
    inset: auto;
    margin: 0;
    padding: 8px;
    border: 0;
    border-radius: 12px;
    outline: 0;
    background: var(--raised);
    box-shadow: var(--float);
    color: var(--ink);
    font: 13.5px var(--sans);
  }
  .head {
    display: flex;
    align-items: center;
  }
  strong {
    flex: 1;
    padding-inline-start: 8px;
    font-weight: 650;
  }
  table {
    border-collapse: collapse;
  }
  th {
    height: 26px;
    color: var(--ink-2);
    font-size: 11.5px;
    font-weight: 500;
  }
  td {
    padding: 1px;
  }
  td > button {
    position: relative;
    width: 34px;
    height: 32px;
    padding: 0;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    color: inherit;
    font-variant-numeric: tabular-nums;
  }
  td > .outside {
    color: var(--ink-3);
  }
  td > button:hover {
    background: var(--hover);
    color: var(--ink);
  }
  td > [aria-current] {
    box-shadow: inset 0 0 0 1px var(--accent);
    font-weight: 650;
  }
  [aria-selected='true'] > button {
    background: var(--accent-soft);
    color: var(--accent);
    font-weight: 650;
  }
  [data-has-note]::after {
    content: '';
    position: absolute;
    inset: auto calc(50% - 2px) 3px;
    border: 2px solid var(--accent);
    border-radius: 50%;
  }
</style>
