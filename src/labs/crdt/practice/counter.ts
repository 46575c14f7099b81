import { castName, type Dice, type Difficulty, listOf, mark, must, type Pose, upTo } from '../../../kit/index.ts'
import { DEFAULT_CONFIG } from '../protocol/config.ts'
import { count, countOf, mergeTotals, type Totals } from '../protocol/counter.ts'

const IDS = ['n1', 'n2', 'n3']
const STEPS = { easy: 7, medium: 10, hard: 16 }

const entriesOf = (vector: Totals['added']): number[] => IDS.map((id) => vector[id] ?? 0)
const valueOf = (totals: Totals): number => countOf(totals, { tickets: 0 })
/** These two read only the mistakes of the settings, which are off. */
const counted = (totals: Totals, id: string, by: number) => count(totals, id, by, DEFAULT_CONFIG)
const merged = (a: Totals, b: Totals) => mergeTotals(a, b, DEFAULT_CONFIG)

/** Replicas count and merge for a while. Neither the sum nor the higher of two values gives their merge. */
function draw(dice: Dice, difficulty: Difficulty) {
  const replicas = IDS.map((id): { id: string; totals: Totals } => ({ id, totals: { added: {}, subtracted: {} } }))
  const commands: object[] = []
  for (const _ of upTo(STEPS[difficulty])) {
    const one = dice.pick(replicas)
    const sender = dice.chance(0.5) ? dice.pick(replicas) : one
    const by = difficulty !== 'easy' && dice.chance(0.4) ? -dice.between(1, 3) : dice.between(1, 4)
    one.totals = counted(merged(one.totals, sender.totals), one.id, by)
    if (sender !== one) commands.push({ synchronise: one.id, via: sender.id })
    commands.push({ count: by, via: one.id })
  }
  const pair = dice.some(replicas, 2)
  const first = pair.map(({ totals }) => totals).reduce(merged)
  const all = replicas.map(({ totals }) => totals).reduce(merged)
  const [a = 0, b = 0] = pair.map(({ totals }) => valueOf(totals))
  if ([a, b, a + b, valueOf(all)].includes(valueOf(first))) return false
  return { replicas, commands, to: must(pair[0], 'a receiver').id, from: must(pair[1], 'a sender').id, first, all }
}

export const pose: Pose = (dice, difficulty, version) => {
  const drawn = dice.until(() => draw(dice, difficulty))
  const { replicas, to, from, first, all } = drawn
  const fields = difficulty === 'easy' ? (['added'] as const) : (['added', 'subtracted'] as const)
  const textOf = (vector: Totals['added']) => `[${entriesOf(vector).join(', ')}]`
  const part = (id: string, label: string, totals: Totals) =>
    ({
      id,
      type: 'number',
      label,
      right: [valueOf(totals)],
      rule: 'A merge keeps the higher of each entry, so merging twice changes nothing. The value is all that was added, less all that was subtracted.',
      why: `The merge has ${listOf(fields.map((field) => `${textOf(totals[field])} ${field}`))}, which makes ${valueOf(totals)}.`,
    }) as const
  const cellsOf = (totals: Totals) => fields.map((field, i) => ({ text: textOf(totals[field]), hue: 3 + i }))
  const rows = replicas.map(({ id, totals }) => ({ name: id, cells: cellsOf(totals) }))
  const laptops = { type: 'table', hasServers: true, look: 'laptops', columns: ['Replica', ...fields], rows } as const
  const merges = Object.entries({ [`${to}, ${from}`]: first, all }).map(([name, totals]) => ({
    name,
    totals,
    cells: cellsOf(totals),
  }))
  const sumOf = (totals: Totals) => fields.map((field) => entriesOf(totals[field]).reduce((a, b) => a + b)).join(' − ')
  const resultOf = (totals: Totals) => `${fields.length > 1 ? `${sumOf(totals)} =` : 'sum'} ${valueOf(totals)}`
  return {
    text: `Three replicas keep a state-based ${difficulty === 'easy' ? 'G' : 'PN'}-counter. Each vector has the totals of n1, n2 and n3, as far as that replica knows them.`,
    assumptions: `The counter started at 0, and ${version > 1 ? 'there are no more updates' : 'nobody counts any more'}. A replica merges each state that it receives.`,
    figure: [laptops],
    parts: [
      part(
        'merged',
        `${to} receives the state of ${from}${difficulty === 'hard' ? ' twice' : ''}. Which value does ${to} show then?`,
        first,
      ),
      part('final', 'Which value do all show when they have converged?', all),
    ],
    reasons: () => ({
      figure: [laptops, { type: 'table', hasServers: false, columns: ['Merge of', ...fields], rows: merges }],
      marks: merges.map(({ name, totals }) => mark.note('ok', name, 'highest of each entry', resultOf(totals))),
    }),
    story: () => storyOf(drawn, difficulty === 'hard'),
  }
}

/** The replicas first repeat the updates and merges that led to the question. */
function storyOf(
  { replicas, commands, to, from, first, all }: Exclude<ReturnType<typeof draw>, false>,
  isTwice: boolean,
) {
  const send = { synchronise: to, via: from }
  const merge = { delay: '200ms', check: [`${to} shows ${valueOf(first)}`] }
  const merges = [
    `${to} (${castName(to)}) keeps the higher of each total, and shows ${valueOf(first)}.`,
    ...(isTwice ? ['The same state has arrived again. No total is higher, so nothing changes.'] : []),
  ]
  const exchange = IDS.flatMap((via) => IDS.filter((id) => id !== via).map((id) => ({ synchronise: id, via })))
  const beats = [
    {
      run: { script: commands.map((command) => ({ delay: '200ms', do: command })) },
      delay: '200ms',
      tell: `n1, n2 and n3 are the laptops of ${listOf(IDS.map(castName))}. Next, ${to} receives the state of ${from}.`,
      stage: { picture: 'counter' },
      check: replicas.map(({ id, totals }) => `${id} shows ${valueOf(totals)}`),
      after: send,
    },
    ...merges.map((tell, i) => ({ ...merge, tell, after: i + 1 < merges.length ? send : exchange })),
    {
      delay: '200ms',
      tell: `All have exchanged their states. Each has the highest of every total, and shows ${valueOf(all)}.`,
      check: IDS.map((id) => `${id} shows ${valueOf(all)}`),
    },
  ]
  const setup = { config: { data: 'counter', syncEvery: '60s' }, network: { latency: '150ms' } }
  return { servers: 3, speed: 0.15, until: '10s', setup, beats }
}
