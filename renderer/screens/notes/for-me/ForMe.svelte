<!-- The tasks of all notes, the places where someone addresses this person, and those where a merge has guessed about their words. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { MentionLine, TaskLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { ForMeState } from '../../../state/notes/for-me-state.svelte.ts';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { command } from '../../commands/commands.ts';
  import { plainPreview } from '../plain-preview.ts';
  import AgendaList from './AgendaList.svelte';
  import AgendaRow from './AgendaRow.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const page = new ForMeState(app.connection);
  const lists = $derived(page.lists);
  onDestroy(() => page.stop());

  async function tick(task: TaskLine): Promise<void> {
    await page.setDone(task, true);
    const undo = { label: t.window.undo, run: (): void => void app.toasting(() => page.setDone(task, false)) };
    app.toast.show(t.forMe.ticked(plainPreview(task.text).slice(0, 60)), undo);
  }

  function ticked(task: TaskLine, box: HTMLInputElement): void {
    void app.toasting(() => tick(task).finally(() => (box.checked = false)));
  }

  /** A row keeps its element when new mentions arrive above it. Equal lines of one note are numbered. */
  function withKeys(lines: readonly MentionLine[]): { line: MentionLine; key: string }[] {
    const counts: Record<string, number> = {};
    return lines.map((line) => {
      const name = `${line.note} ${line.text}`;
      counts[name] = (counts[name] ?? 0) + 1;
      return { line, key: `${counts[name]} ${name}` };
    });
  }
</script>

{#snippet taskRows(tasks: readonly TaskLine[])}
  {#each tasks as task (`${task.note} ${task.task}`)}
    {@const text = plainPreview(task.text) || task.text}
    <AgendaRow line={task} {text} due={task.due} testId="task">
      <label>
        <input type="checkbox" aria-label={text} onchange={({ currentTarget }) => ticked(task, currentTarget)} />
      </label>
    </AgendaRow>
  {/each}
{/snippet}

<main class="screen" data-testid="for-me" aria-busy={page.query.answer?.isComplete !== true}>
  <div class="sheet">
    <div>
      <h1 class="title">{command(app, 'for-me').label}</h1>
      {#if page.query.answer === null && page.query.failure !== null}
        <p class="error" role="alert">{t.failures[page.query.failure]}</p>
        <button type="button" class="button" onclick={() => void page.query.load()}>{t.app.tryAgain}</button>
      {:else if lists === null}
        <Spinner label={t.app.loadingShort} />
      {:else if lists.isComplete && lists.doubts.total + lists.mine.total + lists.mentions.total + lists.others.total === 0}
        <p class="lead">{t.forMe.empty} {t.forMe.emptyHint(app.member.status?.self.name ?? '')}</p>
      {:else}
        {#if !lists.isComplete}<Spinner label={t.forMe.reading} />{/if}
        <AgendaList
          title={t.doubts.forMe}
          list={lists.doubts}
          testId="my-doubts"
          onmore={() => page.showMore('doubts')}
        >
          {#each lists.doubts.lines as line (`${line.note} ${line.doubt}`)}
            {@const names = line.sides.map(({ by }) => by?.name ?? t.doubts.unknown)}
            <AgendaRow
              {line}
              text={plainPreview(line.text) || line.text}
              author={t.doubts.mergedFrom(names)}
              testId="my-doubt"
            >
              <span><Icon name="warning" /></span>
            </AgendaRow>
          {/each}
        </AgendaList>
        <AgendaList title={t.forMe.mine} list={lists.mine} testId="my-tasks" onmore={() => page.showMore('mine')}>
          {@render taskRows(lists.mine.lines)}
        </AgendaList>
        <AgendaList
          title={t.forMe.mentions}
          list={lists.mentions}
          testId="mentions"
          onmore={() => page.showMore('mentions')}
        >
          {#each withKeys(lists.mentions.lines) as { line, key } (key)}
            {@const { type, by, text } = line}
            <AgendaRow
              {line}
              text={type === 'text' ? plainPreview(text) || text : text}
              author={type === 'text' || by === null ? null : t.forMe.wrote[type](by)}
              testId="mention"
            >
              <span><Icon name={type === 'text' ? 'mention' : 'comment'} /></span>
            </AgendaRow>
          {/each}
        </AgendaList>
        <AgendaList
          title={t.forMe.others}
          list={lists.others}
          testId="other-tasks"
          onmore={() => page.showMore('others')}
        >
          {@render taskRows(lists.others.lines)}
        </AgendaList>
      {/if}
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
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
    cursor: pointer;
  }
</style>
