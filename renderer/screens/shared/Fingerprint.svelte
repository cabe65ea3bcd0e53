<!-- A laptop's shortened ID, which only appears with Raft terms. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';

  let { of }: { of: { readonly fingerprint: string } } = $props();
</script>

{#if i18n.isTechnical}<code class="fingerprint">{of.fingerprint}</code>{/if}
