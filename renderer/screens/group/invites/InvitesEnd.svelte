<!-- Says which invites end along with a removal, if there are any. -->
<script lang="ts">
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { invitesEndSentence } from './invites-end.ts';

  const app = useApp();
  const sentence = $derived(invitesEndSentence(app.member.status));
</script>

{#if sentence !== ''}<p data-testid="invites-end">{sentence}</p>{/if}
