import { obstacle, type Request, who } from '../../../../kit/index.ts'
import type { Operation } from '../../protocol/operations.ts'
import { commandText } from '../../protocol/store.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { linesOf, operationOf } from '../facts.ts'
import type { Scene } from './scene.ts'
import { named } from './words.ts'

export type Trail = ReturnType<typeof trailOf>

/** What has become of a request so far. */
export function trailOf({ view, context, world, config, leader, followers, able }: Scene, request: Request) {
  const { id, verdict, cause } = request
  const { command, read } = request.operation as Operation
  const lines = context.events.filter(({ seq }) => seq >= cause.seq)
  const own = linesOf(
    lines,
    'logged',
    'retried',
    'redirected',
    'ended',
    'askedIndex',
    'heldRead',
    'gaveIndex',
    'servedRead',
  ).filter(({ details }) => details.operation === id)
  const logged = linesOf(own, 'logged')
  const [first] = logged
  const client = view.clients.find((one) => one.id === request.client)
  const entryAt = (server: ServerView | undefined) =>
    server?.recent.find((one) => one.client === request.client && operationOf(one) === id)
  const isOpen = verdict === 'waiting'
  const entry = entryAt(leader)
  const askedMode = logged.length > 0 ? 'log' : (read ?? config.readMode)
  const mode = command.type === 'get' ? (linesOf(own, 'servedRead')[0]?.details.mode ?? askedMode) : null
  const targets = mode === 'dirty' ? view.servers : leader ? [leader] : able
  return {
    request,
    command,
    name: who(request.client),
    what: named(commandText(command)),
    /** Null for a write. */
    mode,
    /** The mode before any fallback to ReadIndex. */
    askedMode,
    /** All lines since the request, and those about it alone. */
    lines,
    own,
    logged,
    committed: linesOf(lines, 'committed').find(({ details }) => details.operations.includes(id)),
    erased: linesOf(lines, 'erased').find(({ details }) => details.writes.some(({ operation }) => operation === id)),
    /** The server that logged it first is down, and its disk lacks the entry. */
    isCopyLost: view.servers.some(
      (one) =>
        first !== undefined &&
        one.id === first.about[0] &&
        one.status === 'down' &&
        one.lastIndex < first.details.index,
    ),
    isOpen,
    /** Its client is still busy with an earlier request. */
    isQueued: isOpen && (client?.waiting ?? 0) > 0,
    asking: client?.asking ?? null,
    /** Its client reaches no server that could answer. */
    isStranded: targets.every((server) => obstacle(world, request.client, server.id) !== null),
    /** Its entry in the leader's log. */
    entry,
    isApplied: leader?.sessions.some((one) => operationOf(one) === id) === true,
    /** The leader, or a server that may be the next one, has its entry. */
    maySurvive: (leader ? [leader] : able).some(entryAt),
    /** A follower whose copy of this write the leader is about to replace. */
    loser: followers.find((one) => {
      const copy = mode === null ? entryAt(one) : undefined
      return copy !== undefined && leader?.recent.some(({ index, term }) => index <= copy.index && term > copy.term)
    }),
  }
}
