import { assert, type Dice, type Difficulty, listOf, mark, plural, type Pose, upTo } from '../../../kit/index.ts'
import { brokenInvariants } from '../scripting/start/invariants.ts'
import { sharedLength, type Terms } from '../scripting/start/outlook.ts'
import { completed } from '../scripting/start/reigns.ts'
import {
  drawLogs,
  fits,
  givenLogs,
  hasLog,
  idsOf,
  lastTerm,
  type LedTerm,
  LEGEND,
  logsPanel,
  quietRun,
  type Server,
  STAGE,
} from './logs.ts'

const indexesOf = (log: Terms, isBad: (term: number, i: number) => boolean) =>
  log.flatMap((term, i) => (isBad(term, i) ? i + 1 : []))

/** The faults that can be planted, in the order in which the lab's checker names them. `at` finds them in the first log. */
const FAULTS: readonly { option: string; note: string; at(a: Terms, b: Terms): number[] }[] = [
  { option: 'No: a log has a hole', note: 'has a hole', at: (log) => indexesOf(log, (term) => term === 0) },
  {
    option: 'No: terms decrease along a log',
    note: 'the term falls',
    at: (log) => indexesOf(log, (term, i) => term < (log[i - 1] ?? 0)),
  },
  {
    option: 'No: two logs break Log Matching',
    note: 'same term, other past',
    at: (a, b) => indexesOf(a, (term, i) => i > sharedLength(a, b) && b[i] === term),
  },
  {
    option: 'No: one term had two leaders',
    note: 'the term begins',
    at: (a, b) => indexesOf(a, (term, i) => a.indexOf(term) === i && b.includes(term) && b.indexOf(term) !== i),
  },
]

const RULE =
  'A log has no holes, and its terms never fall. Two logs with the same term at one index are equal up to there. A term has one leader, so it begins at the same index in every log.'

/** Logs from a run. If a fault is wanted, one entry is changed. */
function draw(dice: Dice, difficulty: Difficulty, fault: (typeof FAULTS)[number] | undefined) {
  const { servers, past } = drawLogs(dice, difficulty === 'hard' ? 5 : 3, { easy: 3, medium: 4, hard: 5 }[difficulty])
  const forks = servers.some((a) =>
    servers.some((b) => sharedLength(a.log, b.log) < Math.min(a.log.length, b.log.length)),
  )
  if (!fits(servers) || !(forks || difficulty === 'easy')) return false
  if (fault !== undefined) {
    const one = dice.pick(servers)
    one.log = one.log.with(dice.int(one.log.length), fault === FAULTS[0] ? 0 : dice.pick(past).term)
    if (one.log.at(-1) === 0) return false
  }
  const found = FAULTS.find(({ at }) => servers.some((a) => servers.some((b) => at(a.log, b.log).length > 0)))
  return found === fault && { servers, past }
}

export const pose: Pose = (dice, difficulty) => {
  const fault = dice.chance(0.3) ? undefined : dice.pick(difficulty === 'easy' ? FAULTS.slice(0, 3) : FAULTS.slice(1))
  const { servers, past } = dice.until(() => draw(dice, difficulty, fault))
  assert(violationsIn(servers).length > 0 === (fault !== undefined), 'the checker finds a planted fault, and no other')
  // Another pair of logs may break a later rule of the list.
  const [culprits = []] = servers.flatMap((a) =>
    servers.flatMap((b) => (fault?.at(a.log, b.log).length ? [[a, b]] : [])),
  )
  return {
    text: `These are said to be the logs of a Raft cluster of ${servers.length} servers at one moment. ${LEGEND}`,
    assumptions:
      'Servers may crash, messages may be lost, and a term may pass without a leader. No disk loses data, and there are no snapshots. If several reasons hold, choose the first one listed.',
    figure: [logsPanel(servers)],
    parts: [
      {
        id: 'verdict',
        type: 'choice',
        label: 'Can Raft produce these logs?',
        options: ['Yes', ...FAULTS.map(({ option }) => option)],
        right: [fault?.option ?? 'Yes'],
        rule: RULE,
        why: fault
          ? `Here ${violationsIn([...new Set(culprits)])[0]?.text}.`
          : ['Logs may skip terms and differ at their ends. This run produces them.', ...past.map(termText)],
      },
    ],
    typed: { logs: givenLogs(servers), anyway: true },
    reasons: () => ({ marks: fault ? faultMarks(fault, culprits) : servers.flatMap((one) => reignMarks(one, past)) }),
    ...(fault === undefined && { story: () => storyOf(servers, past) }),
  }
}

