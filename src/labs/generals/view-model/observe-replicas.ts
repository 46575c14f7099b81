import { type ProcessId, type Seen, shownBy, type Window, type World } from '../../../kit/index.ts'
import { divergenceOf } from '../checks/divergence.ts'
import { keptPromises, oneRequestPerNumber } from '../checks/monitors/replicas.ts'
import { digestOf } from '../protocol/pbft/messages.ts'
import { primaryOf, quorumOf } from '../protocol/pbft/quorum.ts'
import { slotAt } from '../protocol/pbft/slots.ts'
import type { ReplicaState } from '../protocol/pbft/state.ts'
import { votersFor } from '../protocol/pbft/votes.ts'
import type { Generals } from '../types.ts'
import { commonView } from './participants.ts'
import { diskOf, isSaving, serverState, storedBy } from './server-state.ts'
import type { CellView, GeneralsView, LogView } from './view-types.ts'

/** The window's `last` is the highest number that is shown. */
export const observeReplicas = (world: World<Generals>, window: Window, past?: Pick<Seen, 'shown'>): GeneralsView => ({
  ...commonView(world, (id, state) => {
    if (state?.kind !== 'replica') return { role: 'replica' }
    const { view, active } = state.stored
    const leads = primaryOf(view, world.ids('server')) === id
    return { role: 'replica', standing: `${active ? (leads ? 'leads ' : '') : 'wants '}view ${view}` }
  }),
  log: viewLog(world, window['last'], past),
})

/** Sequence numbers that the grid shows. */
const NUMBERS = 12

function viewLog(world: World<Generals>, last: number | undefined, past?: Pick<Seen, 'shown'>): LogView {
  const all = world.ids('server')
  const replicas = all.flatMap((id) => {
    const state = serverState(world, id)
    return state?.kind === 'replica' ? [{ id, state }] : []
  })
  const clients = world.ids('client').flatMap((id) => {
    const state = world.state(id)
    return state?.kind === 'client' && state.requests > 0 ? [{ id, ...state }] : []
  })
  const states = replicas.map(({ state }) => state)
  const highest = Math.max(0, ...states.map(highestOf))
  const to = Math.max(NUMBERS, Math.min(last ?? highest, highest))
  return {
    replicas: all.map((id) => viewReplica(world, id, to - NUMBERS + 1)),
    ...viewsOf(world, replicas),
    quorum: quorumOf(all.length, world.config),
    // A checkpoint or a new view takes the evidence out of the logs, so the monitor's memory comes first.
    split: shownBy(past, oneRequestPerNumber)?.split ?? divergenceOf(world),
    asked: clients.reduce((sum, { requests }) => sum + requests, 0),
    clients: clients.map(({ id, view, open: [first] }) => ({
      id,
      waitsFor: first?.request ? digestOf(first.request) : null,
      since: world.timers(id).find(({ timer }) => timer === 'giveUp')?.setAt ?? 0,
      asks: primaryOf(view, all),
    })),
    inbox: shownBy(past, keptPromises) ?? null,
    reports: reportsOf(states, all),
    numbers: Array.from({ length: NUMBERS }, (_, i) => {
      const number = to - NUMBERS + 1 + i
      const cells = all.map((id) =>
        withoutUnsynced(world, id, number, viewCell(replicas.find((one) => one.id === id)?.state, number)),
      )
      return { number, cells }
    }),
  }
}

function viewReplica(world: World<Generals>, id: ProcessId, from: number): LogView['replicas'][number] {
  const state = serverState(world, id)
  const { view = 0, active = false, executed = 0, stable } = state?.kind === 'replica' ? state.stored : {}
  const disk = storedBy(world, id)
  const slots = disk?.slots.filter(({ number }) => number >= from && number <= disk.executed) ?? []
  return {
    id,
    view,
    active,
    leads: active && primaryOf(view, world.ids('server')) === id,
    executed,
    stable: (stable ?? disk?.stable)?.number ?? 0,
    begun: disk?.newView?.view ?? 0,
    written: slots.slice(0, NUMBERS).map(({ number, digest }) => ({ number, digest })),
  }
}

