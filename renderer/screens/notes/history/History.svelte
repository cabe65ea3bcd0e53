<!-- The history beside a note. A selected version covers the editor, which keeps its cursor and its undo history. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { Difference } from '../../../../src/text/word-diff.ts';
  import Icon from '../../../ui/Icon.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { isUnhandledEscape } from '../../../ui/input/unhandled-escape.ts';
  import { editorKeys } from '../../../editor/marks/editor-keys.ts';
  import { isShortcut, shortcutName } from '../../../ui/input/shortcuts.ts';
  import { DelayedFlag } from '../../../ui/delayed-flag.svelte.ts';
  import { HistoryState } from './history-state.svelte.ts';
  import { changedSinceSeen } from './last-seen.svelte.ts';
  import PersonName from '../../../ui/people/PersonName.svelte';
  import { watch } from '../../../ui/watch.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { versionName } from './version-words.ts';
  import { restoreVersion } from './restore-version.ts';
  import VersionList from './VersionList.svelte';
  import VersionText from './VersionText.svelte';

  /** `note` never changes, because each note gets its own panel. */
  let { note }: { note: string } = $props();

  const app = useApp();
  const t = $derived(i18n.messages);
  // svelte-ignore state_referenced_locally
  const history = new HistoryState(app.connection, note);
  const { versions, position, shown, failure } = $derived(history);
  const line = $derived(app.notes.find(note));
  const lastChange = $derived(JSON.stringify([line?.version, line?.changedAtMs, line?.waiting, line?.draftHolders]));
  const waiting = new DelayedFlag(() => line?.waiting === true && app.settings.showsRaft, 2_000);
  const restoring = new Action();
  const lastSeen = $derived(changedSinceSeen.get(note));
  const sinceSeen = $derived(lastSeen?.shown ?? null);
  const id = $props.id();
  let heading: HTMLElement;
  let list: HTMLElement;

  watch(
    () => lastChange,
    () => history.reload(),
  );

  $effect(() => {
    if (position >= 0) lastSeen?.hide();
    restoring.clear();
  });

  // The heading only holds the focus until the list has loaded.
  const hasVersions = $derived(versions !== null && versions.length > 0);
  $effect(() => {
    if (hasVersions) void tick().then(() => document.activeElement === heading && focusList());
  });

  onMount(() => {
    heading.focus();
    const own = note;
    return () => changedSinceSeen.get(own)?.hide();
  });

  function focusList(): void {
    (list.querySelector<HTMLElement>('[aria-current], [tabindex="0"]') ?? heading).focus();
  }

  function showSinceSeen(): void {
    history.select(null);
    lastSeen?.show();
  }

  function restoreChange(difference: Difference): void {
    if (lastSeen?.restoreChange(difference) === true)
      app.toast.showStep(t.comments.undoes(t.history.isBack, shortcutName(editorKeys.undo)));
  }

  function showNote(): void {
    // The history was only opened for See changes, so close it too.
    if (sinceSeen !== null) return app.notes.toggleHistory(false);
    history.select(null);
    void tick().then(focusList);
  }

  async function restore(): Promise<void> {
    if (shown === null) return;
    const { index } = shown.line;
    if (!(await app.shares.allows({ type: 'restore-version', note, index }))) return;
    await app.toast.catching(async () => {
      await restoreVersion(app, note, index);
      history.select(null);
    });
  }

  function keydown(event: KeyboardEvent): void {
    if (app.notes.selected !== note) return;
    const isInside = event.target instanceof Element && event.target.closest('.history, .version') !== null;
    // Handle undo here, because focus stays in the history after a restore.
    if (isInside && shown === null && isShortcut(event, 'Mod-z')) {
      event.preventDefault();
      app.openNotes.sessionOf(note)?.undo();
      app.toast.stepIsOver();
      if (sinceSeen !== null) lastSeen?.show();
    }
    if (!isUnhandledEscape(event)) return;
    if (shown === null && sinceSeen === null) app.notes.toggleHistory();
    else showNote();
  }
</script>

<svelte:window onkeydown={keydown} />

