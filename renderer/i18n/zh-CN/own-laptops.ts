import type { ownLaptopsEn } from '../en/own-laptops.ts';

export const ownLaptopsZhCN: typeof ownLaptopsEn = {
  question: (laptop) => `另一台电脑与你同名：${laptop}。是你的吗？`,
  formerQuestion: (laptop) => `以前有一台电脑与你同名：${laptop}。是你的吗？`,
  unknown: '另一台电脑',
  label: '电脑名称',
  labelHint: (example) => `只在多台电脑与你同名时显示：${example}`,
  effect: '如果是，在那台电脑上写的内容都算作你的。',
  yes: '是',
  no: '不是',
  sharedName: {
    title: (name) => `你们都会收到 @${name} 的提及。`,
    text: '改个名字，方便同事区分。',
    change: '修改名字…',
    keep: '不改',
  },
  offline: {
    title: '你的另一台电脑不在线。已丢失或不再使用？',
    text: '移除之前，计算多数时仍会算上它。你在上面写的内容仍然属于你。',
  },
  thisLaptop: '这台电脑',
  otherLaptop: '你的另一台电脑',
  formerLaptop: '你以前的电脑',
  conflict: '离线期间，你在两台电脑上都修改了这段文字。要保留哪个版本？',
  merged: '你在两台电脑上都修改过',
  laptops: (laptops) => `${laptops} 台电脑`,
  isMine: '这是我的',
  wasMine: '这曾是我的',
  paused: '名字一致后会重新算作你的',
  former: '以前与你同名的电脑',
  renameOther: (other, own) => `你的另一台电脑叫“${other}”。把它也改名为“${own}”后，它的内容才会重新算作你的。`,
  deletions: {
    title: '你在另一台电脑上的操作',
    deleted: (title) => `你删除了“${title}”`,
    moved: (title) => `你把“${title}”移出了小组`,
    erased: (notes) => `你永久清除了 ${notes} 篇笔记`,
  },
};
