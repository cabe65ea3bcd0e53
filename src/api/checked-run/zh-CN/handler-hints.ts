import type { HintStrings } from '../handler-hints.ts';

export const hintsZhCN: HintStrings = {
  unanswered: (handler) => `没有响应。请编写 ${handler} 处理函数，让它返回响应。`,
  ignored: (handler) => `什么都没有发生。请编写 ${handler} 处理函数。`,
  uncommitted: (handler) => `多数服务器已有本任期的一个条目，但它还没有提交。请在 ${handler} 里提高 commitIndex。`,
};
