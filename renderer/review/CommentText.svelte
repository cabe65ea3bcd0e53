<!-- A comment's plain text, with clickable URLs and highlighted mentions. -->
<script lang="ts">
  import { partsOfComment } from '../../src/markdown/note-comments.ts';
  import { readableComment } from '../../src/markdown/readable-comments.ts';
  import { addUrlScheme } from '../../src/markdown/addresses.ts';
  import { useCommentHost } from './comment-host.ts';

  let { text, isShortened }: { text: string; isShortened: boolean } = $props();
  const host = useCommentHost();

  function open(event: MouseEvent, address: string): void {
    event.preventDefault();
    host.openLink(address);
  }

  /** `name`: the mentioned person, or null for the words between two mentions. */
  function splitAtMentions(plain: string): { words: string; name: string | null }[] {
    const pieces = [];
    let done = 0;
    for (const { from, to, name } of host.names.mentionsIn(plain)) {
      pieces.push({ words: plain.slice(done, from), name: null }, { words: plain.slice(from, to), name });
      done = to;
    }
    return [...pieces, { words: plain.slice(done), name: null }];
  }
</script>

<p dir="auto" class={{ shortened: isShortened }}>
  {#each partsOfComment(readableComment(text)) as part, index (index)}
    {#if part.isAddress}
      {const address = $derived(addUrlScheme(part.text))}
      <a href={address} draggable="false" onclick={(event) => open(event, address)}>{part.text}</a>
    {:else}
      {#each splitAtMentions(part.text) as { words, name }, at (at)}
        {#if name === null}{words}{:else}<span class="mention" title={name}>{words}</span>{/if}
      {/each}
    {/if}
  {/each}
</p>

<style>
  p {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
    user-select: text;
  }
  .shortened {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 5;
    line-clamp: 5;
  }
  a {
    color: var(--accent);
  }
</style>
