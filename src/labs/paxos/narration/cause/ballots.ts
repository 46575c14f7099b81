import type { Event, ProcessId, Trip } from '../../../../kit/index.ts'
import type { Vote } from '../../protocol/acceptor.ts'
import { givenState } from '../../protocol/given-state.ts'
import type { Slot } from '../../protocol/messages.ts'
import type { Value } from '../../protocol/value.ts'
import type { Paxos } from '../../types.ts'
import { serverState } from '../../view-model/servers.ts'
import type { Note, Scene } from './scene.ts'

/* Finds the parts of a ballot in a run. */

export const acceptsOf = (scene: Scene, { note: { ballot, slot, value } }: Note<'asks'>) =>
  scene.trips('Accept', { message: { ballot, slot, value: { id: value.id } } })

export const beginningOf = (scene: Scene, { seq, note }: Note<'asks' | 'leads' | 'beaten'>) =>
  scene.lastNote('began', { before: seq, note: { ballot: note.ballot } })

export const proposalsIn = (scene: Scene, slot: Slot) => scene.notes('asks', { note: { slot } })

/** The proposal that a vote is for. */
export const proposalOf = (scene: Scene, slot: Slot, { ballot, value }: Vote<Value>): Note<'asks'> | undefined =>
  proposalsIn(scene, slot).find(({ note }) => note.ballot === ballot && note.value.id === value.id)

/** A proposal and its votes on disk, up to the one that completed a quorum. */
export interface Poll {
  asks: Note<'asks'>
  voters: ProcessId[]
  /** The vote with which the value was chosen. */
  chosen: Note<'voted'> | null
}

export function pollOf(scene: Scene, asks: Note<'asks'>): Poll {
  const { ballot, slot, value } = asks.note
  const given = Object.entries(givenState(scene.world.config)?.accepted ?? {})
  const voters = new Set(given.flatMap(([id, vote]) => (vote.ballot === ballot && vote.value === value.id ? id : [])))
  for (const vote of scene.notes('voted')) {
    const { note } = vote
    if (note.ballot !== ballot || note.slot !== slot || note.value.id !== value.id) continue
    if (voters.add(vote.process).size >= scene.needs.votes)
      return { asks, voters: [...voters].toSorted(), chosen: vote }
  }
  return { asks, voters: [...voters].toSorted(), chosen: null }
}

export type Choice = Poll & { chosen: Note<'voted'> }

/** The first choice of each value in a slot, oldest first. Agreement allows only one. */
export function choicesIn(scene: Scene, slot: Slot): Choice[] {
  const all = proposalsIn(scene, slot)
    .map((asks) => pollOf(scene, asks))
    .filter((poll): poll is Choice => poll.chosen !== null)
    .toSorted((a, b) => a.chosen.seq - b.chosen.seq)
  return all.filter((one) => one === all.find(({ asks }) => asks.note.value.id === one.asks.note.value.id))
}

/** A promise that a proposer has counted. The proposer's own has no messages. */
export interface Report {
  from: ProcessId
  vote: Vote<Value> | null
  /** The step in which the acceptor promised. */
  made: Event<Paxos> | undefined
  prepare: Trip<Paxos> | undefined
  promise: Trip<Paxos> | undefined
}

/** The promises with which a proposer began phase 2, and what each reported for a slot. */
export function reportsOf(scene: Scene, quorum: Note<'asks' | 'leads'>, slot: Slot): Report[] {
  const { process: proposer, note } = quorum
  const began = beginningOf(scene, quorum)
  const attempt = serverState(scene.trace.worldAfter(quorum), proposer)?.attempt
  if (attempt?.ballot !== note.ballot) return []
  const message = { ballot: note.ballot }
  return attempt.promises.map(({ from, votes }) => {
    const promise = scene.firstTrip('Promise', { from, message, arrivedAfter: began, arrivedBefore: quorum })
    const prepare = promise && scene.lastTrip('Prepare', { to: from, message, arrivedBefore: promise.sent })
    const vote = votes.find((one) => one.slot === slot)?.vote ?? null
    return { from, vote, prepare, promise, made: from === proposer ? began : (prepare?.end ?? undefined) }
  })
}
