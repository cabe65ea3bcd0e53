<!-- What the save status opens: who has a note's last change, and when each of them was last here. -->
<script lang="ts">
  import type { MemberStatus, NewcomerLine } from '../../../../src/api/contract.ts';
  import { isOnlyHere, otherHolders, type HeldChange } from '../../../../src/api/notes/holders.ts';
  import { lastHereAtMs } from '../../../client/last-here.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import Face from '../../../ui/people/Face.svelte';
  import { Query } from '../../../ui/query.svelte.ts';
  import { helpWithLostLaptop } from '../../shared/lost-laptop.ts';

  interface Props {
    status: MemberStatus;
    change: HeldChange;
    explanation: string;
    /** The note's attachments, which a laptop with the text may still lack. */
    files: readonly string[];
    onchoose: () => void;
  }
  let { status, change, explanation, files, onchoose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.alone);
  const others = $derived(app.member.laptops.filter(({ member }) => member !== status.self.member));
  const holders = $derived(otherHolders(change, status));
  /** It was committed or written elsewhere, but this laptop was not told who has it. */
  const isUntold = $derived(change.received === true || (holders.length === 0 && !isOnlyHere(change, status)));

  const fileHolders = new Query(() => app.connection.call('files.holders', { names: [...files] }));
  $effect(() => {
    if (files.length > 0) void fileHolders.load();
  });
  const hasFiles = (member: string): boolean =>
    files.length === 0 || fileHolders.answer?.members.includes(member) === true;

  function possession(member: string): string {
    if (holders.includes(member)) return hasFiles(member) ? t.hasIt : t.hasText;
    return isUntold ? t.mayHaveIt : t.lacksIt;
  }

  function presence({ member, connected }: NewcomerLine): string {
    const atMs = lastHereAtMs(status, member);
    if (connected) return t.here;
    return atMs === undefined ? '' : t.lastHere(i18n.shortTime(atMs));
  }

  function showOnlyHere(): void {
    onchoose();
    app.listFilter.set({ type: 'only-here' });
    app.listFilter.wantsFocus = true;
    app.sidebar.isShown = true;
  }

  function reportLoss(): void {
    onchoose();
    helpWithLostLaptop(app);
  }
</script>

<p>{explanation}</p>
{#if others.length > 0}
  <ul>
    {#each others as laptop (laptop.member)}
      {const { name, color, initials, offline } = $derived(app.member.faceOf(laptop))}
      <li data-testid="holder">
        <Face {name} {color} {initials} {offline} size={26} />
        <span class="who">
          <b class="one-line" dir="auto">{app.member.distinctNameOf(laptop.member)}</b>
          <span class="hint">{presence(laptop)}</span>
        </span>
        <span class={{ has: holders.includes(laptop.member) }}>{possession(laptop.member)}</span>
      </li>
    {/each}
  </ul>
  <hr />
  <button type="button" data-testid="show-only-here" onclick={showOnlyHere}>
    <Icon name="laptop" />{t.showOnlyHere}
  </button>
  {#if others.some(({ connected }) => !connected)}
    <button type="button" data-testid="laptop-lost" onclick={reportLoss}><Icon name="search" />{t.laptopLost}</button>
  {/if}
{/if}

<style>
  p {
    padding: 6px 8px;
    color: var(--ink-2);
    line-height: 1.45;
  }
  li {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 4px 8px;
    color: var(--ink-2);
  }
  .who {
    display: grid;
    flex: 1;
    min-width: 0;
    line-height: 1.3;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .has {
    color: var(--accent);
  }
</style>
