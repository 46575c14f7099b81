import { type Dice, type Difficulty, listOf, mark, type Pose, type Sketch, upTo } from '../../../kit/index.ts'
import { quorumCommitted } from '../protocol/quorum.ts'
import { givenLogs, hasLog, logsPanel, quietRun, STAGE } from './logs.ts'

/** The two lists give different indexes. Above easy, a majority of all servers gives a wrong one. */
function draw(dice: Dice, difficulty: Difficulty) {
  const ids = upTo({ easy: 5, medium: 6, hard: 7 }[difficulty]).map((i) => `n${i}`)
  const old = ids.slice(0, difficulty === 'easy' ? 3 : dice.between(3, 5))
  const leaving = dice.some(old.slice(1), dice.between(0, 2))
  const next = ids.filter((id) => !leaving.includes(id) && (id !== 'n1' || difficulty !== 'hard'))
  const servers = ids.map((id) => ({ id, log: upTo(id === 'n1' ? 9 : dice.between(2, 9)).map(() => 1) }))
  const match = Object.fromEntries(servers.map(({ id, log }) => [id, log.length]))
  const [inOld = 0, inNext = 0, inAll] = [old, next, ids].map((list) => quorumCommitted(list, null, match))
  const commit = quorumCommitted(next, old, match)
  return (
    inOld !== inNext && (difficulty === 'easy' || inAll !== commit) && { servers, old, next, inOld, inNext, commit }
  )
}

type Drawn = Exclude<ReturnType<typeof draw>, false>

/** From version 2, the old list decides half of the questions. */
export const pose: Pose = (dice, difficulty, version) => {
  const oldDecides = version > 1 ? dice.chance(0.5) : null
  const drawn = dice.until(() => {
    const one = draw(dice, difficulty)
    return one && oldDecides !== one.inNext < one.inOld && one
  })
  const { servers, old, next, inOld, inNext, commit } = drawn
  const panel = logsPanel(servers, { n1: 'leader' })
  const rows = panel.rows.map((row) => ({
    ...row,
    tag: old.includes(row.name) ? (next.includes(row.name) ? 'both' : 'old') : 'new',
  }))
  const why = `A majority of the old list holds entry ${inOld}, and a majority of the new list holds entry ${inNext}. The lower one counts: ${commit}.`
  return {
    text: `By joint consensus, a Raft cluster changes from the old list ${old.join(', ')} to the new list ${next.join(', ')}. Entry 2 is the joint configuration.`,
    assumptions:
      'n1 leads term 1, and all entries are of that term. The entries after 2 are writes, so the joint configuration still applies. n1 knows what each server holds.',
    figure: [{ ...panel, rows }],
    parts: [
      {
        id: 'new',
        type: 'number',
        picks: 'index',
        word: 'new list',
        label: 'What is the highest index on a majority of the new list?',
        right: [inNext],
        rule: 'A majority is more than half of a list. The leader counts only in a list that it belongs to.',
        why: `The logs of the new list end at ${listOf(servers.flatMap(({ id, log }) => (next.includes(id) ? `${log.length}` : [])))}. More than half of them reach ${inNext}.`,
      },
      {
        id: 'commit',
        type: 'number',
        picks: 'index',
        word: 'commit',
        weight: 2,
        label: 'What is n1’s commitIndex?',
        right: [commit],
        rule: 'In a joint configuration, an entry needs a majority of the old list and a majority of the new list.',
        why,
      },
    ],
    typed: { logs: servers.map(({ log }) => log.length).join(' '), old: old.join(' '), new: next.join(' ') },
    reasons: () => reasonsOf(drawn),
    story: () => storyOf(drawn, why),
  }
}

function reasonsOf({ servers, old, next, inOld, inNext }: Drawn): Sketch {
  const lists = [
    { name: 'old', ids: old, index: inOld },
    { name: 'new', ids: next, index: inNext },
  ]
  const marks = servers.flatMap(({ id, log }) => {
    const own = lists.filter(({ ids, index }) => ids.includes(id) && log.length >= index)
    const lines = own.map(({ name, index }) => `${name} majority for ${index}`)
    return [...own.map(({ index }) => mark.frame('accent', `${id} ${index}`)), mark.note('accent', id, ...lines)]
  })
  return { marks }
}

/** Each follower is cut off when it has its entries. */
function storyOf({ servers, old, next, commit }: Drawn, why: string) {
  const joining = next.filter((id) => !old.includes(id))
  const leaving = old.filter((id) => !next.includes(id))
  const change = [...joining.map((id) => `+${id}`), ...leaving.map((id) => `-${id}`)].join(' ')
  const founders = old.map((id) => ({ id, log: [1] }))
  const beats = [
    {
      run: { script: [{ at: '100ms', do: [...joining.map((join) => ({ join })), { enterJoint: change }] }] },
      at: '500ms',
      tell: 'All servers have entry 2, the joint configuration. Next come seven writes, and the links to n1 fail one by one.',
      stage: STAGE,
      speed: 0.15,
      then: upTo(7).map((i) => ({
        delay: '100ms',
        do: [
          ...servers.flatMap(({ id, log }) => (log.length === i + 1 ? { hold: `n1 > ${id}` } : [])),
          { write: `x = ${i}`, via: 'n1' },
        ],
      })),
    },
    {
      delay: '100ms',
      tell: why,
      check: [...servers.map(hasLog), `entry ${commit} is committed`, `not entry ${commit + 1} is committed`],
    },
  ]
  const config = { catchUpFirst: false, clientRetry: '95ms', clientTimeout: '95ms' }
  return { ...quietRun(founders, { logs: givenLogs(founders), leader: 'n1', commit: 1 }, config), beats }
}
