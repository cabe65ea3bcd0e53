<script lang="ts">
  import { isTypedName } from '../../../../src/api/shared/names.ts';
  import type { ClusterStatus } from '../../../../src/api/contract.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Choices from '../../../ui/Choices.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { isWaitingAfterUpdate } from './after-update.ts';

  interface Props {
    cluster: ClusterStatus;
    /** The names of the missing laptops. */
    names: readonly string[];
    /** The names of the other laptops that are connected. */
    here: readonly string[];
    onclose: () => void;
  }
  let { cluster, names, here, onclose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.recovery);
  const isAfterUpdate = $derived(isWaitingAfterUpdate(cluster));
  const words = $derived(isAfterUpdate ? t.update : here.length === 0 ? t : { ...t, ...t.together });
  const recovering = new Action();
  const inputId = $props.id();
  let typed = $state('');
  const fits = $derived(isTypedName(typed, cluster.name));
  const why = $derived(i18n.messages.access.why);
  /** Guests need approval anyway. */
  const askedAbout = $derived(
    (cluster.lostMajority?.missing ?? []).filter(({ member }) =>
      cluster.members.some((line) => line.member === member && !line.guest),
    ),
  );
  const reasons = ['lost', 'away'] as const;
  type Reason = (typeof reasons)[number];
  /** Nothing is preselected: a wrong “away” admits a thief, and a wrong “lost” locks out a colleague. */
  const answers = $state<Record<string, Reason>>({});
  const lost = $derived(askedAbout.map(({ member }) => member).filter((member) => answers[member] === 'lost'));

  async function recover(): Promise<void> {
    if (await recovering.run(() => app.connection.call('recover', { clusterName: typed, lost }))) onclose();
  }
</script>

<ConfirmDialog
  title={words.recoverTitle(cluster.name)}
  confirmLabel={recovering.busy ? t.recovering : words.recoverAction}
  action={recovering}
  disabled={!fits || askedAbout.some(({ member }) => answers[member] === undefined)}
  onconfirm={() => void recover()}
  {onclose}
>
  {#if isAfterUpdate}
    <p>{t.update.recoverTwo}</p>
  {:else}
    <p data-testid="offline-needs-no-recovery"><b>{t.recoverNotNeeded}</b> {t.recoverWarning(names)}</p>
    {#if here.length > 0}<p>{t.together.follow(here)} {t.together.once}</p>{/if}
  {/if}
  {#each askedAbout as { member } (member)}
    {const question = $derived(why.question(app.member.distinctNameOf(member)))}
    <p><b>{question}</b></p>
    <Choices
      label={question}
      choices={reasons.map((value) => ({ value, ...why[value] }))}
      current={answers[member] ?? null}
      columns={2}
      testId="missing-because"
      onchoose={(reason: Reason) => (answers[member] = reason)}
    />
  {/each}
  <div class="field">
    <label for={inputId}>{t.recoverType(cluster.name)}</label>
    <input
      id={inputId}
      class="input"
      maxlength="200"
      autocomplete="off"
      spellcheck="false"
      data-testid="recover-name"
      bind:value={typed}
    />
  </div>
</ConfirmDialog>
