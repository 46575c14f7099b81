import type { WorldView } from '../../../kit/index.ts'
import type { Replicas } from '../../../ui/index.ts'
import { savedVoteOf } from '../view-model/ballots.ts'
import type { RaftView } from '../view-model/view-types.ts'

/** A server holds a value once it has applied the entry. */
export const replicas = ({ servers, settings }: RaftView, _world: WorldView, key: string): Replicas => ({
  rule: settings.readMode === 'dirty' ? 'any server may read' : 'a majority must agree',
  needs: settings.readMode === 'dirty' ? 1 : Math.floor(servers.length / 2) + 1,
  values: Object.fromEntries(
    servers.map(({ id, store }) => [id, store.filter(([name]) => name === key).map(([, value]) => value)]),
  ),
  votes: Object.fromEntries(servers.map((one) => [one.id, { term: one.term, votedFor: savedVoteOf(one) }])),
  leaders: Object.fromEntries(servers.map(({ id, role, leaderId }) => [id, role === 'leader' ? id : leaderId])),
})
