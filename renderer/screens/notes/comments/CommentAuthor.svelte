<!-- The avatar of a comment's author. It is grey for someone who has left the group. -->
<script lang="ts">
  import Face from '../../../ui/people/Face.svelte';
  import { displayName } from '../author-name.ts';
  import { useCommentHost } from './comment-host.ts';

  let { name }: { name: string } = $props();
  const host = useCommentHost();
  const present = $derived(displayName(host.names.presentName(name)));
  const person = $derived(host.people.find((each) => each.name === present));
</script>

<Face name={present} color={person?.color ?? 8} initials={person?.initials} size={20} />
