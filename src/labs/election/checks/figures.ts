import { type FigureCheck, Random, stream } from '../../../kit/index.ts'
import { MOST_SERVERS } from '../protocol/config.ts'
import { serverOf } from '../protocol/ids.ts'
import { playRound, type Round, shuffledRing } from './rounds.ts'

const SIZES = Array.from({ length: MOST_SERVERS - 1 }, (_, i) => i + 2)
const all = (n: number) => Array.from({ length: n }, (_, i) => serverOf(i + 1))
const elections = ({ sent }: Round): number => sent.Election ?? 0

interface Count {
  title: string
  published(n: number): number
  measure(n: number, seed: number): number
}

/** One figure for each count and each size from 2 to 12. */
function figureCheck(
  head: Pick<FigureCheck, 'id' | 'title' | 'setup' | 'source' | 'unit'>,
  counts: readonly Count[],
  trials = { short: 2, long: 2 },
): FigureCheck {
  const cases = counts.flatMap((count) => SIZES.map((n) => ({ count, n })))
  return {
    ...head,
    trials,
    prepare: () => (seed) => cases.map(({ count, n }) => count.measure(n, seed)),
    digits: trials.long > 2 ? 3 : 0,
    figures: cases.map(({ count, n }) => ({ title: `${count.title}, n = ${n}`, published: count.published(n) })),
  }
}

const DERIVED = { source: 'derived from the rules in Coulouris and others, §15.3', unit: 'messages' }
const RINGS = { source: 'Chang and Roberts 1979', unit: 'messages' }
const LOCKS = 'Coulouris and others, §15.2'

const ring = (n: number, starters: readonly string[], ringOrder = 'ascending') =>
  playRound(n, { algorithm: 'ring', ringOrder }, starters)
const bully = (n: number, starter: number) => playRound(n, { algorithm: 'bully' }, [serverOf(starter)], [serverOf(n)])

export const figureChecks: readonly FigureCheck[] = [
  figureCheck({ ...DERIVED, id: 'ring', title: 'Ring election, one starter', setup: 'An ascending ring.' }, [
    { title: 'the highest starts: 2n', published: (n) => 2 * n, measure: (n) => ring(n, [serverOf(n)]).total },
    { title: 'its successor starts: 3n − 1', published: (n) => 3 * n - 1, measure: (n) => ring(n, ['n1']).total },
  ]),
  figureCheck({ ...RINGS, id: 'ring-all', title: 'Ring election, all start', setup: 'Only election messages count.' }, [
    { title: 'ascending: 2n − 1', published: (n) => 2 * n - 1, measure: (n) => elections(ring(n, all(n))) },
    {
      title: 'descending: n(n + 1)/2',
      published: (n) => (n * (n + 1)) / 2,
      measure: (n) => elections(ring(n, all(n), 'descending')),
    },
  ]),
  figureCheck(
    { ...RINGS, id: 'ring-mean', title: 'Ring election, random rings', setup: 'All start. Election messages count.' },
    [
      {
        title: 'n(1 + ½ + … + 1/n)',
        published: (n) => all(n).reduce((sum, _, i) => sum + n / (i + 1), 0),
        measure: (n, seed) => elections(ring(n, all(n), shuffledRing(new Random(stream(seed, `ring ${n}`)), n))),
      },
    ],
    { short: 300, long: 1000 },
  ),
  figureCheck({ ...DERIVED, id: 'bully', title: 'Bully election', setup: 'The highest is down. No heartbeats.' }, [
    {
      title: 'the lowest starts: n(n − 1)/2 election messages',
      published: (n) => (n * (n - 1)) / 2,
      measure: (n) => elections(bully(n, 1)),
    },
    {
      title: 'the second highest starts: n − 2 coordinator messages',
      published: (n) => n - 2,
      measure: (n) => bully(n, n - 1).sent.Coordinator ?? 0,
    },
  ]),
  figureCheck({ source: LOCKS, unit: 'messages', id: 'lock', title: 'One entry and exit', setup: 'Only n1 asks.' }, [
    { title: 'central: 3', published: () => 3, measure: (n) => playRound(n, { algorithm: 'central' }, ['n1']).total },
    {
      title: 'Ricart–Agrawala: 2(n − 1)',
      published: (n) => 2 * (n - 1),
      measure: (n) => playRound(n, { algorithm: 'ricartAgrawala' }, ['n1']).total,
    },
  ]),
  figureCheck(
    {
      source: LOCKS,
      unit: 'delays',
      id: 'handover',
      title: 'From one exit to the next entry',
      setup: 'Two servers ask.',
    },
    (
      [
        ['central: 2', 'central', () => 2, () => ['n1', 'n2']],
        ['Ricart–Agrawala: 1', 'ricartAgrawala', () => 1, () => ['n1', 'n2']],
        ['token, to the next server: 1', 'token', () => 1, () => ['n1', 'n2']],
        ['token, to the one before: n − 1', 'token', (n: number) => n - 1, (n: number) => ['n1', serverOf(n)]],
      ] as const
    ).map(([title, algorithm, published, askers]) => ({
      title,
      published,
      measure: (n) => playRound(n, { algorithm }, askers(n)).delays,
    })),
  ),
]
