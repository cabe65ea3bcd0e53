<!--
  The visitor page, which opens shared notes in a browser. The URL fragment is the link's secret.

  It reuses the app's editor, RPC client and state classes (see `VisitState`), but reaches the host's member through an
  encrypted channel. Phones drop connections and discard tabs without warning, so unsent text is stored in the browser,
  encrypted, and is later either resent or offered for copying.
-->
<script lang="ts">
  import { isSecret, linkKeys } from '../../src/visitor-channel/link-keys.ts';
  import NameForm from './frame/NameForm.svelte';
  import Obstacle from './frame/Obstacle.svelte';
  import { trackVisualViewport } from './frame/visible-area.ts';
  import { preferences } from './state/preferences.svelte.ts';
  import type { TextToCopy } from './state/visitor-notes.svelte.ts';
  import Visit from './Visit.svelte';

  /** Assigning a new object restarts the visit, even with the same secret. */
  let link = $state.raw(linkInAddress([]));

  function linkInAddress(unstored: readonly TextToCopy[]): { secret: string; unstored: readonly TextToCopy[] } {
    return { secret: location.hash.slice(1), unstored };
  }

  function restart(unstored: readonly TextToCopy[]): void {
    link = linkInAddress(unstored);
  }
</script>

<svelte:window onhashchange={() => restart([])} />

<main {@attach trackVisualViewport}>
  {#if !isSecret(link.secret)}
    <Obstacle kind="bad-link" />
  {:else if preferences.name === null}
    <NameForm />
  {:else}
    {#key link}
      {#await linkKeys(link.secret) then keys}
        <Visit {keys} name={preferences.name} unstored={link.unstored} onrestart={restart} />
      {/await}
    {/key}
  {/if}
</main>

<style>
  main {
    position: fixed;
    inset: var(--visible-top, 0) 0 auto;
    display: flex;
    flex-direction: column;
    height: var(--visible-height, 100%);
  }
</style>
