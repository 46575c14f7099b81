import { listOf, plural, type ProcessId, type World, who } from '../../../kit/index.ts'
import { clusterAt } from '../checks/monitors/memory.ts'
import { lastIndex, lastTerm } from '../protocol/log/entry.ts'
import type { Note } from '../protocol/notes.ts'
import { clusterIdOf } from '../protocol/recovery/cluster.ts'
import { type ClientState, knownCommit } from '../protocol/state.ts'
import type { Raft } from '../types.ts'
import { logOf, serverState } from '../view-model/observe.ts'
import { plainText, shownText, withOwner } from './labels.ts'

/** What the founder of a new cluster keeps, and which committed writes it lacks. */
export function forcedText(id: ProcessId, note: Extract<Note, { type: 'forcedCluster' }>, world: World<Raft>): string {
  const kept = `it keeps ${plural(note.kept, 'entry', 'entries')} that it knows to be committed`
  const text = `${who(id)} restarts as the only voter: ${kept}${note.discarded > 0 ? `, and discards ${note.discarded}` : ''}`
  const lost = committedAfter(note.kept, id, world)
  if (lost.length === 0) return text
  const what = lost.length === 1 ? 'A committed write is' : `${lost.length} committed writes are`
  return `${text}. ${what} lost: ${listOf(lost, { max: 3 })}`
}

/** The writes after this index that a server or client of the founder's old cluster knows to be committed. */
function committedAfter(index: number, founder: ProcessId, world: World<Raft>): string[] {
  const old = clusterIdOf({ cluster: serverState(world, founder)?.cluster?.parent ?? null })
  const others = world.ids('server').filter((id) => id !== founder && clusterAt(world, id) === old)
  const commits = others.map((id) => {
    const state = serverState(world, id)
    return state ? knownCommit(state) : (world.durable(id)?.commit ?? 0)
  })
  const answered = world.ids('client').flatMap((id) => {
    const outcome = (world.state(id) as ClientState | null)?.last?.outcome
    return outcome && (outcome.cluster ?? 0) === old ? outcome.served.index : []
  })
  // The most up-to-date log has all committed entries (§5.4.1).
  const [log] = others
    .map((id) => logOf(world, id))
    .toSorted((a, b) => lastTerm(b) - lastTerm(a) || lastIndex(b) - lastIndex(a))
  const entries = log?.slice(index, Math.max(index, ...commits, ...answered)) ?? []
  return entries.flatMap(({ client, command }) =>
    client === '' || command.type === 'get' ? [] : withOwner(client, plainText(shownText(command))),
  )
}
