import { type Dice, type Difficulty, listOf, mark, plural, type Pose, type Sketch, upTo } from '../../../kit/index.ts'
import { planAppend } from '../protocol/log/log-matching.ts'
import { isMajority } from '../protocol/quorum.ts'
import { drawLogs, fits, givenLogs, hasLog, lastTerm, LEGEND, logsPanel, quietRun, STAGE, votersFor } from './logs.ts'

/** On hard, the follower's log is longer than the leader's, or ends in a later term. */
function draw(dice: Dice, difficulty: Difficulty) {
  const { servers } = drawLogs(dice, 5, { easy: 3, medium: 4, hard: 6 }[difficulty])
  const winner = dice.pick(servers.filter((one) => isMajority(votersFor(one, servers).length, 5)))
  const follower = dice.pick(servers.filter((one) => one !== winner))
  const term = lastTerm(servers) + 1
  const leader = { id: winner.id, log: [...winner.log, term] }
  const own = { length: follower.log.length, termOf: (index: number) => follower.log[index - 1] ?? null }
  const refused = upTo(winner.log.length)
    .filter(
      (prevIndex) =>
        planAppend(own, 0, { prevIndex, prevTerm: leader.log[prevIndex - 1] ?? 0, commit: 0, entries: [] }) === null,
    )
    .toReversed()
  const match = winner.log.length - refused.length
  const deleted = follower.log.length - match
  const looksBetter = follower.log.length > leader.log.length || lastTerm([follower]) > lastTerm([winner])
  const isWanted = {
    easy: refused.length > 0 && refused.length < 4 && (deleted > 0 || dice.chance(0.15)),
    medium: deleted > 0 && refused.length > 1,
    hard: looksBetter && (refused.length > 0 || dice.chance(0.2)),
  }[difficulty]
  return isWanted && fits([leader, follower]) && { servers, leader, follower, term, refused, match, deleted }
}

type Drawn = Exclude<ReturnType<typeof draw>, false>

export const pose: Pose = (dice, difficulty) => {
  const drawn = dice.until(() => draw(dice, difficulty))
  const { leader, follower, term, refused, match, deleted } = drawn
  const { id } = follower
  const next = leader.log.length
  const found = deleted > 0 ? `term ${follower.log[match]}` : 'no entry'
  return {
    text: `${leader.id} has just won term ${term} in a Raft cluster of five, and has logged an entry at index ${next}. Its nextIndex for the follower ${id} is ${next}. ${LEGEND}`,
    assumptions:
      'After each refusal, the leader lowers nextIndex by one and tries again. Each AppendEntries carries all entries from nextIndex on. No message is lost or repeated.',
    figure: [logsPanel([leader, follower], { [leader.id]: 'leader' }, [...drawn.servers, leader])],
    parts: [
      {
        id: 'prevLogIndex',
        type: 'number',
        picks: 'index',
        label: `What is the prevLogIndex of the first AppendEntries that ${id} accepts?`,
        right: [match],
        rule: 'A follower accepts only if its entry at prevLogIndex has the term prevLogTerm.',
        why: `Both logs have term ${leader.log[match - 1]} at index ${match}. At index ${match + 1}, ${leader.id} has term ${leader.log[match]} and ${id} has ${found}.`,
      },
      {
        id: 'refusals',
        type: 'number',
        label: 'How many does it refuse before that?',
        right: [refused.length],
        rule: 'prevLogIndex is the index just before nextIndex.',
        why: `The first prevLogIndex is ${next - 1}. ${id} refuses ${listOf(refused.map(String), { empty: 'nothing' })}, and accepts ${match}.`,
      },
      {
        id: 'deleted',
        type: 'number',
        label: `How many of its entries does ${id} delete or overwrite?`,
        right: [deleted],
        rule: 'A follower deletes the first entry that conflicts with the leader’s, and all after it, whatever their terms.',
        why: `${id} has ${plural(follower.log.length, 'entry', 'entries')}, and keeps those up to index ${match}.`,
      },
    ],
    typed: { ...startOf(drawn), nextIndex: { [id]: next } },
    reasons: () => reasonsOf(drawn),
    story: () => storyOf(drawn),
  }
}

function reasonsOf({ leader, follower: { id }, refused, match, deleted }: Drawn): Sketch {
  const marks = [
    mark.note('accent', leader.id, `refused: ${refused.join(' ') || 'none'}`, `accepted: ${match}`),
    ...refused.map((index) => mark.arrow('bad', `${leader.id} ${index}`, `${leader.id} ${index - 1}`)),
    mark.frame('ok', `${leader.id} ${match}`, `${id} ${match}`),
    mark.note(deleted > 0 ? 'bad' : 'ok', id, `deletes ${plural(deleted, 'entry', 'entries')}`),
    ...(deleted > 0 ? [mark.frame('bad', `${id} ${match + 1}`, `${id} ${match + deleted}`)] : []),
  ]
  return { marks }
}

const startOf = ({ servers, leader: { id }, term }: Drawn) => ({
  logs: givenLogs(servers),
  terms: { [id]: term },
  leader: id,
})

function storyOf(drawn: Drawn) {
  const { servers, leader, follower, refused, match, deleted } = drawn
  const { id } = follower
  const open = { server: id, rule: 'append.prevLog' }
  const beats = [
    { tell: `This is the whole cluster. Watch the row of ${id}.`, stage: STAGE, next: 'Send AppendEntries' },
    ...refused.map((index) => ({
      when: `${id} refuses prevLogIndex ${index}`,
      tell: `${id} has no entry ${index} of term ${leader.log[index - 1]}, and refuses.`,
      open,
    })),
    {
      when: hasLog({ id, log: leader.log }),
      tell: `${id} accepts prevLogIndex ${match}, deletes ${plural(deleted, 'entry', 'entries')}, and stores the leader’s.`,
      open,
    },
  ]
  return { ...quietRun(servers, startOf(drawn), { backtracking: 'decrement', heartbeatInterval: '1s' }), beats }
}
