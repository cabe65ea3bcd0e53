<!-- The inbox across all groups: the user's mentions and tasks, merge warnings about their text, and their notes that others have deleted. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';
  import type {
    DoubtLine,
    FoundTextLine,
    InboxDeletion,
    InboxMention,
    InboxTask,
    TaskLine,
    TwoVersionsLine,
  } from '../../../src/api/contract.ts';
  import { readableSuggestion } from '../../../src/markdown/readable-comments.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { authorName } from '../../review/author-name.ts';
  import { plainPreview } from '../../review/plain-preview.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import {
    ForMeState,
    splitDeletions,
    type DeletionKind,
    type ForMeRow,
    type InGroup,
  } from '../../state/notes/for-me-state.svelte.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import Icon from '../../ui/Icon.svelte';
  import type { IconName } from '../../ui/icons.ts';
  import { trackPointerIntent } from '../../ui/input/track-pointer-intent.ts';
  import { watch, watchChanges } from '../../ui/watch.svelte.ts';
  import { command } from '../commands/commands.ts';
  import { ownSideLabels } from '../notes/own-sides.ts';
  import AgendaList from './AgendaList.svelte';
  import AgendaRow from './AgendaRow.svelte';
  import DeletionRow from './DeletionRow.svelte';
  import { mentionRows, type MentionRow } from './mention-rows.ts';
  import RecoveredRow from './RecoveredRow.svelte';
  import { reviewSummary } from './review-summary.ts';
  import { tasksByPeriod, type TaskInPeriod } from './task-periods.ts';

  type FinishableLine = InGroup<TaskLine | InboxTask | InboxMention>;

  type ListedTask = TaskInPeriod<InGroup<TaskLine | InboxTask>>;

  const app = useApp();
  const t = $derived(i18n.messages);
  const page = new ForMeState(app.connection, app.groups);
  const expanded = $state<Record<string, boolean>>({});
  let isAiming = $state(false);
  const lists = $derived(isAiming ? untrack(() => page.lists) : page.lists);
  const isEmpty = $derived(
    [lists.recovered, lists.deletions, lists.warnings, lists.mentions, lists.mine].every(({ total }) => total === 0),
  );
  const deletions = $derived(splitDeletions(lists.deletions));
  onDestroy(() => page.stop());

  // The list changes when a group opens or has new lines.
  watch(
    () => app.groups.lines,
    () => page.groupsChanged(),
  );

  watchChanges(
    () => app.member.status?.foundTexts,
    () => page.load(),
  );

  // The user's answer about another laptop changes what concerns them.
  watchChanges(
    () => app.member.ownLaptopsKey,
    () => page.load(),
  );

  function wordsOf(line: FinishableLine): string {
    if ('suggestion' in line) return readableSuggestion(line.suggestion);
    // A comment is plain text already.
    return 'type' in line && line.type !== 'text' ? line.text : plainPreview(line.text) || line.text;
  }

  function authorOf(line: FinishableLine): string | null {
    if (!('origin' in line) || line.origin.by === null) return null;
    const name = authorName({ name: line.origin.by, visitor: line.origin.visitor });
    if ('closed' in line) return t.comments.closed.by[line.closed.outcome](name);
    return 'type' in line && line.type !== 'text' ? t.forMe.wrote[line.onMyText ?? line.type](name) : name;
  }

  function isOwnMerge({ sides }: DoubtLine | TwoVersionsLine): boolean {
    const laptops = sides.map((side) => ('by' in side ? side.by?.member : side.member));
    return ownSideLabels(laptops, app.member) !== null;
  }

  function iconOf({ type, onMyText, closed }: InboxMention): IconName {
    if (closed !== undefined) return 'resolved';
    return type === 'text' ? 'mention' : onMyText === 'suggestion' ? 'suggest' : 'comment';
  }

  const byPeriod = (tasks: readonly ListedTask['task'][]): ListedTask[] =>
    tasksByPeriod(tasks, i18n.currentDay, i18n.formats.firstWeekday);
  const taskKey = ({ task: { folder, note, task } }: ListedTask): string => `${folder} ${note} ${task}`;
  const warningKey = (line: InGroup<DoubtLine | TwoVersionsLine>): string =>
    `${line.folder} ${line.note} ${'doubt' in line ? line.doubt : line.line}`;
  const deletionKey = (line: InGroup<InboxDeletion>): string =>
    `${line.folder} ${line.type} ${'notes' in line ? line.notes[0] : line.note}`;
  const recoveredKey = ({ folder, id }: InGroup<FoundTextLine>): string => `${folder} ${id}`;
  const mentionKey = ({ key }: MentionRow): string => key;

  /** Shows the user's own change immediately, even though the pointer is holding the list still. */
  async function setDone(row: ForMeRow, isDone: boolean): Promise<void> {
    await page.setDone(row, isDone);
    isAiming = false;
  }

  async function finish(row: ForMeRow, text: string): Promise<void> {
    await setDone(row, true);
    const undo = { label: t.window.undo, run: () => reopen(row) };
    const start = text.replace(/(?<=^.{60}).+/su, '…');
    if (!app.projector.isOn) app.toast.show(t.forMe.ticked(start), undo);
  }

  function reopen(row: ForMeRow): void {
    void app.toast.catching(() => setDone(row, false));
  }

  async function dismiss(lines: readonly InGroup<InboxDeletion>[] | 'all'): Promise<void> {
    await app.toast.catching(() => page.dismiss(lines));
    isAiming = false;
  }

  function ticked(task: FinishableLine, box: HTMLInputElement): void {
    void app.toast.catching(() => finish([task], wordsOf(task)).finally(() => (box.checked = false)));
  }
