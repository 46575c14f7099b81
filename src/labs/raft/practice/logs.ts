import { type Dice, type LogsPanel, must, upTo } from '../../../kit/index.ts'
import { isMajority } from '../protocol/quorum.ts'
import { mayVote, type Terms } from '../scripting/start/outlook.ts'
import { distinctHues } from '../view-model/term-hue.ts'

export interface Server {
  id: string
  log: Terms
}

/** A term with a leader. `reached` has, for each entry that it logged, the servers that got it. */
export interface LedTerm {
  term: number
  leader: string
  voters: string[]
  reached: string[][]
}

export const idsOf = (servers: readonly Server[]): string[] => servers.map(({ id }) => id)
export const votersFor = ({ log }: Server, among: readonly Server[]): Server[] =>
  among.filter((one) => mayVote(one.log, log))
export const lastTerm = (servers: readonly Server[]): number => Math.max(...servers.flatMap(({ log }) => log))

/** Logs that Raft can produce, with the terms that produce them. Each leader loses followers as it goes. */
export function drawLogs(dice: Dice, count: number, leaders: number): { servers: Server[]; past: LedTerm[] } {
  const servers = upTo(count).map((i): Server => ({ id: `n${i}`, log: [] }))
  let term = 0
  const past = upTo(leaders).map((turn) => {
    term += dice.pick([1, 1, 2])
    const leader = dice.pick(servers.filter((one) => isMajority(votersFor(one, servers).length, count)))
    const voters = idsOf(votersFor(leader, servers))
    let followers = servers.filter((one) => one !== leader && (turn === 1 || dice.chance(0.35)))
    const reached = upTo(dice.between(1, 3)).map(() => {
      const holders = [leader, ...followers]
      const log = [...leader.log, term]
      for (const holder of holders) holder.log = log
      followers = followers.filter(() => dice.chance(0.65))
      return idsOf(holders)
    })
    return { term, leader: leader.id, voters, reached }
  })
  return { servers, past }
}

/** A phone has room for this many. */
export const fits = (servers: readonly Server[]): boolean => servers.every(({ log }) => log.length <= 9)

const HUES = [1, 3, 7, 5, 4, 2, 6, 0]

/** Term 0 stands for an empty slot. `cluster` has the logs of the run. */
export function logsPanel(
  servers: readonly Server[],
  states: Record<string, 'leader' | 'down'> = {},
  cluster = servers,
): LogsPanel {
  const hueOf = distinctHues(
    cluster.flatMap(({ log }) => log.filter(Boolean)),
    [],
  )
  const terms = upTo(lastTerm(servers)).filter((term) => servers.some(({ log }) => log.includes(term)))
  return {
    type: 'logs',
    rows: servers.map(({ id, log }) => ({
      name: id,
      terms: log.map((term) => term || null),
      ...(states[id] && { state: states[id] }),
    })),
    hues: Object.fromEntries(terms.map((term, i) => [term, must(HUES[i], 'a colour for each term')])),
    look: Object.fromEntries(terms.map((term) => [term, hueOf(term)])),
  }
}

export const LEGEND = 'Each box is a log entry, and shows its term.'
export const STAGE = { picture: 'rows' }

export const givenLogs = (servers: readonly Server[]) =>
  Object.fromEntries(servers.map(({ id, log }) => [id, log.map((term) => term || '_').join(' ')]))
export const hasLog = ({ id, log }: Server): string => `${id} has the log "${log.join(' ')}"`

/** A run in which nobody campaigns unless the script says so. */
export const quietRun = ({ length: servers }: readonly Server[], start: object, config: object = {}) => ({
  servers,
  speed: 0.05,
  until: '6s',
  setup: {
    config: { electionTimeoutMin: '8s', electionTimeoutMax: '16s', ...config },
    network: { latency: '20ms' },
    disk: { sync: '2ms' },
    start,
  },
})
