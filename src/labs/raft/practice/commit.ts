import { type Dice, type Difficulty, listOf, mark, type Pose, type Sketch, upTo } from '../../../kit/index.ts'
import { quorumCommitted } from '../protocol/quorum.ts'
import { sharedLength } from '../scripting/start/outlook.ts'
import { fits, givenLogs, hasLog, idsOf, LEGEND, logsPanel, quietRun, STAGE } from './logs.ts'

/** The leader has inherited entries. A rival led the term before, and holds other entries, as in Figure 8. */
function draw(dice: Dice, difficulty: Difficulty, isOld: boolean) {
  const ids = upTo(dice.pick({ easy: [3, 5], medium: [5], hard: [6, 7] }[difficulty])).map((i) => `n${i}`)
  const [leader = '', ...rivals] = dice.some(
    ids,
    { easy: 1, medium: dice.between(1, 2), hard: dice.between(2, 3) }[difficulty],
  )
  const entries = (term: number, least: number, most: number) => upTo(dice.between(least, most)).map(() => term)
  const base = entries(1, 1, 4)
  const old = dice.between(1, 3)
  const term = old + dice.between(2, 3)
  const log = [...base, ...(difficulty === 'easy' ? [] : entries(old, 1, 3)), ...entries(term, 1, 5)]
  const servers = ids.map((id) => {
    const own =
      id === leader
        ? log
        : rivals.includes(id)
          ? [...base, ...entries(term - 1, 1, 5)]
          : log.slice(0, dice.between(base.length, log.length))
    return { id, log: own, match: sharedLength(own, log) }
  })
  const stored = quorumCommitted(ids, null, new Map(servers.map(({ id, match }) => [id, match])))
  const isWanted = fits(servers) && stored > base.length && (log[stored - 1] !== term) === isOld
  return isWanted && { servers, leader, log, term, stored, before: base.length, after: isOld ? base.length : stored }
}

type Drawn = Exclude<ReturnType<typeof draw>, false>

export const pose: Pose = (dice, difficulty) => {
  const isOld = difficulty !== 'easy' && dice.chance(0.5)
  const drawn = dice.until(() => draw(dice, difficulty, isOld))
  const { servers, leader, log, term, stored, before, after } = drawn
  const holders = (index: number) => {
    const ids = idsOf(servers.filter(({ match }) => match >= index))
    return `${listOf(ids)} (${ids.length} of ${servers.length})`
  }
  const majority = {
    id: 'majority',
    type: 'number',
    picks: 'index',
    word: 'majority',
    label: `What is the highest index whose entry in ${leader}’s log is on a majority?`,
    right: [stored],
    rule: 'A majority is more than half of all servers, and the leader counts. A copy must have the same index and term.',
    why: `Entry ${stored} is on ${holders(stored)}.${stored < log.length ? ` Entry ${stored + 1} is only on ${holders(stored + 1)}.` : ''}`,
  } as const
  const commit = {
    id: 'commitIndex',
    type: 'number',
    picks: 'index',
    word: 'commit',
    weight: 2,
    label: `What is ${leader}’s commitIndex now?`,
    right: [after],
    rule: 'A leader commits an entry of its own term once a majority holds it, and with it all earlier entries. Copies of an older entry alone commit nothing.',
    why: `A majority holds the log up to entry ${stored}, which is of term ${log[stored - 1]}. ${leader} leads term ${term}, so its commitIndex ${isOld ? 'stays' : 'becomes'} ${after}.`,
  } as const
  return {
    text: `${leader} leads term ${term} of a Raft cluster. Its commitIndex was ${before} when it won. ${LEGEND}`,
    assumptions: `${leader} knows which of its entries each follower holds, and follows the commit rule of the Raft paper’s Figure 2. Nothing more is replicated.`,
    figure: [logsPanel(servers, { [leader]: 'leader' })],
    parts: difficulty === 'easy' ? [{ ...commit, why: majority.why }] : [majority, commit],
    typed: { logs: givenLogs(servers), terms: { [leader]: term }, leader, commit: before },
    reasons: () => reasonsOf(drawn),
    story: () => storyOf(drawn, commit.why),
  }
}

function reasonsOf({ servers, leader, log, term, stored, after }: Drawn): Sketch {
  const tone = after === stored ? 'ok' : 'bad'
  const noteOn = ({ id, match }: Drawn['servers'][number]) =>
    id === leader
      ? mark.note(tone, id, `leads term ${term}`, `entry ${stored} is of term ${log[stored - 1]}`)
      : mark.note('accent', id, `matches up to ${match}`)
  const copies = servers.filter(({ match }) => match >= stored).map(({ id }) => mark.frame('accent', `${id} ${stored}`))
  return { marks: [...servers.map(noteOn), ...copies] }
}

/** A given leader knows nothing of its followers, so the run starts one entry earlier, and lets each one answer. */
function storyOf({ servers, leader, log, before, after }: Drawn, why: string) {
  const late = servers.filter(({ id, match }) => id !== leader && match > before)
  const logs = givenLogs(
    servers.map((one) => (late.includes(one) ? { ...one, log: log.slice(0, one.match - 1) } : one)),
  )
  const beats = [
    {
      before: { isolate: leader },
      tell: `This is a moment before the question. ${leader} will bring one more entry to ${listOf(idsOf(late))}, one link at a time.`,
      stage: STAGE,
      speed: 0.1,
      next: 'Replicate',
      then: late.flatMap(({ id, match }) => [
        { delay: '1ms', do: { heal: `${leader} | ${id}` } },
        { when: `the matchIndex of ${id} is ${match}`, do: { cut: `${leader} | ${id}` } },
      ]),
    },
    {
      delay: '1ms',
      tell: why,
      open: { server: leader, rule: 'commit.ownTerm' },
      check: [...servers.map(hasLog), `entry ${after} is committed`, `not entry ${after + 1} is committed`],
    },
  ]
  return { ...quietRun(servers, { logs, leader, commit: before }, { maxEntriesPerMessage: 1, maxInFlight: 1 }), beats }
}
