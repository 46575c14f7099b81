import type { World } from '../../../../kit/index.ts'
import { isBroken } from '../findings.testing.ts'
import type { Player, Screen } from '../player.testing.ts'
import { newestCluster } from '../../../../labs/raft/checks/monitors/memory.ts'
import { check } from '../../../../labs/raft/checks/situation.testing.ts'
import { entryText } from '../../../../labs/raft/narration/labels.ts'
import type { Entry } from '../../../../labs/raft/protocol/log/entry.ts'
import type { ServerState } from '../../../../labs/raft/protocol/state.ts'
import { commandText } from '../../../../labs/raft/protocol/store.ts'
import type { Raft } from '../../../../labs/raft/types.ts'
import { votersOf } from '../../../../labs/raft/view-model/ballots.ts'
import { currentLeader, serverState } from '../../../../labs/raft/view-model/observe.ts'
import type { RaftView, ServerView } from '../../../../labs/raft/view-model/view-types.ts'
import { sideWords } from '../../../../labs/raft/view/sandbox/banner-words.ts'
import { dataWords } from '../../../../labs/raft/view/sandbox/rows.ts'
import { lagOf, shortfallOf } from '../../../../labs/raft/view/sites/words.ts'
import { noteOf } from '../../../../labs/raft/view/stage/notes.ts'
import { stateTags, voteTag } from '../../../../labs/raft/view/stage/tags.ts'

type Now = Screen<RaftView>
type Engine = World<Raft>

const votersBy = ({ config }: ServerState) => [...new Set([...config.voters, ...config.outgoing])]
const statesOf = (world: Engine, id = newestCluster(world)?.id ?? 0) =>
  world
    .ids('server')
    .flatMap((one) => serverState(world, one) ?? [])
    .filter(({ cluster }) => (cluster?.id ?? 0) === id)
const needs = ({ config }: ServerState) => (config.voters.length >> 1) + 1
const numbersIn = (text = '') => (text.match(/\b\d+/g) ?? []).map(Number)

const latestOf = (world: Engine, id: string) => serverState(world, id) ?? world.durable(id)
/** A lying disk is taken at its word. */
const savedOf = (world: Engine, id: string) => (world.unsynced(id) > 0 ? world.durable(id) : latestOf(world, id))

function stores(kept: ReturnType<typeof latestOf>, { index, digest }: Entry): boolean {
  const log = kept?.log
  return log !== undefined && (index <= log.first || log.at(index - 1)?.digest === digest)
}

/** The numbers and marks of the stage and the phases that the engine's state contradicts. */
export function stageFindings(player: Player, now: Now): string[] {
  const world = player.timeline.world as unknown as Engine
  if (isBroken(player, { ...check, breaking: {} })) return []
  const ofServers = now.view.servers.flatMap((server) =>
    [votes, copies, data, lag].flatMap((find) => find(world, now, server)).map((one) => one && `${server.id}: ${one}`),
  )
  return [...ofServers, ...voters(world, now), ...phases(world, now)].filter((one) => typeof one === 'string')
}

function votes(world: Engine, { view, context }: Now, server: ServerView) {
  const state = serverState(world, server.id)
  const tally = votersOf(server, view, context.world)
  const [vote] = voteTag(server, view, context.world, true)?.text ?? []
  const hasVoted = (id: string) => {
    const { currentTerm = 0, votedFor } = serverState(world, id) ?? world.durable(id) ?? {}
    return currentTerm > server.term || votedFor === server.id
  }
  const saved = savedOf(world, server.id)
  const isSaved = saved?.currentTerm === state?.currentTerm && saved?.votedFor === state?.votedFor
  const named = [...(tally?.granted ?? []), ...(tally?.coming ?? [])]
  return [
    vote !== undefined &&
      vote.replace('itself', server.id) !== (isSaved ? `voted for ${state?.votedFor}` : 'saves its vote') &&
      vote,
    state?.role === 'candidate' &&
      !named.every((id) => hasVoted(id) && votersBy(state).includes(id)) &&
      `votes of ${named.join()}`,
    state && tally && !state.config.outgoing[0] && tally.needed !== needs(state) && `needs ${tally.needed} votes`,
  ]
}

