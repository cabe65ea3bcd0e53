const forbidden = /^\*[\s*]*(What|Whatever|Who|Whoever|Whose|Whom|Whether|Which|Where|How|Of|That|Those|So|As)\b/;

/**
 * A rule for both linters: a doc comment starts with a noun or a verb.
 *
 * @type {import('eslint').Rule.RuleModule}
 */
const docCommentStart = {
  create: (context) => ({
    Program() {
      for (const { type, value, loc } of context.sourceCode.getAllComments()) {
        const word = type === 'Block' && forbidden.exec(value)?.[1];
        if (word) context.report({ loc, message: `Start this comment with a noun or a verb, not with “${word}”.` });
      }
    },
  }),
};

export default { meta: { name: 'raftpad' }, rules: { 'doc-comment-start': docCommentStart } };
