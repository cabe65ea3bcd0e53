/** The project's own lint rules. Both Oxlint and ESLint load them. */

const wrappers = ['TSAsExpression', 'TSSatisfiesExpression'];

/** Whether a pattern only takes apart a literal that is written next to it, as in `[a, b] = [x, y]`. */
function unpacksLiteral(pattern, value) {
  if (wrappers.includes(value?.type)) return unpacksLiteral(pattern, value.expression);
  if (!['Array', 'Object'].some((kind) => pattern.type === `${kind}Pattern` && value?.type === `${kind}Expression`)) {
    return false;
  }
  const parts = [pattern, value].flatMap((node) => node.elements ?? node.properties);
  return !parts.some((part) => part?.type === 'SpreadElement' || part?.type === 'RestElement');
}

/** Whether a value reads an earlier target, as in `[a, b] = [b, a]`, so that separate assignments would differ. */
function isSwap({ left, right }, sourceCode) {
  const wordsOf = (node) => ` ${sourceCode.getText(node).replace(/\W+/g, ' ').trim()} `;
  const values = right.elements?.map(wordsOf) ?? [];
  return left.elements?.some(
    (target, at) => target && values.slice(at + 1).some((value) => value.includes(wordsOf(target))),
  );
}

const noParallelAssignment = {
  create(context) {
    const report = (node) => context.report({ node, message: 'Declare or assign one thing per line.' });
    return {
      VariableDeclarator(node) {
        if (unpacksLiteral(node.id, node.init)) report(node);
      },
      'ExpressionStatement > AssignmentExpression'(node) {
        if (unpacksLiteral(node.left, node.right) && !isSwap(node, context.sourceCode)) report(node);
      },
    };
  },
};

const noPrivateKeyword = {
  create: (context) => ({
    ':matches(PropertyDefinition, MethodDefinition[kind!="constructor"])[accessibility="private"]': (node) =>
      context.report({ node, message: 'Use # for a private member.' }),
  }),
};

export default {
  meta: { name: 'raftpad' },
  rules: { 'no-parallel-assignment': noParallelAssignment, 'no-private-keyword': noPrivateKeyword },
};
