<!-- Says who must arrive before an action is available, and shows nothing once they have. Disable the action with `hasMajority`. -->
<script lang="ts">
  import { spareVoters } from '../../client/quorum.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';

  /** `subject` is what has to wait, if the rest of the dialog still works. `without` is a laptop that will not come. */
  let { subject = 'action', without }: { subject?: 'action' | 'history' | 'leaving'; without?: string | undefined } =
    $props();
  const { member } = useApp();
  const members = $derived(member.cluster?.members ?? []);
  const absent = $derived(
    members
      .filter((each) => each.vote && !each.self && !each.connected && each.member !== without)
      .map((each) => member.distinctNameOf(each.member)),
  );
  const needed = $derived(Math.min(absent.length, -spareVoters(members)));
</script>

{#if !member.hasMajority}
  <p role="status" data-testid="needs-majority">
    <Icon name="info" size={16} />{i18n.messages.alone.needs[subject](absent, needed)}
  </p>
{/if}

<style>
  p {
    display: flex;
    gap: 8px;
    padding: 8px 10px;
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    color: var(--ink);
  }
  p > :global(svg) {
    flex: none;
    margin-top: 0.2em;
    color: var(--accent);
  }
</style>
