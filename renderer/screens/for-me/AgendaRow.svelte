<!-- A task, mention or open question, with its author, time and note. Clicking jumps to its line, even in another group. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';
  import type { DoubtLine, InboxMention, InboxTask, TaskLine, TwoVersionsLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { InGroup } from '../../state/notes/for-me-state.svelte.ts';
  import { opensToSide } from '../../ui/input/shortcuts.ts';
  import InboxRow from './InboxRow.svelte';

  interface Props {
    line: InGroup<TaskLine | InboxTask | InboxMention | DoubtLine | TwoVersionsLine>;
    text: string;
    author: string | null;
    testId: string;
    attributes: HTMLLiAttributes;
    /** True for an item of an expanded review. */
    isNested?: boolean;
    /** See `InboxRow`. */
    heading?: string | null;
    /** The leading checkbox or icon. */
    children: Snippet;
    /** A button at the end. */
    action?: Snippet;
  }
  let { line, text, author, testId, attributes, isNested = false, heading = null, children, action }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const isNew = $derived('isNew' in line && line.isNew);
  const atMs = $derived('origin' in line ? line.origin.atMs : null);
  const due = $derived('due' in line ? line.due : null);
  const dayEndMs = $derived(due === null ? null : new Date(`${due}T23:59:59`).getTime());
  const group = $derived(app.groups.openOthers.length === 0 ? null : app.groups.nameOf(line.folder));

  /**
   * Puts the cursor after a task's checkbox, where typing cannot break it, or at the end of a passage, which opens its
   * card.
   */
  function open(event: MouseEvent): void {
    const { note, folder, place } = line;
    const [from, to] = place;
    const hasCard = 'sides' in line || ('type' in line && line.type !== 'text');
    const cursor = 'task' in line ? to + 1 : hasCard ? to : from;
    if ('closed' in line && folder === app.groups.shown) {
      app.navigation.requestedThread = { note, thread: line.closed.thread };
      app.navigation.showNote(note, { isBeside: opensToSide(event) });
    } else if (folder === app.groups.shown)
      app.navigation.openNote(note, [cursor, cursor], { isBeside: opensToSide(event) });
    else void app.closing.switchTo(folder, { type: 'note', note, place: [cursor, cursor] });
  }
</script>

<InboxRow {text} {isNew} {isNested} {heading} {testId} {attributes} onopen={open} {action}>
  {@render children()}
  {#snippet details()}
    <small>
      {#if author !== null}<bdi>{author}</bdi> ·{/if}
      {#if atMs !== null}<time title={i18n.time(atMs)}>{i18n.shortTime(atMs)}</time> ·{/if}
      {#if group !== null}<bdi>{group}</bdi> ›{/if}
      <bdi>{line.title || t.notes.untitled}</bdi>
    </small>
    {#if dayEndMs !== null}
      {const isOverdue = $derived(i18n.isPastDay(dayEndMs))}
      <time datetime={due} class={{ overdue: isOverdue }}>
        {i18n.date(dayEndMs)}{isOverdue ? ` · ${t.forMe.overdue}` : ''}
      </time>
    {/if}
  {/snippet}
</InboxRow>

<style>
  time.overdue[datetime] {
    color: var(--warn);
  }
</style>
