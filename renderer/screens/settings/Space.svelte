<!-- The space that the attached files use, and the largest of them. -->
<script lang="ts">
  import Details from '../../ui/Details.svelte';
  import { onDestroy } from 'svelte';
  import { typeOfAttachment } from '../../../src/api/attachments/attachments.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { StorageUsage } from '../../state/files/storage-usage.ts';
  import AwaitedLaptops from '../shared/AwaitedLaptops.svelte';
  import Failure from '../../ui/feedback/Failure.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const space = new StorageUsage(app.connection);
  onDestroy(() => space.stop());
</script>

<Details heading={t.space.title} testId="file-space">
  <p class="hint">{t.space.hint}</p>
  <AwaitedLaptops {space} />
  {#if space.answer !== null}
    {const { bytes, limitBytes, count, largest } = $derived(space.answer)}
    <div class="card">
      <label>
        {t.space.used(i18n.bytes(bytes), i18n.bytes(limitBytes), count)}
        <progress value={bytes} max={limitBytes}></progress>
      </label>
      {#if largest.length > 0}
        <ul aria-label={t.space.largest}>
          {#each largest as { name, bytes: size, shownIn } (name)}
            <li data-testid="large-file">
              <span class="one-line">{shownIn?.label || typeOfAttachment(name).toUpperCase()}</span>
              {#if shownIn === null}
                <span class="hint one-line">{t.space.inNoNote}</span>
              {:else}
                <button
                  type="button"
                  class="link one-line"
                  onclick={() => app.navigation.openNote(shownIn.note, [shownIn.at, shownIn.at])}
                >
                  {shownIn.title || t.notes.untitled}
                </button>
              {/if}
              <span class="hint">{i18n.bytes(size)}</span>
            </li>
          {/each}
        </ul>
      {/if}
    </div>
  {:else}
    <Failure of={space} />
  {/if}
</Details>

<style>
  ul {
    margin-top: 8px;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) 64px;
    align-items: center;
    gap: 12px;
    min-height: 33px;
    border-top: 1px solid var(--hair);
  }
  .link {
    text-align: start;
  }
  li > :last-child {
    text-align: end;
  }
</style>