function copies(world: Engine, { view, context }: Now, server: ServerView) {
  const state = serverState(world, server.id)
  const note = noteOf(server, view, context.world, 1)
  if (!state || !note?.votes) return []
  const [count, total] = numbersIn(note.head[0])
  const fits = (entry: Entry) =>
    entryText(commandText(entry.command)) === note.entry &&
    votersBy(state).filter((id) => stores(latestOf(world, id), entry) && stores(savedOf(world, id), entry)).length ===
      count &&
    entry.index <= state.commitIndex === note.line.includes('committed')
  const isTrue = total === votersBy(state).length && (note.entry === undefined || state.log.slice().some(fits))
  return [!isTrue && `${note.entry}: ${note.head[0]}, ${note.line[0]}`]
}

function data(world: Engine, { view }: Now, server: ServerView) {
  const state = serverState(world, server.id)
  if (state === null) return []
  const words = dataWords(view.servers, 'x', true)(server)
  const [key = '', value] = words.lines[0]?.[0]?.split(' = ') ?? []
  const ahead = statesOf(world, server.cluster).filter(({ lastApplied }) => lastApplied > state.lastApplied)
  const missed = ahead.flatMap(({ log, lastApplied }) => log.slice(state.lastApplied, lastApplied))
  const missesWrite = missed.some(({ command }) => 'key' in command && command.type !== 'get')
  return [
    value !== undefined && state.store.values.get(key) !== value && `${key} = ${value}`,
    (words.lag === null ? missesWrite : words.lag === 'differs' || !ahead[0]) && `its data is marked ${words.lag}`,
  ]
}

function lag(world: Engine, { view, context }: Now, server: ServerView) {
  const [count] = numbersIn(lagOf(server, view, context.world)?.text[0])
  const best = statesOf(world, server.cluster).find(
    ({ commitIndex }) => commitIndex === Math.max(...Object.values(view.lastCommits)),
  )
  if (count === undefined || best?.log.first !== 0) return []
  const missed = best.log.slice(0, best.commitIndex).filter((entry) => !stores(latestOf(world, server.id), entry))
  return [missed.length !== count && `${count} behind, not ${missed.length}`]
}

/** Without a leader, servers may disagree on the voters. The whole stage must then go by one of them. */
function voters(world: Engine, { view, context }: Now) {
  const leader = currentLeader(world)
  const states = leader === null ? statesOf(world) : [serverState(world, leader) as ServerState]
  const marked = view.servers.flatMap((one) =>
    view.recovery.former.includes(one.id) || stateTags(one, view, []).some((tag) => tag && tag.text[0] === 'no vote')
      ? []
      : one.id,
  )
  const up = marked.filter((id) => world.status(id) === 'up')
  const [shortfall] = shortfallOf(view, context.world) ?? []
  return [
    states[0] &&
      !states.some((state) => votersBy(state).toSorted().join() === marked.toSorted().join()) &&
      `the voters are ${marked.join()}`,
    shortfall?.includes(' up') &&
      numbersIn(shortfall).join() !== [up.length, marked.length, (marked.length >> 1) + 1].join() &&
      shortfall,
    ...sideWords(view, context.world).map(({ ids, count, tone, says }) => {
      const here = up.filter((id) => ids.includes(id))
      const leads = ids.some((id) => serverState(world, id)?.role === 'leader')
      if (count === 'Old cluster') return !leads && count
      return (count !== `${here.length} of ${marked.length}` || (tone === 'good' && !leads)) && `${count}, ${says[0]}`
    }),
  ]
}

function phases(world: Engine, { situation }: Now) {
  const open = situation.phases?.filter(({ state }) => state === 'now' || state === 'coming') ?? []
  const confirms = (state: ServerState, count: number) =>
    state.reads.length > 0 ||
    state.log
      .slice(state.commitIndex)
      .some(
        ({ index }) =>
          votersBy(state).filter((id) => (state.progress.get(id)?.match ?? state.syncedIndex) >= index).length ===
          count,
      )
  return open.map(({ text }) => {
    const [, id, count, needed] = /^(?:(n\d+): )?(\d+) [\w-]+, (\d+) needed/.exec(text) ?? []
    const fits = (state: ServerState) =>
      needs(state) === Number(needed) &&
      (id
        ? state === serverState(world, id) && state.votesGranted.length === Number(count)
        : state.role === 'leader' && confirms(state, Number(count)))
    return count !== undefined && !statesOf(world).some(fits) && `the phase “${text}”`
  })
}
