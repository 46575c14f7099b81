/** A technical term, with a short definition and its source. */
export interface Term {
  term: string
  /** Other forms of the term, such as the plural. */
  forms?: readonly string[]
  says: string
  /** Paper and section, or the place in a program. */
  source: string
}

export type Glossary = readonly Term[]

/** A glossary from its definitions, by term. */
export const glossaryOf = (terms: Record<string, Omit<Term, 'term'>>): Glossary =>
  Object.entries(terms).map(([term, definition]) => ({ term, ...definition }))

/** A piece of text: plain words or a glossary term. */
export interface Piece {
  text: string
  term: Term | null
}

/** Finds glossary terms in a text. It matches whole words and prefers the longest term. */
export function piecesOf(glossary: Glossary, text: string): Piece[] {
  if (glossary.length === 0) return [{ text, term: null }]
  const known = new Map(glossary.flatMap((term) => formsOf(term).map((form) => [form.toLowerCase(), term] as const)))
  const longest = [...known.keys()].toSorted((x, y) => y.length - x.length || (x < y ? -1 : 1))
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${longest.map(escaped).join('|')})(?![\\p{L}\\p{N}])`, 'giu')
  const pieces: Piece[] = []
  let from = 0
  for (const { 0: word, index } of text.matchAll(pattern)) {
    if (index > from) pieces.push({ text: text.slice(from, index), term: null })
    pieces.push({ text: word, term: known.get(word.toLowerCase()) ?? null })
    from = index + word.length
  }
  if (from < text.length) pieces.push({ text: text.slice(from), term: null })
  return pieces
}

const formsOf = ({ term, forms = [] }: Term): string[] => [term, ...forms]
const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)
