import * as fc from 'fast-check'

const NAMES = {
  '': () => '',
  S1: (i: number) => `S${i + 1}`,
  P0: (i: number) => `P${i}`,
  P1: (i: number) => `P${i + 1}`,
  A1: (i: number) => `A${i + 1}`,
  'Server 1': (i: number) => `Server ${i + 1}`,
  node_1: (i: number) => `node_${i + 1}`,
  '1': (i: number) => `${i + 1}:`,
  A: (i: number) => 'ABCDEF'.charAt(i),
  '(a)': (i: number) => `(${'abcdef'.charAt(i)})`,
}

/** How each medium prints a line of cells, and the rule below it. */
const MEDIA = {
  slide: {
    line: ([name, ...rest]: string[]) => `${name ? `${name.replace(/:$/, '')}: ` : ''}${rest.join(' ')}`,
    rule: '-----',
  },
  bullets: {
    line: ([name, ...rest]: string[]) => `• ${name ? `${name.replace(/:$/, '')}: ` : ''}${rest.join(', ')}`,
    rule: '',
  },
  pdf: { line: (cells: string[]) => cells.join(' '), rule: '' },
  aligned: { line: (cells: string[]) => cells.map((cell) => `${cell}  `.padEnd(32)).join(''), rule: '=====  =====' },
  tabs: { line: (cells: string[]) => cells.join('\t'), rule: '' },
  csv: {
    line: (cells: string[]) => cells.map((cell) => (cell.includes(',') ? `"${cell}"` : cell)).join(','),
    rule: '',
  },
  semicolons: { line: (cells: string[]) => cells.join(';'), rule: '' },
  markdown: { line: (cells: string[]) => `| ${cells.join(' | ')} |`, rule: '|---|:-:|' },
  latex: { line: (cells: string[]) => `${cells.join(' & ')} \\\\`, rule: '\\hline' },
}

const keyOf = <Table extends object>(table: Table) => fc.constantFrom(...(Object.keys(table) as (keyof Table)[]))

/** The ways in which people print a table. */
export const layouts = fc.record({
  name: keyOf(NAMES),
  medium: keyOf(MEDIA),
  head: fc.constantFrom('none', 'words', 'index', 'names'),
  rules: fc.constantFrom('none', 'head', 'all'),
  /** With brackets or a comma, a row is one cell. */
  cell: fc.constantFrom('', '', '', ' ', ', ', '[, ]', '(, )', '<, >', '⟨,⟩'),
  title: fc.constantFrom('', '', 'Figure 7-5', '# my notes'),
  end: fc.constantFrom('\n', '\n', '\r\n', '\n\n', '; '),
  isReversed: fc.boolean(),
})

export type Layout = typeof layouts extends fc.Arbitrary<infer One> ? One : never

/** Prints rows of words. `column` is the word for them in a head. */
export function printTable(rows: readonly (readonly string[])[], column: string, layout: Layout): string {
  const { name, head, rules, cell, title, isReversed } = layout
  const { line, rule } = MEDIA[layout.medium]
  const [, open = '', comma = '', close = ''] = /^([[(<⟨]?)([, ]*)(.*)$/.exec(cell) ?? []
  const isTurned =
    head === 'names' && !['', '1', '(a)'].includes(name) && !['slide', 'bullets', 'pdf'].includes(layout.medium)
  const cells = rows.map((words) => (cell === '' && !isTurned ? [...words] : [open + words.join(comma || ' ') + close]))
  const named = cells.map((own, i) => [NAMES[name](i), ...own])
  if (isReversed && name !== '') named.reverse()
  const indexes = Array.from({ length: Math.max(...rows.map(({ length }) => length)) }, (_, i) => `${i + 1}`)
  const isPlain = ['slide', 'bullets'].includes(layout.medium)
  const heads = {
    none: [],
    names: [],
    words: [name === '' ? [column] : ['Server', column]],
    index: [['index', ...indexes]],
  }[head]
  const body = isTurned
    ? [0, 1].map((k) => named.map((own) => own[k] ?? ''))
    : named.map((own) => (name === '' && !isPlain ? own.slice(1) : own))
  const lines = [...heads.map((one) => (isPlain ? one.join(' ') : line(one))), ...body.map(line)]
  // Markdown makes the first row a head, so only a head has a single rule below it.
  const isRuled = (i: number) =>
    rule !== '' && (rules === 'all' || (rules === 'head' && i === 0 && (heads.length > 0 || isTurned)))
  const all = [title, ...lines.flatMap((one, i) => (isRuled(i) ? [one, rule] : [one]))].filter(Boolean)
  return all.join(layout.end === '; ' && (all.length > rows.length || layout.medium !== 'slide') ? '\n' : layout.end)
}