function faultMarks(fault: (typeof FAULTS)[number], [a, b]: readonly Server[]) {
  if (a === undefined || b === undefined) return []
  const [index = 0] = fault.at(a.log, b.log)
  const other = fault === FAULTS[3] ? b.log.indexOf(a.log[index - 1] ?? 0) + 1 : index
  const marksOn = ({ id }: Server, at: number) => [
    mark.frame('bad', `${id} ${at}`),
    mark.note('bad', id, fault.note, `at index ${at}`),
  ]
  return FAULTS.indexOf(fault) < 2 ? marksOn(a, index) : [...marksOn(a, index), ...marksOn(b, other)]
}

function reignMarks({ id }: Server, past: readonly LedTerm[]) {
  const terms = past.flatMap(({ term, leader }) => (leader === id ? `${term}` : []))
  return terms.length > 0 ? mark.note('ok', id, `led term${terms.length > 1 ? 's' : ''} ${listOf(terms)}`) : []
}

function violationsIn(servers: readonly Server[]) {
  const ids = idsOf(servers)
  const logs = Object.fromEntries(servers.map(({ id, log }) => [id, log]))
  const terms = Object.fromEntries(ids.map((id) => [id, lastTerm(servers)]))
  return brokenInvariants(completed({ logs, terms, votes: {}, leader: null, commit: 0 }, ids), ids)
}

function termText({ term, leader, voters, reached }: LedTerm): string {
  const copies =
    reached[0]?.slice(1).map((id) => `${id} gets ${reached.filter((ids) => ids.includes(id)).length}`) ?? []
  return `${leader} wins term ${term} with ${listOf(voters.filter((id) => id !== leader))}, and logs ${plural(reached.length, 'entry', 'entries')}. ${copies.length > 0 ? `Of these, ${listOf(copies)}` : 'No other server gets any'}.`
}

/** From empty logs. A leader's first entry is its no-op, and clients write the others. */
function storyOf(servers: readonly Server[], past: readonly LedTerm[]) {
  const reach = (ids: readonly string[], earlier: readonly unknown[] = servers) =>
    ids.length < earlier.length ? [{ cut: `${ids.join(' ')} | others` }] : []
  const depose = ({ leader, reached }: LedTerm) => [
    { crash: leader },
    { restart: leader },
    ...(reached.at(-1)?.length === servers.length ? [] : [{ heal: 'all' }]),
  ]
  const scriptOf = ({ term, leader, reached }: LedTerm, before: LedTerm | undefined) => [
    ...(before ? [{ delay: '1ms', do: depose(before) }] : []),
    { delay: '1ms', do: upTo(term - (before?.term ?? 0)).map(() => ({ timeout: leader })) },
    ...reached.map((ids, i) =>
      i === 0
        ? { when: `${leader} is leader`, do: reach(ids) }
        : { delay: '220ms', do: [...reach(ids, reached[i - 1]), { write: `x = ${i}`, via: leader }] },
    ),
  ]
  const beats = [undefined, ...past].map((done, i) => {
    const next = past[i]
    return {
      ...(done
        ? { delay: '220ms', tell: termText(done) }
        : { tell: 'All logs start empty.', stage: STAGE, speed: 0.2 }),
      ...(next
        ? { next: `Play term ${next.term}`, then: scriptOf(next, done) }
        : { say: 'These are the logs of the question.', check: servers.map(hasLog) }),
    }
  })
  return { ...quietRun(servers, {}, { clientRetry: '200ms', clientTimeout: '200ms' }), beats }
}
