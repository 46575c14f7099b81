import { allows, type Identity } from './acl.ts'
import { failure, type Read, type Result, type Watch, type WatchEvent } from './requests.ts'
import { childNames, type Database, ephemeralsOf, find, statOf, type Txn, walk } from './tree.ts'
import type { Zxid } from './zxid.ts'

/** Answers from this server's own tree, however old it is. `exists` needs no permission, as in ZooKeeper 3.8. */
export function read({ root, zxid }: Database, { type, path }: Read, session: number, who: Identity): Result {
  if (type === 'getEphemerals')
    return { type: 'ok', zxid, names: ephemeralsOf(root, session).filter((own) => own.startsWith(path)) }
  const node = find(root, path)
  if (node === undefined) return failure('NoNode', zxid)
  const stat = statOf(node)
  if (type === 'exists') return { type: 'ok', zxid, stat }
  if (type === 'getACL' && allows(node.acl, 'a', who)) return { type: 'ok', zxid, stat, acl: node.acl }
  if (!allows(node.acl, 'r', who)) return failure('NoAuth', zxid)
  switch (type) {
    case 'getData':
      return { type: 'ok', zxid, stat, data: node.data }
    case 'getChildren':
      return { type: 'ok', zxid, stat, names: childNames(node) }
    case 'getAllChildrenNumber':
      return { type: 'ok', zxid, count: [...walk(node)].length - 1 }
    case 'getACL': {
      const acl = node.acl.map((entry) => ({ ...entry, id: entry.id.replace(/:.*/s, ':x') }))
      return { type: 'ok', zxid, stat, acl }
    }
  }
}

/** The answer to a write that has just been applied. */
export function resultOf({ root }: Database, { zxid, change }: Txn): Result {
  if (change.type === 'error') return failure(change.error, zxid)
  const node = 'path' in change ? find(root, change.path) : undefined
  return node === undefined || !('path' in change)
    ? { type: 'ok', zxid }
    : { type: 'ok', zxid, path: change.path, stat: statOf(node) }
}

/** The event that a returning client has missed. A znode that came and went in the meantime leaves no trace. */
export function missedEvent({ root }: Database, { kind, path }: Watch, since: Zxid): WatchEvent | null {
  const node = find(root, path)
  if (kind === 'exists') return node === undefined ? null : { change: 'NodeCreated', path }
  if (node === undefined) return { change: 'NodeDeleted', path }
  if (kind === 'data') return node.mzxid > since ? { change: 'NodeDataChanged', path } : null
  return node.pzxid > since ? { change: 'NodeChildrenChanged', path } : null
}