</script>

<svelte:window onfocus={() => page.load()} />

{#snippet recoveredRow(line: InGroup<FoundTextLine>, attributes: HTMLLiAttributes)}
  <RecoveredRow {line} {attributes} />
{/snippet}

{#snippet deletionRow(line: InGroup<InboxDeletion>, attributes: HTMLLiAttributes)}
  <DeletionRow {line} {attributes} ondismiss={() => void dismiss([line])} />
{/snippet}

{#snippet dismissAllButton(kind: DeletionKind)}
  {#if deletions[kind].total > 1}
    <button
      type="button"
      class="button quiet"
      data-testid="dismiss-deletions"
      onclick={() => void dismiss(deletions[kind].total === lists.deletions.total ? 'all' : deletions[kind].lines)}
    >
      {t.bin.forMe.dismissAll}
    </button>
  {/if}
{/snippet}

{#snippet warningRow(line: InGroup<DoubtLine | TwoVersionsLine>, attributes: HTMLLiAttributes)}
  {const names = $derived(line.sides.map((side) => ('by' in side ? side.by?.name : side.name) ?? t.warnings.unknown))}
  {const text = $derived('doubt' in line ? line.text : line.sides[0].text || line.sides[1].text)}
  {const authors = $derived(isOwnMerge(line) ? t.ownLaptops.merged : t.warnings.mergedFrom(names))}
  <AgendaRow
    {line}
    text={plainPreview(text) || text}
    author={'doubt' in line ? authors : `${t.versions.choice} · ${authors}`}
    {attributes}
    testId="my-warning"
  >
    <span><Icon name="warning" /></span>
  </AgendaRow>
{/snippet}

{#snippet taskRow({ task, heading }: ListedTask, attributes: HTMLLiAttributes)}
  {const text = $derived(wordsOf(task))}
  <AgendaRow
    line={task}
    {text}
    author={authorOf(task)}
    heading={heading && t.days.periods[heading]}
    {attributes}
    testId="task"
  >
    <label>
      <input
        type="checkbox"
        class="tick-box"
        aria-label={text}
        onchange={({ currentTarget }) => ticked(task, currentTarget)}
      />
    </label>
  </AgendaRow>
{/snippet}

{#snippet doneButton(row: ForMeRow, text: string, isDone: boolean)}
  <button
    type="button"
    class="button quiet"
    data-testid="mark-done"
    onclick={() => (isDone ? reopen(row) : void app.toast.catching(() => finish(row, text)))}
  >
    {isDone ? t.forMe.reopen : t.forMe.markDone}
  </button>
{/snippet}

{#snippet mentionRow({ key, lines, isDone, isNested }: MentionRow, attributes: HTMLLiAttributes)}
  {#if lines.length > 1}
    {const isExpanded = $derived(expanded[key] === true)}
    {const summary = $derived(reviewSummary(lines))}
    <AgendaRow {...summary} {attributes} testId="review">
      <button
        type="button"
        class="button quiet square"
        aria-label={t.forMe.expand}
        title={t.forMe.expand}
        aria-expanded={isExpanded}
        data-testid="expand-review"
        onclick={() => (expanded[key] = !isExpanded)}
      >
        <Icon name={isExpanded ? 'down' : 'turn'} size={16} />
      </button>
      {#snippet action()}{@render doneButton(lines, summary.text, isDone)}{/snippet}
    </AgendaRow>
  {:else}
    {const [line] = $derived(lines)}
    <AgendaRow {line} text={wordsOf(line)} author={authorOf(line)} {isNested} {attributes} testId="mention">
      <span><Icon name={iconOf(line)} /></span>
      {#snippet action()}{@render doneButton(lines, wordsOf(line), isDone)}{/snippet}
    </AgendaRow>
  {/if}
{/snippet}

<main class="screen" data-testid="for-me" aria-busy={page.isReading}>
  <div class="sheet">
    <div {@attach trackPointerIntent((aims) => (isAiming = aims && !page.isReading))}>
      <h1 class="title">{command(app, 'for-me').label}</h1>
      {#each page.failed as folder (folder)}
        <p class="error" role="alert">{t.forMe.noAnswer(app.groups.nameOf(folder))}</p>
      {/each}
      {#if page.failed.length > 0}
        <button type="button" class="button" onclick={() => page.load()}>{t.app.tryAgain}</button>
      {:else if isEmpty && !page.isReading}
        <p class="lead">{t.forMe.empty} {t.forMe.emptyHint(app.member.status?.self.name ?? '')}</p>
      {/if}
      <AgendaList
        title={t.recovery.recoveredTitle}
        list={lists.recovered}
        items={lists.recovered.lines}
        keyOf={recoveredKey}
        row={recoveredRow}
        testId="my-recovered"
        onmore={() => page.showMore('recovered')}
      />
      <AgendaList
        title={t.bin.forMe.title}
        list={deletions.others}
        items={deletions.others.lines}
        keyOf={deletionKey}
        row={deletionRow}
        testId="deletions"
        onmore={() => page.showMore('deletions')}
      >
        {@render dismissAllButton('others')}
      </AgendaList>
      <AgendaList
        title={t.warnings.forMe}
        list={lists.warnings}
        items={lists.warnings.lines}
        keyOf={warningKey}
        row={warningRow}
        testId="my-warnings"
        onmore={() => page.showMore('warnings')}
      />
      <AgendaList
        title={t.forMe.mentions}
        list={lists.mentions}
        items={mentionRows(lists.mentions.lines, { isDone: false, expanded })}
        keyOf={mentionKey}
        row={mentionRow}
        testId="mentions"
        onmore={() => page.showMore('mentions')}
      />
      <AgendaList
        title={t.forMe.mine}
        list={lists.mine}
        items={byPeriod(lists.mine.lines)}
        keyOf={taskKey}
        row={taskRow}
        testId="my-tasks"
        onmore={() => page.showMore('mine')}
      />
      <AgendaList
        title={t.forMe.others}
        list={lists.others}
        items={byPeriod(lists.others.lines)}
        keyOf={taskKey}
        row={taskRow}
        isFolded
        testId="other-tasks"
        onmore={() => page.showMore('others')}
      />
      <AgendaList
        title={t.forMe.done}
        list={lists.done}
        items={mentionRows(lists.done.lines, { isDone: true, expanded })}
        keyOf={mentionKey}
        row={mentionRow}
        isFolded
        testId="done-mentions"
        onmore={() => page.showMore('done')}
      />
      <AgendaList
        title={t.ownLaptops.deletions.title}
        list={deletions.own}
        items={deletions.own.lines}
        keyOf={deletionKey}
        row={deletionRow}
        testId="own-deletions"
        onmore={() => page.showMore('deletions')}
      >
        {@render dismissAllButton('own')}
      </AgendaList>
      {#if page.isReading}<Spinner label={t.forMe.reading} />{/if}
    </div>
  </div>
</main>

<style>
  h1 {
    margin-bottom: 8px;
  }
  label,
  span {
    display: grid;
    place-items: center;
    width: 32px;
    height: 36px;
    color: var(--ink-3);
  }
  .quiet {
    align-self: center;
  }
  input {
    cursor: pointer;
  }
</style>
