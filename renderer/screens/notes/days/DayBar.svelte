<!-- Above a daily note's title: the previous and the next day, and a calendar that marks the days with notes. -->
<script lang="ts">
  import type { Day } from '../../../../src/api/shared/calendar.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { NoteQuery } from '../../../state/notes/note-query.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import CommandButton from '../../commands/CommandButton.svelte';
  import { command } from '../../commands/commands.ts';

  let { note, date, isUnwritten }: { note: string; date: Day; isUnwritten: boolean } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.days);
  const today = $derived(command(app, 'today'));
  let opener = $state.raw<HTMLButtonElement>();
  let place = $state.raw<DOMRect | null>(null);
  let marked = $state.raw<readonly Day[]>([]);

  $effect(() => {
    if (!isUnwritten) return undefined;
    const query = new NoteQuery(app.connection, () => app.days.refresh(note, date).then(() => null), {
      alsoOn: ['bin'],
    });
    return () => query.stop();
  });

  async function toggleCalendar(): Promise<void> {
    place = place === null ? (opener?.getBoundingClientRect() ?? null) : null;
    if (place !== null) marked = (await app.connection.call('notes.days', {})).dates;
  }

  function choose(day: Day): void {
    place = null;
    void app.toast.catching(() => app.days.open(day));
  }
</script>

<div class="days" role="group" aria-label={t.bar} data-testid="day-bar">
  <CommandButton id="previous-day" class="button square" data-testid="previous-day" />
  <CommandButton id="next-day" class="button square" data-testid="next-day" />
  <button
    bind:this={opener}
    type="button"
    class="button quiet date"
    title={i18n.messages.dates.calendar}
    aria-haspopup="dialog"
    aria-expanded={place !== null}
    data-testid="open-calendar"
    onclick={() => void app.toast.catching(toggleCalendar)}
  >
    <Icon name="calendar" /><span class="one-line">{i18n.calendarDay(date, 'full')}</span>
  </button>
  {#if place !== null && opener !== undefined}
    {#await import('../../../ui/calendar/Calendar.svelte') then { default: Calendar }}
      <Calendar
        chosen={date}
        {marked}
        x={place.left}
        y={place.bottom + 4}
        {opener}
        onchoose={choose}
        onclose={() => (place = null)}
      />
    {/await}
  {/if}
  {#if date === i18n.currentDay}
    <span class="today">{today.label}</span>
  {:else}
    <button type="button" class="button" data-testid="go-to-today" onclick={today.run}>{t.goToToday}</button>
  {/if}
</div>

<style>
  .days {
    display: flex;
    align-items: center;
    gap: 4px;
    margin: -12px 0 12px;
    font: 13.5px var(--sans);
  }
  .date {
    flex: 0 1 auto;
    min-width: 0;
    padding-inline: 8px;
  }
  .today {
    flex: none;
    padding: 2px 8px;
    border-radius: 10px;
    background: var(--accent-soft);
    color: var(--accent);
    font-size: 12px;
    font-weight: 600;
  }
</style>
