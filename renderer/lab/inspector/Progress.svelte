<!-- What a leader knows about the log of each follower. -->
<script lang="ts">
  import type { MemberView } from '../../../src/simulation/lab/view/view.ts';
  import { nameOf, type NarrationStrings } from '../sentence.ts';

  let { peers = [], t }: { peers: MemberView['peers']; t: NarrationStrings } = $props();
</script>

{#if peers.length > 0}
  <table data-testid="lab-progress">
    <thead>
      <tr>
        <td></td>
        <th scope="col">nextIndex</th>
        <th scope="col">matchIndex</th>
      </tr>
    </thead>
    <tbody>
      {#each peers as { member, nextIndex, matchIndex } (member)}
        <tr>
          <th scope="row">{nameOf(member, t)}</th>
          <td>{nextIndex}</td>
          <td>{matchIndex}</td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  table {
    width: 100%;
    padding-top: 6px;
    border-top: 1px solid var(--hair);
    border-spacing: 0;
    text-align: end;
  }
  th {
    color: var(--ink-2);
    font-weight: 450;
    text-align: end;
  }
  tbody th {
    text-align: start;
  }
  td {
    font-weight: 600;
    font-variant-numeric: tabular-nums;
  }
</style>
