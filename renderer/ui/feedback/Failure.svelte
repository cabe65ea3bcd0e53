<!-- Says why an `Action` or a `Query` has failed, and shows nothing otherwise. To place it, style `:global(.error)`. -->
<script lang="ts">
  import type { FailureCode } from '../../client/rpc.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  interface Props {
    of: { readonly failure: FailureCode | null } | undefined;
    testId?: string;
  }
  let { of: attempt, testId }: Props = $props();
</script>

{#if attempt?.failure}
  <p class="error" role="alert" data-testid={testId}>{i18n.messages.failures[attempt.failure]}</p>
{/if}
