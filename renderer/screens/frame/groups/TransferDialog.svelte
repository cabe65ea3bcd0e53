<!-- Copies or moves notes to another group, or to the private notes. -->
<script lang="ts">
  import { onDestroy, tick } from 'svelte';
  import type { DoubtLine } from '../../../../src/api/contract.ts';
  import { privateFolder, type GroupFolder } from '../../../../src/api/shell/groups.ts';
  import { MemberError } from '../../../client/rpc.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { copyNotes, mergesToReview, moveNotes } from '../../../state/group/copy-notes.ts';
  import type { NoteTransfer } from '../../../state/group/groups-state.svelte.ts';
  import { preparePrivateNotes } from '../../../state/group/private-notes.ts';
  import { NoteQuery } from '../../../state/notes/note-query.svelte.ts';
  import { whatStaysBehind } from '../../../state/notes/stays-behind.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import Choices from '../../../ui/Choices.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Segments from '../../../ui/Segments.svelte';

  type TransferType = 'copy' | 'move';
  type ChosenTransfer = NoteTransfer & { readonly type: TransferType };

  let { transfer }: { transfer: NoteTransfer } = $props();
  const app = useApp();
  const { groups } = app;
  const t = $derived(i18n.messages);
  let type = $state<TransferType>('copy');
  const words = $derived(t.groups[type]);
  const work = new Action();
  const settleLimitMs = 5_000;

  // The private notes come first, so that a hasty Enter shares nothing.
  const targets = $derived<readonly GroupFolder[]>([
    ...(groups.isPrivate ? [] : ([privateFolder] as const)),
    ...groups.openOthers.filter((folder) => folder !== privateFolder),
  ]);
  let chosen = $state<GroupFolder | null>(null);
  const target = $derived(chosen ?? targets[0]);
  const choices = $derived(
    targets.map((value) => ({
      value,
      name: groups.nameOf(value),
      description: value === privateFolder ? t.groups.onlyHere : t.groups.everyoneReads,
    })),
  );
  const subject = $derived.by(() => {
    const [first = '', ...more] = transfer.notes;
    if (more.length > 0) return t.groups.severalNotes(transfer.notes.length);
    return t.groups.oneNote(app.notes.find(first)?.title || t.notes.untitled);
  });

  const merges = new NoteQuery(app.connection, () => mergesToReview(transfer.notes, app.connection));
  onDestroy(() => merges.stop());
  const unreviewed = $derived(type === 'move' && target !== undefined ? (merges.answer ?? []) : []);
  const confirmLabel = $derived.by(() => {
    if (target === undefined) return t.app.close;
    if (unreviewed.length > 0) return t.groups.reviewMerges;
    return work.busy ? words.busy : words.action;
  });

  function choose(wanted: TransferType): void {
    if (work.busy) return;
    type = wanted;
    work.clear();
  }

  function close(): void {
    if (groups.transfer === transfer) groups.transfer = null;
  }

  /** Continues even if the dialog is closed. Returns false if a merge has to be reviewed first. */
  async function carryOut({ type, notes }: ChosenTransfer, folder: GroupFolder): Promise<boolean> {
    const { groups: texts } = i18n.messages;
    await requireSaved(notes);
    const member = groups.memberOf(folder);
    if (folder === privateFolder) await preparePrivateNotes(member, texts.private);
    const pathOf = (name: string): Promise<string> => app.shell.shareAttachment({ name, from: groups.shown, folder });
    const source = {
      member: app.connection,
      pathOf,
      remove: (original: string) => app.notes.delete(original, { moved: true }),
    };
    const { copies, outcome } =
      type === 'move'
        ? await moveNotes(notes, source, member)
        : { copies: await copyNotes(notes, source, member), outcome: 'copied' as const };
    if (outcome === 'unreviewed') return false;
    const [note = ''] = copies;
    const run = (): void => void app.closing.switchTo(folder, { type: 'note', note, place: [] });
    app.toast.show(texts.outcomes[outcome](groups.nameOf(folder)), { label: texts.show, run });
    return true;
  }

  /** A copy would lack text that only this window has. */
  async function requireSaved(notes: readonly string[]): Promise<void> {
    await app.openNotes.settled(settleLimitMs);
    if (app.openNotes.unsettled().some(({ note }) => notes.includes(note)))
      throw new MemberError('storage-failed', 'the last changes are not saved');
  }

  /** The target group may be sharing one of these notes' tags with visitors. */
  async function allowsVisitors(wanted: NoteTransfer, folder: GroupFolder): Promise<boolean> {
    if (folder === privateFolder) return true;
    await requireSaved(wanted.notes);
    const read = await Promise.all(
      wanted.notes.map((note) => app.connection.call('notes.read', { note, local: true })),
    );
    const notes = read.map(({ title, text }) => ({ title, text }));
    return app.shares.allows({ type: 'new-notes', notes }, groups.memberOf(folder));
  }

  async function askAndCarryOut(wanted: ChosenTransfer, folder: GroupFolder): Promise<void> {
    if (!(await allowsVisitors(wanted, folder))) return;
    if (await carryOut(wanted, folder)) close();
    else await merges.load();
  }

  /** Waits for the dialog to close, because that returns the focus to where it was. */
  async function showMerge({ note, place }: DoubtLine): Promise<void> {
    close();
    await tick();
    app.navigation.openNote(note, place);
  }

  async function confirm(): Promise<void> {
    const [merge] = unreviewed;
    if (target === undefined) close();
    else if (merge !== undefined) await showMerge(merge);
    else await work.run(() => groups.holdSwitchFor(askAndCarryOut({ ...transfer, type }, target)));
  }
</script>

<ConfirmDialog
  title={words.title(subject)}
  {confirmLabel}
  cancelLabel={target === undefined ? null : t.app.cancel}
  action={work}
  danger={false}
  onconfirm={() => void confirm()}
  onclose={close}
>
  {#if target === undefined}
    <p>{t.groups.noTarget}</p>
  {:else}
    <Segments
      label={t.groups.copyOrMove}
      choices={[
        { value: 'copy', name: t.groups.copy.action },
        { value: 'move', name: t.groups.move.action },
      ]}
      current={type}
      testId="transfer"
      onchoose={choose}
    />
    <div data-testid="transfer">
      <Choices
        label={t.groups.target}
        {choices}
        current={target}
        columns={targets.length > 3 ? 2 : 1}
        scrolls
        testId="target"
        onchoose={(folder: GroupFolder) => (chosen = folder)}
      />
    </div>
    <p>{t.groups.included} {whatStaysBehind(type)}</p>
    {#if unreviewed.length > 0}
      <p role="status" data-testid="review-first"><b>{t.groups.reviewFirst(unreviewed.length)}</b></p>
    {:else if type === 'move' && work.failure !== null}
      <p><b>{t.groups.notMoved}</b></p>
    {:else if type === 'move'}
      <p>{groups.isPrivate ? t.groups.originalInOwnBin : t.groups.originalInBin(groups.nameOf(groups.shown))}</p>
    {/if}
  {/if}
</ConfirmDialog>
