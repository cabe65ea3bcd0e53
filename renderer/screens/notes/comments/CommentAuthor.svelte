<!-- The circle of the person who has signed a comment. Someone who has left the group is grey. -->
<script lang="ts">
  import Face from '../../../ui/people/Face.svelte';
  import { useCommentHost } from './comment-host.ts';

  let { name }: { name: string } = $props();
  const host = useCommentHost();
  const person = $derived(host.people.find((each) => each.name === name));
</script>

<Face {name} color={person?.color ?? 8} initials={person?.initials} size={20} />
