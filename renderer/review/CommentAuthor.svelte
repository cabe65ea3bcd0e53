<!-- The avatar of a comment's author. -->
<script lang="ts">
  import Face from '../ui/people/Face.svelte';
  import { useReviewers } from './reviewers.ts';

  let { name }: { name: string } = $props();
  const reviewers = useReviewers();
  const reviewer = $derived(reviewers.of(name));
</script>

<Face name={reviewer.name} color={reviewer.color} initials={reviewer.initials} size={20} />
