import { type ProcessId, shorten, type World } from '../../../kit/index.ts'
import { RECIPE_PATHS } from '../protocol/client/client.ts'
import { aclText, OPEN_ACL } from '../protocol/data/acl.ts'
import { childOf, nameOf, parentOf, sequenceOf } from '../protocol/data/paths.ts'
import { find, type Txn, walk, type Znode } from '../protocol/data/tree.ts'
import type { ServerState } from '../protocol/server/state.ts'
import type { Zoo } from '../types.ts'
import { clientState, serverState } from './states.ts'
import { expiryOf } from './timers.ts'
import type { Copy, Queue, Row, Ticket, ZooView } from './view-types.ts'

const MAX_ROWS = 60
/** A deleted znode stays in the picture for this many transactions. */
const RECENT = 30

export function rowsOf(world: World<Zoo>, newest: ServerState | null): Pick<ZooView, 'rows' | 'moreRows'> {
  const servers = world.ids('server').map((id) => serverState(world, id))
  const known = new Map<string, { node: Znode; holder: ServerState }>()
  for (const holder of [newest, ...servers]) {
    if (holder === null || (known.size > 0 && holder.db.digest === newest?.db.digest)) continue
    for (const { path, node } of walk(holder.db.root))
      if (!known.has(path) && !/^\/zookeeper(\/|$)/.test(path)) known.set(path, { node, holder })
  }
  const key = (path: string): string => path.replaceAll('/', '\0')
  const shown = [...known].toSorted(([a], [b]) => (key(a) < key(b) ? -1 : 1)).slice(0, MAX_ROWS)
  const rows = shown.map(([path, { node, holder }]): Row => {
    const acl = aclText(node.acl)
    return {
      path,
      depth: path === '/' ? 0 : path.split('/').length - 1,
      mode: node.mode,
      owner: ownerOf(holder, node),
      acl: acl === aclText(OPEN_ACL) ? null : acl,
      deleted: holder !== newest,
      copies: servers.map((self) => self && copyOf(self, path, node)),
    }
  })
  return { rows, moreRows: known.size - rows.length }
}

function copyOf(self: ServerState, path: string, newest: Znode): Copy | null {
  const node = find(self.db.root, path)
  if (node === undefined) return null
  const watchers = [...self.clients].flatMap(([id, { watches }]) =>
    watches.some((watch) => watch.path === path) ? [id] : [],
  )
  return { data: shorten(node.data ?? '', 40), version: node.version, old: node.mzxid < newest.mzxid, watchers }
}

const ownerOf = ({ db }: ServerState, { owner }: Znode): ProcessId | null =>
  db.sessions.find(({ id }) => id === owner)?.client ?? null

/** The transaction that closed the client's session, if that is its latest recent one. */
export function lastClosing({ log, applied }: ServerState, client: ProcessId): Txn | null {
  const last = log
    .slice(applied - RECENT, applied)
    .findLast((txn) => txn.client === client && txn.change.type !== 'error')
  return last?.change.type === 'closeSession' ? last : null
}

export function queueOf(world: World<Zoo>, newest: ServerState | null): Queue {
  const { path, kind } = recipeInUse(world)
  if (newest === null) return { path, kind, tickets: [] }
  const ticket = (own: string, owner: ProcessId | null, deleted: boolean, orphan = false): Ticket => {
    const name = nameOf(own).replace(/^[\da-f]{8}-/, '')
    return { path: own, name, number: sequenceOf(name), owner, author: owner, deleted, orphan, expiresAt: null }
  }
  const live = (find(newest.db.root, path)?.children ?? []).slice(0, 200).map((node) => {
    const owner = ownerOf(newest, node)
    const current = clientState(world, owner ?? '')?.session ?? 0
    const named = world.ids('client').find((id) => id === node.data) ?? null
    const isOrphan = current !== 0 && current !== node.owner
    return {
      ...ticket(childOf(path, node.name), owner, false, isOrphan),
      author: owner ?? named,
      expiresAt: expiryOf(world, node.owner),
    }
  })
  const gone = world.ids('client').flatMap((id) => {
    const closing = live.some(({ owner }) => owner === id) ? null : lastClosing(newest, id)
    const paths = closing?.call === 0 && closing.change.type === 'closeSession' ? closing.change.paths : []
    return paths.filter((own) => parentOf(own) === path).map((own) => ticket(own, id, true))
  })
  const inOrder = (a: Ticket, b: Ticket): number =>
    (a.number ?? 0) - (b.number ?? 0) || ((a.owner ?? '') < (b.owner ?? '') ? -1 : 1)
  return { path, kind, tickets: [...live, ...gone].toSorted(inOrder) }
}

function recipeInUse(world: World<Zoo>): Pick<Queue, 'path' | 'kind'> {
  for (const id of world.ids('client')) {
    for (const recipe of clientState(world, id)?.recipes ?? []) {
      if (recipe.type === 'lock') return { path: recipe.path, kind: recipe.purpose }
      if (recipe.type === 'register') return { path: parentOf(recipe.path), kind: 'register' }
      if (recipe.type === 'discover') return { path: recipe.path, kind: 'register' }
    }
  }
  const kind = world.config.recipe === 'none' ? 'lock' : world.config.recipe
  return { path: RECIPE_PATHS[kind], kind }
}
