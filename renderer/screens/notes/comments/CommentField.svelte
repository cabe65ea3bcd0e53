<!-- The field for a comment, which grows with its text, and its buttons. Enter sends, and Shift+Enter begins a new line. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  interface Props {
    text: string;
    label: string;
    /** The name of the button that sends. Null: no buttons yet. */
    action: string | null;
    oninput: (text: string) => void;
    onsend: () => void;
    oncancel: () => void;
    onescape: () => void;
  }
  let { text, label, action, oninput, onsend, oncancel, onescape }: Props = $props();

  function keydown(event: KeyboardEvent): void {
    const sends = event.key === 'Enter' && !event.shiftKey;
    if (event.isComposing || (!sends && event.key !== 'Escape')) return;
    event.preventDefault();
    if (!sends) onescape();
    else if (text.trim() !== '') onsend();
  }
</script>

<div class="field" data-text={text}>
  <textarea
    class="input"
    rows="1"
    dir="auto"
    maxlength="10000"
    aria-label={label}
    placeholder={label}
    data-testid="comment-field"
    value={text}
    oninput={({ currentTarget }) => oninput(currentTarget.value)}
    onkeydown={keydown}></textarea>
</div>
{#if action !== null}
  <div class="actions">
    <button type="button" class="button quiet" onclick={oncancel}>{i18n.messages.app.cancel}</button>
    <button
      type="button"
      class="button primary"
      disabled={text.trim() === ''}
      data-testid="send-comment"
      onclick={onsend}>{action}</button
    >
  </div>
{/if}

<style>
  .field {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  /* An invisible copy of the text gives the field its height. Chromium has `field-sizing` only since version 123. */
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
