<!-- An auto-growing comment field and its buttons. Enter sends, and Shift+Enter inserts a line break. -->
<script lang="ts">
  import { suggestMentions } from '../../src/markdown/agenda/mentions.ts';
  import { pasteIntoField } from '../editor/paste/field-paste.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { indexAfterKey } from '../ui/input/navigation-keys.ts';
  import { useCommentHost } from './comment-host.ts';
  import PeopleSuggestions from './PeopleSuggestions.svelte';

  interface Props {
    text: string;
    label: string;
    /** The label of the submit button, or null to hide the buttons. */
    action: string | null;
    oninput: (text: string) => void;
    onsend: () => void;
    oncancel: () => void;
    onescape: () => void;
  }
  let { text, label, action, oninput, onsend, oncancel, onescape }: Props = $props();
  const host = useCommentHost();
  const id = $props.id();
  let field: HTMLTextAreaElement;
  let suggested = $state.raw<ReturnType<typeof suggestMentions>>(null);
  let chosen = $state(0);
  const canSend = $derived(text.trim() !== '');

  function input(): void {
    suggested = suggestMentions(field.value.slice(0, field.selectionEnd), host.mentionable);
    chosen = 0;
    oninput(field.value);
  }

  function mention(name: string): void {
    if (suggested !== null) field.setRangeText(`@${name} `, suggested.from, field.selectionEnd, 'end');
    suggested = null;
    oninput(field.value);
  }

  /** Returns true if the suggestion list handled the key. */
  function chooseByKey(event: KeyboardEvent, names: readonly string[]): boolean {
    const { key, shiftKey } = event;
    const next = indexAfterKey(event, chosen, names.length, 'options');
    if (next !== undefined) chosen = next;
    else if ((key === 'Enter' || key === 'Tab') && !shiftKey) mention(names[chosen] ?? '');
    else {
      // Moving the cursor dismisses the suggestions, whereas typing refreshes them.
      if (key.length > 1 && key !== 'Shift') suggested = null;
      return key === 'Escape';
    }
    return true;
  }

  function keydown(event: KeyboardEvent): void {
    if (suggested !== null && !event.isComposing && chooseByKey(event, suggested.names)) return event.preventDefault();
    const sends = event.key === 'Enter' && !event.shiftKey;
    if (event.isComposing || (!sends && event.key !== 'Escape')) return;
    event.preventDefault();
    if (!sends) onescape();
    else if (canSend) onsend();
  }
</script>

<div class="field" data-text={text}>
  <textarea
    class="input"
    rows="1"
    dir="auto"
    maxlength={10_000}
    aria-label={label}
    placeholder={label}
    data-testid="comment-field"
    value={text}
    aria-controls={suggested === null ? undefined : id}
    aria-activedescendant={suggested === null ? undefined : `${id}-${chosen}`}
    bind:this={field}
    oninput={input}
    onpaste={pasteIntoField}
    onblur={() => (suggested = null)}
    onpointerdown={() => (suggested = null)}
    onkeydown={keydown}
  ></textarea>
</div>
{#if suggested !== null}<PeopleSuggestions {id} names={suggested.names} {chosen} onchoose={mention} />{/if}
{#if action !== null}
  <div class="actions">
    <button type="button" class="button quiet" onclick={oncancel}>{i18n.messages.app.cancel}</button>
    <button type="button" class="button primary" disabled={!canSend} data-testid="send-comment" onclick={onsend}>
      {action}
    </button>
  </div>
{/if}

<style>
  .field {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  /* An invisible copy of the text sets the field's height, because `field-sizing` needs Chromium 123. */
  .field::after {
    content: attr(data-text) '\200b';
    visibility: hidden;
  }
  textarea,
  .field::after {
    grid-area: 1 / 1;
    min-height: 32px;
    padding: 6px 8px;
    font: inherit;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  textarea {
    overflow: hidden;
    border-radius: var(--radius-small);
    resize: none;
  }
  .actions {
    display: flex;
    justify-content: end;
    gap: 4px;
  }
</style>
