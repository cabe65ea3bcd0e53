<!-- Creates a note from a template. If the group has none, offers one for meeting minutes. -->
<script lang="ts">
  import { onDestroy, tick } from 'svelte';
  import { firstBlankIn, templateTagsAmong } from '../../../src/markdown/templates.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { plainPreview } from '../../review/plain-preview.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { focusEditorWhenReady } from '../../state/editor-focus.ts';
  import { NoteQuery } from '../../state/notes/note-query.svelte.ts';
  import { TitleOrder } from '../../state/notes/title-order.ts';
  import { placeholderNoteId } from '../../state/notes/unsent-input.ts';
  import { allBranches } from '../../state/organizing/tag-rows.ts';
  import { textFromTemplate, titleFromTemplate } from '../../state/organizing/templates.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Choices from '../../ui/Choices.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import Failure from '../../ui/feedback/Failure.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const id = $props.id();
  const creating = new Action();
  const tagged = new NoteQuery(app.connection, findTemplates);
  onDestroy(() => tagged.stop());
  /** A placeholder ID for the built-in template, which is not a note yet. */
  const offered = 'minutes';
  let chosen = $state<string | null>(null);
  /** Null if the user has kept the suggested title. */
  const typed = $derived(app.unsent.typedTitle(placeholderNoteId));
  let form = $state.raw<HTMLElement | null>(null);

  const templates = $derived(
    new TitleOrder(i18n.collator).sorted(app.notes.notes?.filter(({ note }) => tagged.answer?.includes(note)) ?? []),
  );
  const choices = $derived(
    templates.length === 0
      ? [{ value: offered, name: t.templates.minutes.title, description: t.templates.offer }]
      : templates.map(({ note, title, preview }) => ({
          value: note,
          name: title || t.notes.untitled,
          description: plainPreview(preview),
        })),
  );
  const current = $derived(choices.find(({ value }) => value === chosen) ?? choices[0]);
  const title = $derived.by(() => {
    // The date in the title changes at midnight.
    void i18n.today;
    return typed ?? titleFromTemplate(current?.name ?? '', { now: new Date(), language: i18n.language });
  });

  $effect(() => form?.querySelector<HTMLElement>(':checked')?.focus());

  async function findTemplates(): Promise<readonly string[]> {
    const tree = await app.connection.call('tags.tree', {});
    const tags = templateTagsAmong(allBranches(tree.tags).map(({ tag }) => tag));
    const answers = await Promise.all(tags.map((tag) => app.connection.call('tags.notes', { tag })));
    return answers.flatMap(({ notes }) => notes);
  }

  async function create(template: string): Promise<void> {
    const values = { title: title.trim() || t.notes.untitled, now: new Date(), language: i18n.language };
    const text = textFromTemplate(await textOf(template), values, app.listFilter.tag);
    if (!(await app.shares.allows({ type: 'new-notes', notes: [{ title: values.title, text }] }))) return;
    const note = await app.notes.add(values.title, text);
    await app.listFilter.active?.query.load();
    close();
    // The editor can only take focus once the dialog has closed.
    await tick();
    app.navigation.showNote(note);
    focusEditorWhenReady(app, note, { cursor: firstBlankIn(text) });
  }

  function close(): void {
    app.unsent.discard(placeholderNoteId);
    app.isChoosingTemplate = false;
  }

  /** Returns a template's text. The built-in meeting template is also saved as a note, so that the group can edit it. */
  async function textOf(template: string): Promise<string> {
    if (template !== offered) return (await app.connection.call('notes.read', { note: template, local: true })).text;
    const { title, text } = t.templates.minutes;
    await app.notes.add(title, text);
    return text;
  }
</script>

<ConfirmDialog
  title={t.templates.title}
  confirmLabel={t.templates.create}
  action={creating}
  danger={false}
  disabled={tagged.answer === null}
  onconfirm={() => void creating.run(() => create(current?.value ?? offered))}
  onclose={close}
>
  {#if tagged.answer !== null}
    <div bind:this={form}>
      <Choices
        label={t.templates.template}
        {choices}
        current={current?.value ?? offered}
        columns={1}
        scrolls
        testId="template"
        onchoose={(note: string) => (chosen = note)}
      />
    </div>
    <div class="field">
      <label for={id}>{t.notes.title}</label>
      <input
        {id}
        class="input"
        dir="auto"
        maxlength="200"
        autocomplete="off"
        data-testid="title-from-template"
        bind:value={() => title, (value: string) => app.unsent.keepTitle(placeholderNoteId, value)}
      />
    </div>
    <p class="hint">{t.templates.hint}</p>
  {:else if tagged.failure !== null}
    <Failure of={tagged} />
  {:else}
    <Spinner label={t.app.loadingShort} />
  {/if}
</ConfirmDialog>
