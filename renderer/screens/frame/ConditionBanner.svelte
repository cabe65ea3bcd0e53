<!-- The most serious reason why notes cannot be saved or shown at the moment. -->
<script lang="ts">
  import type { ClusterStatus } from '../../../src/api/contract.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const cluster = $derived(app.member.cluster);
  const condition = $derived(cluster === null ? null : conditionOf(cluster));

  interface Condition {
    readonly type: 'reloading' | 'disputed' | 'disk-full' | 'other-disks-full' | 'disk-low';
    readonly title: string;
    readonly text: string;
  }

  /** The most serious one comes first. */
  function conditionOf(status: ClusterStatus): Condition | null {
    const { agreement, disk, members, writable, leader } = status;
    const words = t.condition;
    // The notes screen shows this itself.
    if (agreement.state === 'reloading' && app.navigation.screen !== 'notes') {
      return { type: 'reloading', title: t.notices.ownNotesDiffer, text: t.notices.ownNotesDifferText };
    }
    if (agreement.state === 'disputed') {
      return { type: 'disputed', title: t.notices.notesDisputed, text: t.notices.notesDisputedText };
    }
    if (disk.tooManyOpenFiles === true) return { type: 'disk-full', title: words.openFiles, text: words.openFilesText };
    if (disk.state === 'full') return { type: 'disk-full', title: words.diskFull, text: words.diskFullText };
    const full = members.filter((member) => !member.self && member.disk === 'full');
    if (full.length > 0 && !writable && leader !== null) {
      const names = i18n.list(app.member.namesOf(full));
      return { type: 'other-disks-full', title: words.otherDisksFull(names), text: words.otherDisksFullText };
    }
    if (disk.state === 'low') {
      const free = disk.freeBytes === null ? '' : i18n.bytes(disk.freeBytes);
      return { type: 'disk-low', title: words.diskLow(free), text: words.diskLowText };
    }
    return null;
  }
</script>

<div role="status">
  {#if condition !== null}
    <Banner
      rank={condition.type === 'disk-low' ? 'low-disk' : 'trouble'}
      title={condition.title}
      text={condition.text}
      isGrave={condition.type !== 'disk-low'}
      testId="condition"
      type={condition.type}
    />
  {/if}
</div>
