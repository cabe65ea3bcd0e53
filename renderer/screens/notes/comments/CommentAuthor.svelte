<!-- The circle of the person who has signed a comment. Someone who has left the group is grey. -->
<script lang="ts">
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Face from '../../../ui/people/Face.svelte';

  let { name }: { name: string } = $props();
  const app = useApp();
  const person = $derived(app.member.people.find((each) => each.name === name));
</script>

<Face {name} color={person?.color ?? 8} initials={person?.initials} size={20} />
