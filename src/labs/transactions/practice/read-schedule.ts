import type { Given } from '../../../kit/index.ts'

export const LIMITS = { steps: 40, transactions: 6 }

export interface TypedStep {
  id: string
  verb: 'r' | 'w' | 'c' | 'a'
  /** Empty for a commit or an abort. */
  key: string
  text: string
}

const ITEM = String.raw`\p{L}[\p{L}\d]{0,11}(?![\p{L}\d])`
const STEP = new RegExp(
  String.raw`^(?:T(?<owner>\d\d?) ?[:.]? ?)?(?:(?<verb>read|write|r|w)_?(?<of>\d\d?)?(?: ?\( ?(?<key>${ITEM}) ?\)| ?\[(?<boxed>${ITEM})\]| (?![rwcat]\d)(?<bare>${ITEM}))|(?<end>commit|abort|c|a)(?:_?(?<ends>\d\d?)(?!\d)|(?![\p{L}\d])))`,
  'iu',
)
const GAP = /^(?:[\s,;|→]|->|\.$)+/
const ROW = /^[| ]*Tx?(\d\d?) *[:|\t]/i
const HEAD = /^[\s|,;]*(?:(?:step|time)[\s|,;]+)?(?:T\d\d?(?:[\s|,;]+|$)){2,}$/im

/** The table reader takes `T1 T2` for times, and `read x` for two cells. The rewritten text keeps its columns in place. */
function withColumns(text: string): string {
  if (!HEAD.test(text)) return text
  return text
    .replace(HEAD, (head) => head.replaceAll(/T(\d+)(?: (?= ))?/gi, 'Tx$1'))
    .replaceAll(/\b(?:(r)ead|(w)rite) (\w+)/gi, (step, read, write, key) =>
      `${read ?? write}(${key})`.padEnd(step.length),
    )
}

function readSteps(text: string, field: Given, inRow?: string): TypedStep[] {
  const steps: TypedStep[] = []
  let current = inRow
  for (let rest = text.replace(GAP, ''); rest !== '' && steps.length <= LIMITS.steps;) {
    const found =
      STEP.exec(rest) ??
      field
        .part(/^[^\s([]*(?:[([][^)\]]*.?)?/.exec(rest)?.[0] ?? rest)
        .expected('a step such as “r1(x)”, “w2(y)”, “c1” or “T1: read x”')
    const { owner, verb, of, key, boxed, bare, end, ends } = found.groups ?? {}
    current = owner ?? current
    const number = of ?? ends ?? current ?? field.part(found[0]).expected('the number of a transaction, as in “r1(x)”')
    if (Number(number) !== Number(owner ?? inRow ?? number)) field.part(found[0]).expected(`a step of T${current}`)
    const letter = (verb ?? end ?? '').charAt(0).toLowerCase() as TypedStep['verb']
    steps.push({ id: `T${Number(number)}`, verb: letter, key: key ?? boxed ?? bare ?? '', text: found[0] })
    rest = rest.slice(found[0].length).replace(GAP, '')
  }
  return steps
}

/** A row for each transaction. The cells give the order. */
function readGrid(lines: readonly string[], field: Given): TypedStep[] {
  const rows = lines.map((line) => {
    const [name = '', owner] = ROW.exec(line) ?? []
    return line
      .slice(name.length)
      .split(/[|\t]/)
      .map((cell) => readSteps(cell, field, owner))
  })
  if (rows.every((cells) => cells.length === 1 && cells.flat().length < 2)) return rows.flat(2)
  return Array.from({ length: Math.max(...rows.map(({ length }) => length)) }, (_, column) => {
    const [first = [], second] = rows.map((cells) => cells[column] ?? []).filter(({ length }) => length > 0)
    if (second === undefined) return first
    return field.refuse(
      `expected the steps in one order, as in “r1(x) w2(x) w1(x)”, found “${first[0]?.text}” beside “${second[0]?.text}”`,
    )
  }).flat()
}

/** Steps in a row or one in each line, or a table with a row or a column for each transaction. */
export function readSchedule(field: Given): TypedStep[] {
  const lines = field.part(withColumns(field.text.normalize('NFKC'))).lines()
  const owners = lines.map((line) => ROW.exec(line)?.[1])
  const isGrid = lines.length > 1 && !owners.includes(undefined) && new Set(owners).size === lines.length
  const withoutLabel = (line: string, i: number) =>
    line.replace(new RegExp(String.raw`^[| ]*${i + 1}[.):|\t ]${i === 0 ? String.raw`|^[SH]\w? ?[:=]` : ''}`), '')
  const steps = isGrid ? readGrid(lines, field) : lines.flatMap((line, i) => readSteps(withoutLabel(line, i), field))
  if (!steps.some(({ key }) => key !== '')) field.expected('reads and writes')
  if (steps.length > LIMITS.steps)
    field.part(steps[LIMITS.steps]?.text ?? '').expected(`the end after ${LIMITS.steps} steps`)
  return steps.map((step, i) => {
    const before = steps.slice(0, i)
    if (before.some(({ id, key }) => id === step.id && key === ''))
      field.part(step.text).expected(`no step of ${step.id} after its end`)
    if (new Set([...before, step].map(({ id }) => id)).size > LIMITS.transactions)
      field.part(step.text).expected(`at most ${LIMITS.transactions} transactions`)
    const { key } = before.find((one) => one.key.toLowerCase() === step.key.toLowerCase()) ?? step
    if (key !== step.key) field.note(`${step.key} is ${key}`)
    return { ...step, key }
  })
}
