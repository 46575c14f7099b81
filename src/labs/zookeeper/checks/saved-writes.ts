import { type Answered, type ProcessId, type SavedWrite, store, type World, type Write } from '../../../kit/index.ts'
import { quorumOf, votersOf } from '../protocol/config.ts'
import { requestOf } from '../protocol/console/commands.ts'
import { childOf, parentOf } from '../protocol/data/paths.ts'
import { type Change, find, type Znode } from '../protocol/data/tree.ts'
import type { Zxid } from '../protocol/data/zxid.ts'
import type { Disk } from '../protocol/server/state.ts'
import type { Zoo } from '../types.ts'
import { leadersOf, serverState } from '../view-model/states.ts'

/** The transaction of a write. */
interface Made {
  readonly zxid: Zxid
  readonly client: ProcessId
  readonly path: string
}

type Saved = SavedWrite<Made>

/** A znode's ACL is a key of its own. No path starts like this. */
const aclOf = (path: string): string => `the ACL of ${path}`

/** A write is lost if a leader's history lacks it, or if no server has it. */
export const savedWrites = store<Zoo, Made>({
  confirms: (_now, answer) => answer && writesIn(answer),
  // The zxids order even the writes that overlap.
  replaces: (later, earlier) => earlier.data.zxid < later.data.zxid || earlier.confirmed < later.begun,
  endangers({ event }) {
    if (event.type !== 'noted') return event.type === 'crashed' || event.type === 'wiped' ? 'all' : null
    const { note } = event
    if (note.type === 'leading' || note.type === 'following') return 'all'
    return note.type === 'committed' && 'paths' in note.txn.change
      ? note.txn.change.paths.flatMap((path) => [path, aclOf(path)])
      : null
  },
  inspect({ event, world }) {
    const copies = world.ids('server').flatMap((id) => keptBy(world, id) ?? [])
    const leaders = currentLeaders(world)
    const change = event.type === 'noted' && event.note.type === 'committed' ? event.note.txn.change : null
    return (write) => {
      const { value, data } = write
      // Sessions, recipes and the leader delete znodes too, and confirm that to nobody.
      if (value !== null && change !== null && 'paths' in change && change.paths.includes(data.path)) return 'replaced'
      const lacks = leaders.some((leader) => !has(leader, write) && (value !== null || find(leader.db.root, data.path)))
      if (lacks || (value !== null && !copies.some((copy) => has(copy, write)))) return { promised: true }
      return leaders.length > 0 ? 'held' : 'unchanged'
    }
  },
})

function writesIn({ what, outcome, record: { client } }: Answered<Zoo>): Write<Made> | Write<Made>[] | null {
  if (outcome.type !== 'ok') return null
  const request = requestOf(what)
  const write = (path: string, value: string | null, name?: string, key = path): Write<Made> => ({
    key,
    value,
    name,
    data: { zxid: outcome.zxid, client, path },
  })
  switch (request?.type) {
    case 'create':
    case 'setData':
    case 'write': {
      const path = outcome.path ?? request.path
      return write(path, request.data ?? '', request.data ? undefined : path)
    }
    case 'delete':
      return write(request.path, null)
    case 'multi':
      return request.paths.map((path) => write(path, null))
    case 'setACL':
      return write(request.path, '', aclOf(request.path), aclOf(request.path))
    case 'publish':
      return write(childOf(request.path, 'ready'), '', `the configuration ${request.data}`)
    default:
      return null
  }
}

/** A server's memory, or its disk while it is down. */
const keptBy = (world: World<Zoo>, id: ProcessId) => (world.state(id) ?? world.durable(id)) as Disk | null

/** The leaders that no later epoch has replaced. */
function currentLeaders(world: World<Zoo>) {
  const voters = votersOf(world.ids('server'), world.config)
  return leadersOf(world)
    .flatMap((id) => serverState(world, id) ?? [])
    .filter(({ acceptedEpoch }) => {
      const backers = voters.filter((id) => (keptBy(world, id)?.acceptedEpoch ?? 0) <= acceptedEpoch)
      return backers.length >= quorumOf(voters.length, world.config)
    })
}

/** After a wipe, zxids are used again. So the transaction itself must fit, and not only its number. */
function has({ log, snapshot }: Disk, write: Saved): boolean {
  const { zxid, client } = write.data
  if (zxid <= snapshot.zxid) return isInSnapshot(snapshot.root, write)
  let place = log.length - 1
  while ((log.at(place)?.zxid ?? 0) > zxid) place--
  const txn = log.at(place)
  return txn?.zxid === zxid && txn.client === client && makes(txn.change, write)
}

function makes(change: Change, { value, data: { path } }: Saved): boolean {
  if (value === null) return 'paths' in change && change.paths.includes(path)
  return 'path' in change && change.path === path && (!('data' in change) || isPadded(change.data, value))
}

const isPadded = (data: string | null, value: string): boolean => (data ?? '') === value.padEnd(data?.length ?? 0, '.')

/** A snapshot shows only the last change of a znode, or of its parent's children. */
function isInSnapshot(root: Znode, { key, value, data: { zxid, path } }: Saved): boolean {
  let node = find(root, path)
  if (value === null) return (node?.czxid ?? Infinity) > zxid
  if (node !== undefined) return key !== path || node.mzxid > zxid || isPadded(node.data, value)
  for (let parent = parentOf(path); node === undefined; parent = parentOf(parent)) node = find(root, parent)
  return node.pzxid > zxid
}
