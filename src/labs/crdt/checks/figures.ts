import { type FigureCheck, Random, stream } from '../../../kit/index.ts'
import { type CrdtConfig, DEFAULT_CONFIG } from '../protocol/config.ts'
import type { Request } from '../protocol/requests.ts'
import { Devices } from './devices.ts'

const NOTES = 'Kleppmann, Distributed Systems (Cambridge notes), Eventual consistency'
const AUTOMERGE = 'Automerge 3.6.0'

const typed = (at: number, insert: string): Request => ({ type: 'edit', at, remove: 0, insert })
const backwards = (word: string): Request[] => Array.from(word, (char) => typed(0, char)).toReversed()
const written = (value: string): Request => ({ type: 'write', key: 'x', value })

interface Example {
  source: string
  config: Partial<CrdtConfig>
  /** What n1 and n2 do without a connection, and what each shows after the merge. */
  requests: readonly (readonly Request[])[]
  result: readonly [string, string]
}

const SHIFT = [[typed(0, 'A')], [typed(2, 'D')]]
const POSITIONS = { ...DEFAULT_CONFIG.mistakes, sendPositions: true }

const EXAMPLES: readonly Example[] = [
  { source: NOTES, config: { text: 'BC', mistakes: POSITIONS }, requests: SHIFT, result: ['ABDC', 'ABCD'] },
  { source: NOTES, config: { text: 'BC' }, requests: SHIFT, result: ['ABCD', 'ABCD'] },
  {
    source: AUTOMERGE,
    config: { data: 'map' },
    requests: [[written('1')], [written('2')]],
    result: ['x = 2 / 1', 'x = 2 / 1'],
  },
  {
    source: AUTOMERGE,
    config: { text: 'Hello!' },
    requests: [[typed(5, ' Alice')], [typed(5, ' Charlie')]],
    result: ['Hello Charlie Alice!', 'Hello Charlie Alice!'],
  },
  {
    source: AUTOMERGE,
    config: { text: '' },
    requests: [backwards('abc'), backwards('xyz')],
    result: ['xaybzc', 'xaybzc'],
  },
]

const examples: FigureCheck = {
  id: 'examples',
  title: 'Known merges',
  setup: 'Two replicas edit without a connection, and then merge.',
  trials: { short: 2, long: 2 },
  prepare: () => (seed) =>
    EXAMPLES.map(({ config, requests, result }) => {
      const devices = new Devices(2, config, seed)
      for (const [i, id] of devices.ids.entries()) for (const request of requests[i] ?? []) devices.request(id, request)
      devices.mergeAll()
      return Number(devices.ids.every((id, i) => devices.value(id) === result[i]))
    }),
  unit: 'share',
  digits: 0,
  figures: EXAMPLES.map(({ source, result: [a, b] }) => ({
    title: a === b ? `Both show “${a}”` : `With positions, they show “${a}” and “${b}”`,
    source,
    published: 1,
  })),
}

const tombstones: FigureCheck = {
  id: 'tombstones',
  title: 'Deleting frees nothing',
  setup: 'Three replicas type 60 characters in all, delete at random in between, and merge.',
  trials: { short: 20, long: 500 },
  prepare: () => (seed) => {
    const random = new Random(stream(seed, 'tombstones'))
    const devices = new Devices(3, { text: '' }, seed)
    for (let insertions = 0; insertions < 60;) {
      const insert = random.chance(0.6) ? 'x' : ''
      insertions += insert.length
      devices.request(random.pick(devices.ids), { type: 'keystroke', percent: random.int(101), insert })
      if (random.chance(0.1)) devices.mergeAll()
    }
    devices.mergeAll()
    return [devices.saved('n1').chars.length]
  },
  source: 'Roh et al. 2011: one for each insertion',
  figures: [{ title: 'Stored characters', published: 60, unit: 'characters', digits: 0 }],
}

/** Published and measured merges: `npm run -s figures`. */
export const figureChecks: readonly FigureCheck[] = [examples, tombstones]
