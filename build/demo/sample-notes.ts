import type { SampleNote } from './demo-group.ts';

/** The note that the demo's windows show, by language. */
export const sampleNotes = {
  en: {
    title: 'Raft in four steps',
    text: `Each window is a separate laptop. The panel below shows its Raft state and its log, coloured by term.

1. **Replication.** Type one letter here, and watch it in slow motion. The entry is dashed until two of three laptops have it, and then the commit bar moves.
2. **Election.** Type \`crash leader\` in the terminal. The other two elect a leader for a new term in milliseconds, and the panel replays it vote by vote.
3. **Lost majority.** Type \`crash leader\` again, then write in the last window. One of three can neither win an election nor commit, so your edits wait as a draft.
4. **Catching up.** Type \`restart\`. Both laptops return and catch up, and your draft is committed.

## When is an edit safe?

As soon as a majority of the $n$ laptops, $\\lfloor n/2 \\rfloor + 1$, has stored it.

\`\`\`mermaid
flowchart LR
  Edit --> Leader
  Leader --> A[Follower]
  Leader --> B[Follower]
\`\`\`

Open the **Live view** to watch the messages. Ctrl+C in the terminal ends the demo and deletes everything you wrote here.`,
  },
  'zh-CN': {
    title: '四步看懂 Raft',
    text: `每个窗口都是一台独立的电脑。下方的面板显示它的 Raft 状态和日志，颜色表示任期。

1. **复制**：在这里打一个字，看它的慢放。条目起初是虚线，三台电脑中有两台保存后，提交线才会前移。
2. **选举**：在终端输入 \`crash leader\`。另外两台电脑会在几毫秒内选出新任期的领导者，面板会一票一票地回放。
3. **失去多数派**：再输入一次 \`crash leader\`，然后在最后一个窗口里打字。三台只剩一台，既选不出领导者，也无法提交，修改会先存为草稿。
4. **追上进度**：输入 \`restart\`。两台电脑重启并补齐日志，你的草稿也会提交。

## 修改什么时候才算安全？

$n$ 台电脑中的多数，即 $\\lfloor n/2 \\rfloor + 1$ 台，保存了它之后。

\`\`\`mermaid
flowchart LR
  E[修改] --> L[领导者]
  L --> A[跟随者]
  L --> B[跟随者]
\`\`\`

打开**实时视图**可以看到电脑之间的消息。在终端按 Ctrl+C 会结束演示，并删除你在这里写的所有内容。`,
  },
} satisfies Record<string, SampleNote>;
