import {
  type Event,
  type Holding,
  type Inquiry,
  type MarkLook,
  type Noted,
  type ProcessId,
  type Search,
  type StateCell,
  type StateRow,
  type Trip,
  valueRow,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { Vote } from '../../protocol/acceptor.ts'
import { type Ballot, ballotText, NO_BALLOT } from '../../protocol/ballot.ts'
import type { PaxosConfig } from '../../protocol/config.ts'
import { acceptorsAmong } from '../../protocol/given-state.ts'
import type { Slot } from '../../protocol/messages.ts'
import { acceptQuorum, prepareQuorum } from '../../protocol/quorum.ts'
import { atSlot } from '../../protocol/state.ts'
import { hueOf, type Value, valueText } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import { syncedBy } from '../../view-model/servers.ts'

export type Note<K extends Paxos['note']['type']> = Noted<Paxos, K>

/** The run up to the event that is explained. */
export interface Scene extends Pick<Inquiry<Paxos>, 'trace' | 'sketch'>, Search<Paxos> {
  end: Event<Paxos>
  /** The state after `end`. */
  world: World<Paxos>
  acceptors: readonly ProcessId[]
  /** The sizes of the two quorums. */
  needs: { promises: number; votes: number }
}

export function sceneAt({ trace, sketch }: Pick<Scene, 'trace' | 'sketch'>, end: Event<Paxos>): Scene {
  const world = end === trace.end ? trace.world : trace.worldAfter(end)
  const servers = world.ids('server')
  return {
    trace,
    sketch,
    end,
    world,
    acceptors: acceptorsAmong(servers, world.config),
    needs: { promises: prepareQuorum(world, servers.length), votes: acceptQuorum(world, servers.length) },
    ...trace.upTo(end),
  }
}

/** A mark that is found first and drawn later, with the message that led to it. */
export interface Step extends MarkLook {
  event: Event<Paxos>
  label: string
  arrow?: [trip: Trip<Paxos> | null | undefined, label: string]
}

export function drawSteps({ sketch }: Scene, steps: readonly Step[]): void {
  for (const { event, label, arrow, ...look } of steps) {
    if (arrow) sketch.arrow(...arrow)
    sketch.mark(event, label, look)
  }
}

/** The mistakes that were switched on at an event. */
export const mistakesAt = ({ trace }: Scene, event: Event<Paxos>): PaxosConfig['mistakes'] =>
  trace.worldAfter(event).config.mistakes

export const BROKEN = { verdict: 'broken' } as const

/** The first of these messages between each two processes. An arrival is preferred to a loss. */
export function onePerLink<One extends Trip<Paxos>>(trips: readonly One[], before = Infinity): One[] {
  const ranked = [...trips.filter(({ arrival }) => arrival < before), ...trips]
  return trips.filter((trip) => trip === ranked.find(({ from, to }) => from === trip.from && to === trip.to))
}

/** ` in slot 3`, or nothing if there is only one value. */
export const inSlot = ({ world }: Scene, slot: Slot): string => (world.config.mode === 'log' ? ` in slot ${slot}` : '')

const valueCell = (value: Value): StateCell => ({ text: valueText(value), hue: hueOf(value.id) })

/** An acceptor's vote as a row of a card. */
export const voteRow = (id: ProcessId, vote: Vote<Value> | null | undefined, look?: StateCell['look']): StateRow => ({
  name: who(id),
  cells: vote ? [{ text: ballotText(vote.ballot), look }, valueCell(vote.value)] : [{ text: 'no vote', look: 'lacks' }],
})

/** The two ballots that an acceptor compares. */
export const comparison = (promised: Ballot, asked: Ballot): StateRow[] => [
  valueRow('promised', ballotText(promised), promised === NO_BALLOT ? 'lacks' : 'decides'),
  valueRow('request', ballotText(asked)),
]

/** Bars for the votes on disk. */
export const votesIn =
  (slot: Slot) =>
  (world: World<Paxos>, id: ProcessId): Holding | null => {
    const synced = syncedBy(world, id)
    const vote = synced && atSlot(synced.votes, slot)
    if (!vote) return null
    const where = world.config.mode === 'log' ? `slot ${slot}:` : 'voted'
    return { label: `${where} ${valueText(vote.value)}`, hue: hueOf(vote.value.id) }
  }

/** Bars for the promises on disk. */
export function promisesOnDisk(world: World<Paxos>, id: ProcessId): Holding | null {
  const promised = syncedBy(world, id)?.promised ?? NO_BALLOT
  return promised === NO_BALLOT ? null : { label: `promised ${ballotText(promised)}` }
}
