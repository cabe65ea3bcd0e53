<!-- Warns the host about links that expire soon, and offers to extend them. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import ExtendShare from './ExtendShare.svelte';
  import { subjectOf } from './share-words.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  /** The expiry times whose warnings were dismissed. Extending a link gives it a new one. */
  let accepted = $state.raw<readonly number[]>([]);
  const links = $derived(app.shares.links.filter((link) => link.endsSoon && !accepted.includes(link.expiresAtMs)));
</script>

<div role="status">
  {#each links as link (link.visit)}
    {const subject = $derived(
      app.projector.hidesNotes && link.scope.type !== 'lab' ? null : subjectOf(link.scope, app.notes),
    )}
    <Banner
      rank="link-ends"
      title={t.sharing.endsAt(subject, i18n.timeOfDay(link.expiresAtMs))}
      text={t.sharing.codeStays}
      testId="share-ends"
    >
      <ExtendShare {link} />
      <button
        type="button"
        class="button quiet"
        data-testid="let-share-end"
        onclick={() => (accepted = [...accepted, link.expiresAtMs])}
      >
        {t.sharing.letEnd}
      </button>
    </Banner>
  {/each}
</div>
