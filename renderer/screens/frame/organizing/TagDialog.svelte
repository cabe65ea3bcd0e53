<!-- Asks for the new name of a tag, or for the tag to add to notes. The work then goes on in the sidebar. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { isWithin, isWritableTag } from '../../../../src/notes/markdown/tags/tag-names.ts';
  import { tagKey } from '../../../../src/notes/text/tags-and-links.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { TagQuestion } from '../../../state/organizing/tags-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';

  let props: { question: TagQuestion } = $props();
  const question = untrack(() => props.question);
  const old = question.type === 'rename' ? question.branch : null;
  const { tags } = useApp();
  const t = $derived(i18n.messages.tags);
  const id = $props.id();
  const mostSuggestions = 8;
  let input: HTMLInputElement;
  let typed = $state(old?.name ?? '');
  let hasTried = $state(false);

  /** Spaces become hyphens, as in the tags of imported folders. */
  const name = $derived(typed.trim().replace(/^#/, '').replace(/\s+/g, '-'));
  const isValid = $derived(isWritableTag(name));
  const others = $derived(tags.branches.filter(({ tag }) => old === null || !isWithin(tag, old.tag)));
  const merged = $derived(old === null ? undefined : others.find(({ tag }) => tag === tagKey(name)));
  const suggestions = $derived(others.filter(({ tag }) => tag.includes(tagKey(name))).slice(0, mostSuggestions));
  const hint = $derived.by(() => {
    if (old === null) return t.nestingHint;
    return merged === undefined ? t.renameHint(old.notes) : t.mergeHint(merged.name, old.notes);
  });
  const isRefused = $derived(hasTried && !isValid);

  $effect(() => input.select());

  function confirm(): void {
    hasTried = true;
    if (!isValid) return input.focus();
    input.closest('dialog')?.close();
    if (question.type === 'add') void tags.add(name, question.notes);
    else void tags.rename(question.branch.name, merged?.name ?? name);
  }
</script>

<ConfirmDialog
  title={question.type === 'add' ? t.addTitle(question.notes.length) : t.renameTitle(question.branch.name)}
  confirmLabel={old === null ? t.addAction : merged === undefined ? t.renameAction : t.mergeAction}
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
      aria-invalid={isRefused}
      aria-describedby="{id}-hint"
      data-testid="tag-name"
      bind:this={input}
      bind:value={typed}
    />
    <datalist id="{id}-tags">
      {#each suggestions as branch (branch.tag)}<option value={branch.name}></option>{/each}
    </datalist>
  </div>
  <p id="{id}-hint" class:error={isRefused} aria-live="polite">{isRefused ? t.invalid : hint}</p>
</ConfirmDialog>
