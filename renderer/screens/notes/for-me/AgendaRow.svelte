<!-- A task, a mention or a doubt. A click leads to its line. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { DoubtLine, MentionLine, TaskLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';

  interface Props {
    line: TaskLine | MentionLine | DoubtLine;
    text: string;
    due?: string | null;
    author?: string | null;
    testId: string;
    /** The box or the icon in front. */
    children: Snippet;
  }
  let { line, text, due = null, author = null, testId, children }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const dayEndMs = $derived(due === null ? null : new Date(`${due}T23:59:59`).getTime());

  /** The cursor goes behind the box of a task, where typing cannot damage it. */
  function open(): void {
    const [from, to] = line.place;
    const hasCard = 'doubt' in line || ('type' in line && line.type !== 'text');
    const cursor = 'task' in line ? to + 1 : from;
    app.openNote(line.note, hasCard ? [to, to] : [cursor, cursor]);
  }
</script>

<li data-testid={testId}>
  {@render children()}
  <button type="button" onclick={open}>
    <span dir="auto">{text}</span>
    <small class="one-line">{author === null ? '' : `${author} · `}{line.title || t.notes.untitled}</small>
    {#if dayEndMs !== null}
      {@const isOverdue = dayEndMs < Date.now()}
      <time datetime={due} class:overdue={isOverdue}
        >{i18n.date(dayEndMs)}{isOverdue ? ` · ${t.forMe.overdue}` : ''}</time
      >
    {/if}
  </button>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    padding: 2px 0;
    border-top: 1px solid var(--hair);
  }
  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: 12px;
    padding: 7px 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
  }
  button:hover {
    --ink-3: var(--ink-2);
    background: var(--hover);
  }
  span {
    grid-column: 1 / -1;
    font-size: 14.5px;
    overflow-wrap: anywhere;
  }
  small,
  time {
    color: var(--ink-3);
    font-size: 12.5px;
  }
  .overdue {
    color: var(--warn);
  }
</style>