function viewsOf(
  world: World<Generals>,
  replicas: readonly { id: ProcessId; state: ReplicaState }[],
): Pick<LogView, 'view' | 'viewChange'> {
  const all = world.ids('server')
  const [begun] = all.flatMap((id) => storedBy(world, id)?.newView ?? []).toSorted((a, b) => b.view - a.view)
  const view = begun?.view ?? 0
  const asking = replicas.filter(
    ({ state: { stored } }) => !stored.active && stored.view > view && stored.traitor !== 'silent',
  )
  const votersOf = (wanted: number) => asking.flatMap(({ id, state }) => (state.stored.view === wanted ? id : []))
  const [next] = asking
    .map(({ state }) => state.stored.view)
    .toSorted((a, b) => votersOf(b).length - votersOf(a).length)
  const primary = primaryOf(next ?? view, all)
  if (next === undefined) {
    const voters = begun?.viewChanges.map(({ from }) => from)
    return { view, viewChange: voters ? { view, primary, voters, received: voters.length } : null }
  }
  const held = replicas.find(({ id }) => id === primary)?.state.viewChanges.values() ?? []
  const received = [...held].filter((change) => change.view === next).length
  const voters = votersOf(next).filter((id) => !isSaving(world, id) || diskOf(world, id)?.view === next)
  return { view, viewChange: { view: next, primary, voters, received } }
}

function reportsOf(replicas: readonly ReplicaState[], all: readonly ProcessId[]): LogView['reports'] {
  const [latest] = replicas.flatMap(({ stored }) => stored.newView ?? []).toSorted((a, b) => b.view - a.view)
  return (latest?.viewChanges ?? []).map(({ from, change }) => {
    const proof = change.prepared.find(({ number }) => number === 1)
    return { from, digest: proof?.digest ?? '', voters: proof ? [primaryOf(proof.view, all), ...proof.prepares] : [] }
  })
}

const highestOf = ({ stored }: ReplicaState): number => Math.max(stored.executed, stored.slots.at(-1)?.number ?? 0)

function viewCell(state: ReplicaState | undefined, number: number): CellView {
  const slot = state === undefined ? undefined : slotAt(state.stored, number)
  if (state === undefined || slot === undefined) {
    const isGone = state !== undefined && number <= state.stored.executed
    return { state: isGone ? 'gone' : 'empty', digest: '', prepares: 0, commits: 0, view: 0, copies: [], votes: [] }
  }
  const { view, digest, committed, certificate } = slot
  const count = (type: 'Prepare' | 'Commit'): number => votersFor(state.votes, { type, view, number, digest }).length
  const stage = committed ? 'committed' : certificate?.view === view ? 'prepared' : 'proposed'
  return {
    state: number <= state.stored.executed ? 'executed' : stage,
    digest,
    prepares: count('Prepare'),
    commits: count('Commit'),
    view,
    copies: [...state.answers].flatMap(([from, { executed }]) =>
      executed.flatMap((one) => (one.number === number ? [{ from, digest: one.digest }] : [])),
    ),
    votes: (state.votes.get(number) ?? []).filter((vote) => vote.view === view && vote.type !== 'Checkpoint'),
  }
}

/** A replica's own vote counts once it is on disk, and so does “prepared”. Until then, a crash takes them back. */
function withoutUnsynced(world: World<Generals>, id: ProcessId, number: number, cell: CellView): CellView {
  if (!isSaving(world, id) || cell.digest === '') return cell
  const disk = diskOf(world, id)
  if (number <= (disk?.executed ?? 0)) return cell
  const slot = disk && slotAt(disk, number)
  const isLogged = {
    Prepare: slot?.view === cell.view && slot.digest === cell.digest,
    Commit: slot?.certificate?.view === cell.view,
    Checkpoint: true,
  }
  const unsynced = cell.votes.filter(
    ({ type, digest, by }) => !isLogged[type] && digest === cell.digest && by.includes(id),
  )
  const own = (type: 'Prepare' | 'Commit') => Number(unsynced.some((vote) => vote.type === type))
  return {
    ...cell,
    state: cell.state === 'prepared' && !isLogged.Commit ? 'proposed' : cell.state,
    prepares: cell.prepares - own('Prepare'),
    commits: cell.commits - own('Commit'),
    votes: cell.votes.map((vote) =>
      unsynced.includes(vote) ? { ...vote, by: vote.by.filter((one) => one !== id) } : vote,
    ),
  }
}
