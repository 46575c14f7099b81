// The project's own rules for oxlint. `oxlint.config.mjs` loads them.

const isPlain = (element) => element !== null && !/^(RestElement|SpreadElement|AssignmentPattern)$/.test(element.type)

/** Whether a declarator only pairs names with the values written beside them, as in `[a, b] = [x, y]`. */
function pairsUp({ id, init }) {
  const values = init?.type === 'TSAsExpression' ? init.expression : init
  return (
    id.type === 'ArrayPattern' &&
    values?.type === 'ArrayExpression' &&
    id.elements.length === values.elements.length &&
    [...id.elements, ...values.elements].every(isPlain)
  )
}

/** Swaps are assignments, and real pairs come from a call or a condition, so neither is reported. */
const noPackedDeclarations = {
  meta: { fixable: 'code', messages: { packed: 'Declare each of these names on its own line.' } },
  create: (context) => ({
    VariableDeclarator(node) {
      if (pairsUp(node)) context.report({ node, messageId: 'packed', fix: (fixer) => split(node, context, fixer) })
    },
  }),
}

/** Returns no fix if that would lose a type or a comment. */
function split(declarator, { sourceCode }, fixer) {
  const { id, init, parent: declaration } = declarator
  const isTyped = id.typeAnnotation || init.type === 'TSAsExpression'
  if (isTyped || sourceCode.getCommentsInside(declarator).length > 0) return null
  const pairs = id.elements.map((name, i) => `${sourceCode.getText(name)} = ${sourceCode.getText(init.elements[i])}`)
  const keyword = `${declaration.parent.type === 'ExportNamedDeclaration' ? 'export ' : ''}${declaration.kind}`
  return fixer.replaceText(declarator, pairs.join(declaration.parent.type === 'ForStatement' ? ', ' : `\n${keyword} `))
}

export default { meta: { name: 'netsplit' }, rules: { 'no-packed-declarations': noPackedDeclarations } }
