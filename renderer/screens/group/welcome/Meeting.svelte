<!-- An illustration of this laptop joining a group. -->
<script lang="ts">
  import Face from '../../../ui/people/Face.svelte';
  import Faces from '../../../ui/people/Faces.svelte';
  import type { Person } from '../../../ui/people/person.ts';

  interface Props {
    name: string;
    color: number;
    people: readonly Omit<Person, 'offline'>[];
    total: number;
  }
  let { name, color, people, total }: Props = $props();
</script>

<div class="meeting" aria-hidden="true">
  <Face {name} {color} size={56} />
  <span class="way travelling"></span>
  <Faces {people} size={56} most={4} {total} />
</div>

<style>
  .meeting {
    display: flex;
    align-items: center;
    gap: 14px;
    margin-bottom: 30px;
  }
  .way {
    position: relative;
    width: 112px;
    height: 2px;
    background: radial-gradient(circle, var(--line-strong) 1px, transparent 1.4px) 0 / 9px 2px;
  }
  .way::after {
    animation: go 2.4s cubic-bezier(0.5, 0, 0.5, 1) infinite;
  }
  @keyframes go {
    0% {
      opacity: 0;
    }
    12%,
    84% {
      opacity: 1;
    }
    to {
      translate: 102px;
      opacity: 0;
    }
  }
</style>
