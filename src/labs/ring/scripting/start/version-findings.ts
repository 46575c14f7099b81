import { listOf, type StartFinding, type StartQuestion, type StartViolation } from '../../../../kit/index.ts'
import { byTime, dotOf, stored, vectorsOf } from '../../protocol/store/given-versions.ts'
import type { GivenVersion, RingStart } from '../../protocol/store/positions.ts'
import { descends, merge, valuesOf, vectorText, write } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { entriesText } from '../../view-model/vectors.ts'
import { givenText } from './read.ts'

const MOST_PAIRS = 28

const pairsOf = (all: readonly GivenVersion[]) =>
  all.flatMap((a, i) => all.slice(i + 1).flatMap((b) => (a.key === b.key ? [[a, b] as const] : [])))

const includes = (a: GivenVersion, b: GivenVersion): boolean =>
  typeof a.version === 'number' || typeof b.version === 'number' ? byTime(a, b) >= 0 : descends(a.version, b.version)

export function violations({ versions }: RingStart): StartViolation[] {
  const at = ({ server }: GivenVersion, text: string, others: string[] = []) => [
    { path: ['versions', server], text, others },
  ]
  const ofPairs = pairsOf(versions).flatMap(([a, b]) => {
    if (includes(a, b) && includes(b, a) && a.value !== b.value)
      return at(
        b,
        `${givenText(a)} and ${givenText(b)} have the same version, but every write gets a version of its own`,
        a.server === b.server ? [] : [a.server],
      )
    if (a.server !== b.server || !(includes(a, b) || includes(b, a))) return []
    return at(
      b,
      `${a.server} keeps ${givenText(a)} beside ${givenText(b)}, but siblings must be concurrent, and ${(includes(a, b) ? a : b).value} replaces the other`,
    )
  })
  const unwritten = versions.flatMap((one) =>
    typeof one.version === 'number' || dotOf(one.version, vectorsOf(versions, one.key)) !== undefined
      ? []
      : at(
          one,
          `no write can have made ${givenText(one)}: a write raises one entry, but versions that have not seen it already reach each of its entries`,
        ),
  )
  return [...ofPairs, ...unwritten].filter((one, _, all) => one === all.find(({ path }) => path[1] === one.path[1]))
}

function resultOf(a: GivenVersion, b: GivenVersion): string {
  if (includes(a, b) === includes(b, a)) return includes(a, b) ? 'the same version' : 'concurrent'
  return `${(includes(a, b) ? a : b).value} is ${a.version === b.version ? 'the greater value' : 'newer'}`
}

export function versionFindings({ versions }: RingStart): StartFinding<Ring>[] {
  return [...new Set(versions.map(({ key }) => key))].map((key) => {
    const own = [...new Map(versions.filter((one) => one.key === key).map((one) => [givenText(one), one])).values()]
    const merged = own.map((one) => stored(one, versions)).reduce((a, b) => merge(a, b))
    const rule =
      typeof own[0]?.version === 'number'
        ? 'by the latest timestamp. At equal timestamps, the greater value wins'
        : `with the merged vector ${vectorText(merged.clock)}`
    const pairs = pairsOf(own)
    const rows = pairs
      .slice(0, MOST_PAIRS)
      .map(([a, b]) => [
        givenText(a),
        givenText(b),
        typeof a.version === 'number' || typeof b.version === 'number'
          ? `${Number(a.version)} ${a.version === b.version ? '=' : includes(a, b) ? '>' : '<'} ${Number(b.version)}`
          : entriesText(a.version, b.version),
        resultOf(a, b),
      ])
    return {
      title: `Which versions of ${key} survive?`,
      text: `A read that hears from all these replicas returns ${listOf(valuesOf(merged))}, ${rule}.${pairs.length > rows.length ? ` These are the first ${rows.length} of ${pairs.length} pairs.` : ''}`,
      ...(rows.length > 0 && { table: { columns: ['One', 'The other', 'Compared', 'Result'], rows } }),
    }
  })
}

export const nextWrite: StartQuestion<Ring, RingStart> = {
  label: 'Which vector does the next write get?',
  fields: [{ name: 'through', label: 'Coordinator', says: 'Its name in the vectors.', example: 'n1', size: 'short' }],
  answer(given, start) {
    const field = given.field('through')
    const all = start.versions.filter(({ version }) => typeof version !== 'number')
    if (all.length === 0) return [{ title: 'Give versions with vectors first' }]
    if (!/^[a-z]\w{0,5}$/i.test(field.text)) field.expected('a name of up to 6 characters')
    const typed = field.text.replace(/^[nsp](?=\d+$)/i, 'n')
    const by =
      all.flatMap(({ version }) => Object.keys(version)).find((name) => name.toLowerCase() === typed.toLowerCase()) ??
      typed
    const writes = [...new Set(all.map(({ key }) => key))].map((key) => {
      const read = all.flatMap((one) => (one.key === key ? stored(one, all) : [])).reduce((a, b) => merge(a, b))
      return {
        title: `The next write of ${key} gets ${vectorText(write(read, read.clock, '', by, 0).clock)}`,
        text: `Its client has read from all replicas, and sends their merged vector. ${by} adds one to its own entry.`,
      }
    })
    return [...writes, ...versionFindings(start)]
  },
}
