<!-- A circle that fills when a lesson or a statement is done. The text beside it says the same to a screen reader. -->
<script lang="ts">
  import Icon from '../../ui/Icon.svelte';

  let { state }: { state: 'open' | 'next' | 'yes' | 'failed' } = $props();
</script>

<span class="tick {state}"><Icon name={state === 'failed' ? 'close' : 'check'} size={13} /></span>

<style>
  .tick {
    display: grid;
    place-items: center;
    flex: none;
    width: 18px;
    height: 18px;
    border-radius: 50%;
    color: transparent;
  }
  .open {
    box-shadow: inset 0 0 0 1.5px var(--line-strong);
  }
  .next {
    box-shadow: inset 0 0 0 1.5px var(--gold);
  }
  .yes {
    background: var(--accent);
    color: var(--on-accent);
    animation: tick 0.2s ease-out;
  }
  .failed {
    background: var(--danger-soft);
    color: var(--danger);
  }
  @keyframes tick {
    from {
      scale: 0.4;
    }
  }
</style>
