import type { navigationEn } from '../en/navigation.ts';
import { list, number } from './grammar.ts';

export const navigationZhCN: typeof navigationEn = {
  outline: {
    empty: '还没有标题。在行首输入 # 即可添加。',
    fold: '折叠',
    unfold: '展开',
    lines: (count) => `${count} 行`,
  },

  panes: {
    choose: '查找要在旁边打开的笔记',
    tabs: '打开的笔记',
    divider: '左侧笔记的宽度',
    sidebarWidth: '侧边栏的宽度',
    tagColumn: '标签单独一栏',
  },

  noteLength: (words, characters) => `${number(words)} 字 · ${number(characters)} 个字符`,

  findBar: {
    count: (current, hits) => (current === null ? `共 ${hits} 处` : `第 ${current} 处，共 ${hits} 处`),
    none: '未找到',
    invalid: '不完整',
    showReplace: '替换…',
    leftInDrawings: '公式和图表中的匹配项未替换。请点击“替换”逐个查看并修改。',
    revealsRemark: '未作任何替换，因为替换后备注会显示出来。请手动修改备注中或备注附近的匹配项。',
  },

  people: {
    title: '电脑',
    lead: '这里的每个人都可以阅读和修改所有笔记。',
    you: '你',
    here: '在线',
    away: '离线',
    inNote: (title) => `正在看“${title}”`,
    guest: '访客',
    safety: {
      onlyHere: '其他电脑上线之前，新的修改只保存在本机。',
      tooFew: (away) => `${list(away)} 暂时不在线。你可以继续编辑，下次连上时，对方就会收到你的修改。`,
      reconnecting: '电脑之间正在重新连接。你可以继续编辑。',
      dependsOn: (name) => `${name}收到后，修改才算安全保存。`,
      noSpare: (away) =>
        away.length === 0
          ? '修改可以安全保存。有人不在线时，你也可以继续编辑。'
          : `${list(away)} 暂时不在线，上线后会自动同步。修改可以安全保存。`,
      spare: (laptops) => `修改可以安全保存，再有 ${laptops} 台电脑离线也不受影响。`,
    },
    toRaft: '看看电脑如何达成一致',
  },
};
