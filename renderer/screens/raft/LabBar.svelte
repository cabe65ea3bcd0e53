<!-- The header of the Raft page, shared by the live view and the practice lab. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Settings } from '../../../src/api/shell/shell.ts';
  import Icon from '../../ui/Icon.svelte';
  import Segments from '../../ui/Segments.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { Screen } from '../../state/navigation.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import WordsSwitch from '../../lab/WordsSwitch.svelte';

  interface Props {
    /** The name of an open recording, which replaces both views. */
    recording?: string;
    children?: Snippet;
  }
  let { recording, children }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.lab);
  const hasOneView = $derived(app.member.cluster === null || recording !== undefined);
  const sharing = $derived(i18n.messages.sharing);
  const isShared = $derived(app.shares.links.some(({ scope }) => scope.type === 'lab'));

  function back(): void {
    if (recording === undefined) app.projector.isChosen = false;
    app.navigation.show(recording === undefined ? 'notes' : app.navigation.screen);
  }
</script>

<header>
  {#if hasOneView || app.projector.hidesNotes}
    <button
      type="button"
      class="button quiet square"
      aria-label={i18n.messages.app.back}
      data-testid="back"
      onclick={back}
    >
      <Icon name="back" />
    </button>
  {/if}
  {#if hasOneView}
    <h1>{recording ?? t.practice}</h1>
  {:else}
    <h1>{t.title}</h1>
    <Segments
      label={t.views}
      choices={[
        { value: 'raft', name: t.live },
        { value: 'practice', name: t.practice },
      ]}
      current={app.navigation.screen === 'practice' ? 'practice' : 'raft'}
      testId="view"
      onchoose={(view: Screen) => app.navigation.show(view)}
    />
  {/if}
  <span></span>
  {#if app.navigation.screen === 'practice' && recording === undefined}
    <button
      type="button"
      class={['button', { quiet: !isShared, soft: isShared }]}
      data-testid="share-lab"
      onclick={() => app.shares.share({ type: 'lab' })}
    >
      <Icon name="phone" />{isShared ? sharing.shared : sharing.shareLab}
    </button>
  {/if}
  <WordsSwitch onchoose={(words: Settings['words']) => void app.settings.change({ words })} />
  {@render children?.()}
</header>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    min-height: 56px;
    padding-block: 8px;
  }
  h1 {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    font-size: 16px;
    font-weight: 650;
    letter-spacing: -0.01em;
  }
  span {
    flex: 1;
  }
</style>
