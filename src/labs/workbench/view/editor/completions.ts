import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete'
import { NAMES } from './language.ts'

const WORDS: readonly Completion[] = NAMES.map(({ name, parameters, says }) => ({
  label: name,
  detail: parameters,
  info: says,
  type: parameters === '' ? 'variable' : 'function',
}))

/** Completes the fields that the program uses after `self.` and `m.`, and the language's names elsewhere. */
export function completeWords(context: CompletionContext): CompletionResult | null {
  const field = context.matchBefore(/\b(?:self|m)\.\w*/)
  if (field !== null) {
    const owner = field.text.slice(0, field.text.indexOf('.') + 1)
    const from = field.from + owner.length
    return { from, options: fieldsOf(owner, context.state.doc.toString(), field.text.slice(owner.length)) }
  }
  const begun = context.matchBefore(/(?<![.\w])\w+/)
  if (begun === null && !context.explicit) return null
  return { from: begun?.from ?? context.pos, options: [...WORDS], validFor: /^\w*$/ }
}

function fieldsOf(owner: string, code: string, begun: string): Completion[] {
  const pattern = owner === 'm.' ? /\bm\.(\w+)/g : /\bself\.(\w+)/g
  const used = [...code.matchAll(pattern)].map(([, name]) => name as string)
  const given = owner === 'm.' ? ['type', 'src', 'msg_id'] : firstState(code)
  return [...new Set([...given, ...used])]
    .filter((name) => name !== begun)
    .map((label) => ({ label, type: 'property' }))
}

/** The names in the first object that `start` returns. */
function firstState(code: string): string[] {
  const [, fields = ''] = /start\b[^{]*(?:=>\s*\(\{|\{[^}]*?return\s*\{)([^}]*)\}/s.exec(code) ?? []
  return [...fields.matchAll(/(?:^|,)\s*(\w+)\s*(?=[:,]|$)/g)].map(([, name]) => name as string)
}
