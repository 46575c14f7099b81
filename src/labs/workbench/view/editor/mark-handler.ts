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

/** Marks the handler of this message type, with a note on its first line, and scrolls to it. Null removes the mark. */
export function markHandler(view: EditorView, type: string | null, note: string): void {
  const { doc } = view.state
  const found = type === null ? null : handlerIn(view.state, type)
  if (found === null) return view.dispatch({ effects: SET.of(Decoration.none) })
  const [first, last] = [doc.lineAt(found.from).number, doc.lineAt(found.to).number]
  const lines = Array.from({ length: last - first + 1 }, (_, i) =>
    Decoration.line({ class: 'cm-handled', ...(i === 0 && { attributes: { 'data-note': note } }) }).range(
      doc.line(first + i).from,
    ),
  )
  const scroll = view.hasFocus ? [] : [EditorView.scrollIntoView(found.from, { yMargin: 40 })]
  view.dispatch({ effects: [SET.of(Decoration.set(lines)), ...scroll] })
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
