<!-- A name in one line. If the room is too small, the name is cut, and the word for a visitor stays. -->
<script lang="ts">
  import { nameAndMark } from './visitor-mark.ts';

  let { name: shown }: { name: string } = $props();
  const [name, mark] = $derived(nameAndMark(shown));
</script>

<span><bdi class="one-line">{name}</bdi>{mark}</span>

<style>
  span {
    display: grid;
    grid-template-columns: minmax(0, max-content) max-content;
    min-width: 0;
    white-space: pre;
  }
</style>
