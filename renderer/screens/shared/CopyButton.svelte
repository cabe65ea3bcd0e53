<script lang="ts">
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Icon from '../../ui/Icon.svelte';

  interface Props {
    text: string;
    label: string;
    iconOnly?: boolean;
    isPrimary?: boolean;
  }
  let { text, label, iconOnly = false, isPrimary = false }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  let copied = $state(false);

  async function copy(): Promise<void> {
    await app.shell.copyText(text);
    copied = true;
    setTimeout(() => (copied = false), 2_000);
  }
</script>

<button
  type="button"
  class={['button', { quiet: iconOnly, primary: isPrimary }]}
  aria-label={copied ? t.app.copied : label}
  title={label}
  onclick={copy}
>
  <Icon name="copy" size={16} />
  {#if copied}{t.app.copied}{:else if !iconOnly}{label}{/if}
</button>
