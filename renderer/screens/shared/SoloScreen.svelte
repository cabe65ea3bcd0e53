<!-- A screen without the sidebar: one column, for a laptop without a group and when something is wrong. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { endonyms } from '../../i18n/languages.ts';
  import Icon from '../../ui/Icon.svelte';
  import CommandButton from '../commands/CommandButton.svelte';
  import GroupMenu from './GroupMenu.svelte';

  interface Props {
    /** The title in the header, next to the Back button. */
    title?: string;
    onback?: () => void;
    /** The content's offset from the header, for content that grows. If omitted, the content is centred. */
    top?: string | undefined;
    children: Snippet;
  }
  let { title, onback, top, children }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const otherLanguage = $derived(i18n.language === 'en' ? 'zh-CN' : 'en');
</script>

<main class="solo" data-testid="solo">
  <header>
    {#if onback !== undefined}
      <button
        type="button"
        class="button quiet square back"
        aria-label={t.app.back}
        data-testid="back"
        onclick={onback}
      >
        <Icon name="back" />
      </button>
    {:else}
      <span class="mark"><Icon name="cluster" /></span>
    {/if}
    <strong>{title ?? 'Raftpad'}</strong>
    {#if app.groups.others.length > 0 || app.groups.isPrivate}<GroupMenu hasText />{/if}
    <button
      type="button"
      class="button quiet"
      lang={otherLanguage}
      data-testid="language-{otherLanguage}"
      onclick={() => void app.settings.change({ language: otherLanguage })}
    >
      {endonyms[otherLanguage]}
    </button>
    <CommandButton id="scheme" data-testid="scheme-button" />
  </header>
  <div class="column" style:margin-top={top}>{@render children()}</div>
</main>

<style>
  .solo {
    display: grid;
    grid-template-rows: 56px minmax(min-content, 1fr);
    overflow-y: auto;
  }
  header {
    display: flex;
    align-items: center;
    gap: 4px;
    padding: 0 14px 0 24px;
  }
  strong {
    flex: 1;
    margin-inline-start: 5px;
    font-size: 14.5px;
    font-weight: 650;
    letter-spacing: -0.01em;
  }
  .mark {
    color: var(--accent);
  }
  .mark > :global(svg) {
    fill: currentcolor;
  }
  .back {
    margin-inline-start: -8px;
  }
  .column {
    width: min(600px, 100% - 64px);
    margin: auto;
    padding: 8px 0 72px;
  }
</style>
