import { syntaxTree } from '@codemirror/language'
import { type EditorState, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'

const SET = StateEffect.define<DecorationSet>()

/** The marked lines. An edit removes the mark, because it is about the program that ran. */
export const markedHandler = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, docChanged }) =>
    effects.find((effect) => effect.is(SET))?.value ?? (docChanged ? Decoration.none : marks),
  provide: (field) => EditorView.decorations.from(field),
})

/** A note beside the handler of a message type, or beside the first line that contains a text. */
export type Mark = { note: string } & ({ handler: string } | { line: string })

/** Marks these parts of the program, and scrolls to the first. */
export function markCode(view: EditorView, marks: readonly Mark[]): void {
  const { doc } = view.state
  const lines = marks.flatMap((mark) => {
    const at = 'line' in mark ? doc.toString().indexOf(mark.line) : -1
    const found = 'handler' in mark ? handlerIn(view.state, mark.handler) : at < 0 ? null : { from: at, to: at }
    if (found === null) return []
    const first = doc.lineAt(found.from).number
    const last = doc.lineAt(found.to).number
    return Array.from({ length: last - first + 1 }, (_, i) =>
      Decoration.line({ class: 'cm-handled', ...(i === 0 && { attributes: { 'data-note': mark.note } }) }).range(
        doc.line(first + i).from,
      ),
    )
  })
  const scroll = view.hasFocus || !lines[0] ? [] : [EditorView.scrollIntoView(lines[0].from, { yMargin: 40 })]
  view.dispatch({ effects: [SET.of(Decoration.set(lines, true)), ...scroll] })
}

/** Finds the property `type` in the object of `on`. */
function handlerIn(state: EditorState, type: string): { from: number; to: number } | null {
  const cursor = syntaxTree(state).cursor()
  const nameOf = (node: typeof cursor.node | null | undefined) =>
    node?.firstChild ? state.sliceDoc(node.firstChild.from, node.firstChild.to) : ''
  while (cursor.next())
    if (cursor.name === 'Property' && nameOf(cursor.node) === type && nameOf(cursor.node.parent?.parent) === 'on')
      return { from: cursor.from, to: cursor.to }
  return null
}