{#if shown !== null || sinceSeen !== null}
  {const title = $derived(line === null || line.title === '' ? t.notes.untitled : line.title)}
  <div class="screen version">
    <div class="bar">
      <span><PersonName name={shown === null ? t.history.sinceSeen : versionName(shown.line, app.member)} /></span>
      <button type="button" class="button soft" data-testid="back-to-note" onclick={showNote}>
        {t.history.backToNote}
      </button>
    </div>
    {#if shown !== null}
      <VersionText {note} {title} {shown} />
    {:else if sinceSeen !== null}
      <VersionText {note} {title} shown={{ text: sinceSeen.present, other: sinceSeen.seen }} {restoreChange} />
    {/if}
  </div>
{/if}

<section class="history" aria-labelledby={id} data-testid="history">
  <header>
    <h2 {id} tabindex="-1" bind:this={heading}>{t.history.title}</h2>
    <button
      type="button"
      class="button quiet square"
      aria-label={t.history.close}
      onclick={() => app.notes.toggleHistory()}
    >
      <Icon name="close" />
    </button>
  </header>

  <div class="list" bind:this={list}>
    {#if lastSeen !== undefined}
      <button
        type="button"
        class="row-button"
        aria-current={sinceSeen === null ? undefined : 'true'}
        data-testid="since-seen-row"
        onclick={showSinceSeen}
      >
        <Icon name="follow" />{t.history.sinceSeen}
      </button>
    {/if}
    {#if waiting.holds}<p class="message hint">{t.history.waiting}</p>{/if}
    {#if failure !== null}
      <div class="message">
        <p class="error" role="alert">{t.history.failed} {t.failures[failure]}</p>
        <button type="button" class="button" onclick={() => history.reload()}>{t.app.tryAgain}</button>
      </div>
    {:else if versions === null}
      <div class="message"><Spinner label={t.history.loading} /></div>
    {:else if versions.length === 0}
      <div class="message" data-testid="no-versions">
        <p>{t.history.empty}</p>
        <p class="hint">{t.history.emptyHint}</p>
      </div>
    {:else}
      <VersionList {history} {versions} marksWaiting={waiting.holds} />
      {#if versions.at(-1)?.what.type === 'oldest'}
        <p class="message hint" data-testid="versions-dropped">{t.history.dropped}</p>
      {:else if versions.length === 1}
        <p class="message hint">{t.history.onlyOne}</p>
      {/if}
    {/if}
  </div>

  {#if versions !== null && versions.length > 0}
    {const place = $derived(Math.max(0, position))}
    {const names = $derived(versions.map((version) => versionName(version, app.member)))}
    <footer>
      <!-- Negative values put the newest version on the right. -->
      <input
        type="range"
        min={1 - versions.length}
        max="0"
        value={-place}
        disabled={versions.length === 1}
        aria-label={t.history.slider}
        aria-valuetext={names[place]}
        data-testid="version-slider"
        oninput={(event) => history.select(versions[-event.currentTarget.valueAsNumber] ?? null)}
      />
      <label class="hint">
        {t.history.compareWith}
        <select class="input" bind:value={history.comparison} disabled={position === -1} data-testid="compare-with">
          <option value="previous">{t.history.previous}</option>
          <option value="nothing">{t.history.nothing}</option>
          {#each versions as { index }, i (index)}<option value={index}>{names[i]}</option>{/each}
        </select>
      </label>
      <button
        type="button"
        class="button"
        disabled={shown === null || line === null || position === 0}
        data-testid="restore-version"
        onclick={() => void restoring.run(restore)}
      >
        {t.history.restore}
      </button>
      <Failure of={restoring} />
    </footer>
  {/if}
</section>

<style>
  .version {
    grid-area: 1 / 1;
    grid-template-columns: minmax(0, 1fr);
  }
  :global(article):has(+ .version) {
    grid-area: 1 / 1;
    visibility: hidden;
  }
  .bar,
  header {
    display: flex;
    justify-content: space-between;
    align-items: center;
    gap: 8px;
    padding: 0 10px 0 20px;
  }
  .bar span {
    padding-inline-start: 4px;
    overflow: hidden;
    color: var(--ink-3);
    font-size: 12.5px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .history {
    display: grid;
    grid-area: 1 / 2;
    grid-template: 56px minmax(0, 1fr) auto / minmax(0, 1fr);
    width: 276px;
    border-inline-start: 1px solid var(--hair);
  }
  h2 {
    outline: 0;
    font-size: inherit;
    font-weight: 650;
  }
  .list {
    padding: 0 12px 8px;
    overflow-y: auto;
  }
  .row-button {
    outline-offset: -2px;
    font-size: 13px;
  }
  .row-button[aria-current] {
    background: var(--accent-soft);
  }
  .message {
    display: grid;
    justify-items: start;
    gap: 6px;
    padding: 10px 8px;
  }
  footer {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
    padding: 6px 20px 16px;
    border-top: 1px solid var(--hair);
  }
  input {
    height: 32px;
    margin: 0;
    accent-color: var(--accent);
  }
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 6px;
  }
  select {
    flex: 1 180px;
    min-width: 0;
    min-height: 32px;
    margin-bottom: 4px;
    padding-block: 0;
  }
  :global(.note-pane.narrow) .history {
    grid-area: 2 / 1;
    grid-template-rows: 38px minmax(0, 1fr) auto;
    width: auto;
    height: max(50vh, 250px);
    border-inline-start: 0;
    border-top: 1px solid var(--line);
  }
  /* The footer shrinks to one row, and leaves the space to the list, whose arrow keys do what the slider does. */
  :global(.note-pane.narrow) footer {
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 8px;
    padding-block: 5px;
  }
  :global(.note-pane.narrow) input {
    display: none;
  }
  :global(.note-pane.narrow) label {
    flex-wrap: nowrap;
    white-space: nowrap;
  }
  :global(.note-pane.narrow) select {
    margin-bottom: 0;
  }
  :global(.note-pane.narrow) footer :global(.error) {
    grid-column: 1 / -1;
  }
</style>
