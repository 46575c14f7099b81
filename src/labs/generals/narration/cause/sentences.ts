// Answers about one general or replica for which no diagram fits.
import { formatDuration, type Inquiry, type ProcessId, who } from '../../../../kit/index.ts'
import { operationText } from '../../protocol/pbft/messages.ts'
import { primaryOf, quorumOf } from '../../protocol/pbft/quorum.ts'
import type { ReplicaState } from '../../protocol/pbft/state.ts'
import { votersFor } from '../../protocol/pbft/votes.ts'
import { dawnOf } from '../../protocol/two-generals/army.ts'
import type { Generals } from '../../types.ts'
import { serverState } from '../../view-model/server-state.ts'

export function sayArmy({ trace, sketch }: Inquiry<Generals>, id: ProcessId): void {
  const { config } = trace.world
  const { words } = config
  const state = serverState(trace.world, id)
  if (state?.kind !== 'army' || trace.trips('Ask').length > 0) return
  if (state.decided === null)
    return sketch.answer(`Why does ${who(id)} not attack yet?`, [
      `${who(id)} decides at dawn, at ${formatDuration(dawnOf(config))}, by the messages that it has then. So far it has ${state.got.length}.`,
    ])
  if (trace.notes('dawned', { note: { attacks: true } }).length < 2) return
  const [last, next] = words % 2 === 1 ? ['A1', 'A2'] : ['A2', 'A1']
  sketch.answer('Why can neither army be sure of the other?', [
    `${who(last)} sends message ${words}, the last one, and must decide without knowing whether it arrived.`,
    `With message ${words + 1}, ${who(next)} would have the same problem.`,
  ])
}

export function sayGeneral({ trace, sketch }: Inquiry<Generals>, id: ProcessId): void {
  const { problem, traitors: m } = trace.world.config
  const decided = trace.lastNote('decided', { process: id })
  if (decided === undefined) return
  const { value, because } = decided.note
  const rule =
    problem === 'oral'
      ? 'A lieutenant that hears different orders cannot know who lies, so loyal reports must outvote the lies. For m traitors that takes 3m + 1 generals.'
      : 'A lieutenant cannot forge an order, and a commander who signs two is exposed. For m traitors, m + 2 generals are enough.'
  const sentences = [
    `${rule} Here m is ${m}, and there are ${trace.world.ids('server').length} generals.`,
    `${who(id)} decides to ${value}, because ${because}.`,
  ]
  sketch.answer(`Why does ${who(id)} ${value}?`, sentences, decided)
}

/** The oldest request that a replica knows of and has not executed. */
export function sayVotes(
  { trace: { world }, sketch }: Inquiry<Generals>,
  id: ProcessId,
  { stored, waiting, votes }: ReplicaState,
): void {
  const [request] = waiting.values()
  if (request === undefined) return
  const all = world.ids('server')
  const { view, active } = stored
  const primary = primaryOf(view, all)
  const quorum = quorumOf(all.length, world.config)
  const answer = (text: string) =>
    sketch.answer(`Why has ${who(id)} not executed ${operationText(request.operation)}?`, [text])
  if (!active)
    return answer(
      `It waits for view ${view} to begin. ${primary} leads that, and needs ${quorum} replicas that ask for it.`,
    )
  const slot = stored.slots.find(
    (one) => one.view === view && one.request?.timestamp === request.timestamp && one.request.client === request.client,
  )
  if (slot === undefined) {
    sketch.faultBetween(id, primary)
    return answer(`${primary} has not told it which number the request has.`)
  }
  const count = (type: 'Prepare' | 'Commit'): number =>
    votersFor(votes, { type, view, number: slot.number, digest: slot.digest }).length
  answer(
    slot.certificate?.view === view
      ? `${count('Commit')} of ${quorum} replicas have said that they know of the agreement (Commit).`
      : `${count('Prepare')} of ${quorum - 1} backups have accepted it as number ${slot.number} (Prepare).`,
  )
}
