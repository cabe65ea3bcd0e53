<!-- Prompts for a tag name. The operation then continues in the sidebar. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { tagKey } from '../../../src/notes/text/tags-and-links.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { TagPrompt } from '../../state/organizing/tags-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { missingTag, tagForm } from './tag-forms.ts';

  let props: { question: TagPrompt } = $props();
  const question = untrack(() => props.question);
  const { tags, listFilter, connection } = useApp();
  const t = $derived(i18n.messages.tags);
  const id = $props.id();
  const maxSuggestions = 8;
  let input: HTMLInputElement;
  let typed = $state(untrack(firstName));
  let hasTried = $state(false);
  let present = $state.raw<readonly string[] | null>(null);

  /** Spaces become hyphens, as in the tags of imported folders. */
  const name = $derived(typed.trim().replace(/^#/, '').replace(/\s+/g, '-'));
  const form = $derived(tagForm(question, name, tags, present));
  const suggestions = $derived(form.choices.filter(({ tag }) => tag.includes(tagKey(name))).slice(0, maxSuggestions));
  const refusal = $derived(hasTried ? form.refusal : null);
  const gone = $derived(missingTag(question, tags));
  const problem = $derived(gone === null ? refusal : t.gone(gone));

  $effect(() => input.select());
  // If this fails, the dialog simply has no suggestions.
  if (question.type === 'remove') readTagsOf(question.notes).catch(() => undefined);

  function firstName(): string {
    if (question.type === 'rename') return question.branch.name;
    return question.type === 'remove' ? (listFilter.tag ?? '') : '';
  }

  async function readTagsOf(notes: readonly string[]): Promise<void> {
    present = (await connection.call('tags.list', { notes: [...notes] })).tags.map(({ tag }) => tag);
  }

  function confirm(): void {
    hasTried = true;
    const { run } = form;
    if (problem !== null) return input.focus();
    input.closest('dialog')?.close();
    void run();
  }
</script>

<ConfirmDialog
  title={form.title}
  confirmLabel={form.action}
  action={new Action()}
  danger={false}
  onconfirm={confirm}
  onclose={() => (tags.question = null)}
>
  <div class="field">
    <label for="{id}-name">{t.name}</label>
    <input
      id="{id}-name"
      class="input"
      dir="auto"
      maxlength="100"
      autocomplete="off"
      spellcheck="false"
      list="{id}-tags"
      aria-invalid={refusal !== null}
      aria-describedby="{id}-hint"
      data-testid="tag-name"
      bind:this={input}
      bind:value={typed}
    />
    <datalist id="{id}-tags">
      {#each suggestions as branch (branch.tag)}<option value={branch.name}></option>{/each}
    </datalist>
  </div>
  <p id="{id}-hint" class={{ error: problem !== null }} aria-live="polite">{problem ?? form.hint}</p>
</ConfirmDialog>
