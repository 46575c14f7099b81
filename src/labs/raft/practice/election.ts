import { type Dice, type Difficulty, listOf, mark, must, plural, type Pose } from '../../../kit/index.ts'
import { isMajority, majorityOf } from '../protocol/quorum.ts'
import {
  drawLogs,
  fits,
  givenLogs,
  idsOf,
  lastTerm,
  LEGEND,
  logsPanel,
  quietRun,
  type Server,
  STAGE,
  votersFor,
} from './logs.ts'

const SIZES = { easy: [5, 2], medium: [5, 4], hard: [7, 5] } as const

/** Beyond easy, a loser's log is longer than a winner's. On hard, a crashed server still counts towards the size, and the last terms alone do not decide. */
function draw(dice: Dice, difficulty: Difficulty) {
  const [count, leaders] = SIZES[difficulty]
  const { servers } = drawLogs(dice, count, leaders)
  const down = dice.some(servers, difficulty === 'hard' ? dice.between(1, 2) : 0)
  const running = servers.filter((one) => !down.includes(one))
  const winners = running.filter((one) => isMajority(votersFor(one, running).length, count))
  const isByTerm = running.every((one) => winners.includes(one) === (one.log.at(-1) === lastTerm(running)))
  if (isByTerm && (difficulty === 'hard' || dice.chance(0.5))) return false
  const traps = running.filter(
    (one) =>
      !winners.includes(one) && (difficulty === 'easy' || winners.some(({ log }) => log.length < one.log.length)),
  )
  return fits(servers) && traps.length > 0 && { servers, down: idsOf(down).toSorted(), running, winners, traps }
}

function votesOf(one: Server, running: readonly Server[], wins: boolean) {
  const voters = idsOf(votersFor(one, running))
  const tone = wins ? 'ok' : 'bad'
  return [
    mark.frame('accent', `${one.id} ${one.log.length}`),
    mark.note(tone, one.id, `${wins ? 'wins' : 'loses'} with ${plural(voters.length, 'vote')}`, voters.join(' ')),
  ]
}

export const pose: Pose = (dice, difficulty) => {
  const { servers, down, running, winners, traps } = dice.until(() => draw(dice, difficulty))
  const why = (one: Server) => {
    const voters = idsOf(votersFor(one, running))
    return `${one.id} ends with term ${one.log.at(-1)} at index ${one.log.length}, so ${listOf(voters)} can vote for it. That is ${voters.length} of ${servers.length}, and it needs ${majorityOf(servers.length)}.`
  }
  const crashed = down.length === 0 ? '' : ` ${listOf(down)} ${down.length === 1 ? 'has' : 'have'} crashed for good.`
  return {
    text: `A Raft cluster of ${servers.length} servers has no leader.${crashed} ${LEGEND}`,
    assumptions:
      'Any running server may time out first, and campaign in a term in which nobody has voted. No log changes before the election.',
    figure: [logsPanel(servers, Object.fromEntries(down.map((id) => [id, 'down'])))],
    parts: [
      {
        id: 'winners',
        type: 'set',
        label: 'Which servers can win the next election?',
        options: idsOf(running),
        picks: 'name',
        right: idsOf(winners),
        rule: 'A voter refuses a log that ends in an older term than its own, or in the same term at a lower index. A winner needs a majority of all servers.',
        why: running.map(why),
      },
    ],
    ...(down.length > 0 && { asked: { down: down.join(' ') } }),
    reasons: () => ({ marks: running.flatMap((one) => votesOf(one, running, winners.includes(one))) }),
    story(missed) {
      const candidate = must(running.find(({ id }) => id === missed) ?? traps[0], 'a candidate')
      const { id } = candidate
      const voters = votersFor(candidate, running)
      const wins = winners.includes(candidate)
      const witness = running.find((one) => one !== candidate && voters.includes(one) === wins)
      const beats = [
        {
          before: down.map((crash) => ({ crash })),
          tell: 'These are the logs of the question.',
          stage: { ...STAGE, hide: ['messages', 'checks', 'next-index', 'match-index'] },
          next: `Let ${id} campaign`,
          after: { timeout: id },
        },
        {
          delay: '50ms',
          tell: `${id} ${wins ? 'wins' : 'cannot win'}.`,
          say: why(candidate),
          open: { server: witness?.id, rule: 'vote.log' },
          check: [`${id} is ${wins ? 'leader' : 'candidate'}`, ...voters.map((one) => `${one.id} has voted for ${id}`)],
        },
      ]
      return { ...quietRun(servers, { logs: givenLogs(servers) }), beats }
    },
  }
}
