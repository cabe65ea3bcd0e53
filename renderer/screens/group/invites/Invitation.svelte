<!-- An opened invite. The laptop only joins once the user confirms. -->
<script lang="ts">
  import type { MemberStatus } from '../../../../src/api/contract.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { OpenedInvite } from '../../../state/group/invitations-state.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Face from '../../../ui/people/Face.svelte';
  import UpdateOffer from '../../shared/UpdateOffer.svelte';

  let { opened, status }: { opened: OpenedInvite; status: MemberStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const joining = new Action();
  // Overrides the laptop's current name once the user types.
  let typedName = $state<string | null>(null);
  const laptopName = $derived.by(() => {
    if (typedName !== null) return typedName;
    if (opened.type === 'invitation' && opened.laptopName !== '') return opened.laptopName;
    return status.self.name === '' ? (app.settings.info?.defaultName ?? '') : status.self.name;
  });

  /** Whether the current folder already has notes, so that joining needs another one. */
  const isFurther = $derived(
    opened.type === 'invitation' && (opened.says.standing === 'other' || app.groups.isPrivate),
  );

  const words = $derived.by((): { readonly title: string; readonly text: string; readonly canJoin: boolean } => {
    if (opened.type === 'unreadable') {
      return { title: t.invite.unreadableTitle, text: t.failures[opened.why], canJoin: false };
    }
    const { clusterName, inviter, standing, rejoins } = opened.says;
    if (rejoins) return { title: t.invite.invited(clusterName), text: t.access.rejoin.invited(inviter), canJoin: true };
    if (standing === 'same') {
      return { title: t.invite.sameTitle(clusterName), text: t.invite.sameText, canJoin: false };
    }
    if (isFurther && app.groups.free === null) {
      return { title: t.invite.invited(clusterName), text: t.groups.full, canJoin: false };
    }
    return { title: t.invite.invited(clusterName), text: t.invite.invitedText(inviter), canJoin: true };
  });

  async function join(): Promise<void> {
    if (opened.type !== 'invitation') return;
    const { link } = opened;
    const { free } = app.groups;
    if (isFurther && free !== null) {
      const arrival = { type: 'join', link, laptopName: laptopName.trim() } as const;
      app.invitations.close();
      await app.closing.switchTo(free, arrival);
      return;
    }
    let stop = (): void => undefined;
    // Close once joining is under way, because the welcome screen shows the progress.
    const underWay = new Promise<void>((resolve) => {
      stop = app.connection.on('status', ({ phase }) => {
        if (phase.type === 'joining' || phase.type === 'invite-failed') resolve();
      });
    });
    const joined = app.connection.call('joinByInvite', { link, name: laptopName.trim() });
    joined.catch(() => undefined);
    if (await joining.run(() => Promise.race([joined, underWay]))) app.invitations.close();
    stop();
  }
</script>

<ConfirmDialog
  title={words.title}
  confirmLabel={words.canJoin ? t.invite.join : t.app.close}
  cancelLabel={words.canJoin ? t.invite.notNow : null}
  action={joining}
  danger={false}
  disabled={words.canJoin && laptopName.trim() === ''}
  onconfirm={() => {
    if (words.canJoin) void join();
    else app.invitations.close();
  }}
  onclose={() => app.invitations.close()}
>
  <div data-testid="invitation">
    <p>{words.text}</p>
    {#if opened.type === 'unreadable'}<UpdateOffer after={opened.why} />{/if}
    {#if words.canJoin && opened.type === 'invitation' && !opened.says.rejoins}
      {#if isFurther}<p>{t.groups.joinsBeside}</p>{/if}
      {#if i18n.isTechnical}
        <p class="hint">
          {t.invite.fingerprint(opened.says.inviter)}
          <code class="fingerprint">{opened.says.inviterFingerprint}</code>
        </p>
      {/if}
      <label>
        <Face name={laptopName} color={1} size={34} />
        {t.welcome.seenAs}
        <input
          class="input"
          maxlength="80"
          autocomplete="off"
          spellcheck="false"
          data-testid="invited-laptop-name"
          value={laptopName}
          oninput={(event) => (typedName = event.currentTarget.value)}
        />
      </label>
    {/if}
  </div>
</ConfirmDialog>

<style>
  div {
    display: grid;
    gap: 8px;
  }
  label {
    display: flex;
    align-items: center;
    gap: 10px;
    margin-top: 8px;
    white-space: nowrap;
  }
  .input {
    flex: 1;
    min-width: 0;
    color: var(--ink);
    font-weight: 600;
  }
</style>
