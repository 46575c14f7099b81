import { allows, type Identity, OPEN_ACL, resolveAcl } from './acl.ts'
import { parentOf } from './paths.ts'
import type { ErrorCode, Write } from './requests.ts'
import { type Change, type Database, ephemeralsOf, find, remove, type Znode } from './tree.ts'

const SPECIAL = new Set(['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota'])

const refuse = (error: ErrorCode): Change => ({ type: 'error', error })
const matches = (version: number, wanted = -1): boolean => wanted === -1 || wanted === version

/**
 * Turns a write into a change, with the checks of `PrepRequestProcessor` in their order. `db` includes the proposals
 * that are not committed yet. A refused write is a transaction too.
 */
export function prepare({ root, sessions }: Database, write: Write, session: number, who: Identity): Change {
  if (!sessions.some(({ id }) => id === session)) return refuse('SessionExpired')
  switch (write.type) {
    case 'create':
      return create(root, write, who)
    case 'setData': {
      const error = editProblem(find(root, write.path), 'w', write.version, who)
      return error === null ? { type: 'setData', path: write.path, data: write.data } : refuse(error)
    }
    case 'setACL': {
      const acl = resolveAcl(write.acl, who)
      if (acl === null) return refuse('InvalidACL')
      const error = editProblem(find(root, write.path), 'a', write.version, who)
      return error === null ? { type: 'setACL', path: write.path, acl } : refuse(error)
    }
    case 'delete':
      return deleteAll(root, [write.path], write.version, who)
    case 'multi':
      return deleteAll(root, write.paths, -1, who)
    case 'closeSession':
      return { type: 'closeSession', paths: ephemeralsOf(root, session) }
  }
}

function create(root: Znode, write: Extract<Write, { type: 'create' }>, who: Identity): Change {
  const acl = write.acl === undefined ? OPEN_ACL : resolveAcl(write.acl, who)
  if (acl === null) return refuse('InvalidACL')
  const parent = find(root, parentOf(write.path))
  if (parent === undefined) return refuse('NoNode')
  if (!allows(parent.acl, 'c', who)) return refuse('NoAuth')
  const path = write.sequential === true ? write.path + String(parent.created).padStart(10, '0') : write.path
  if (find(root, path) !== undefined) return refuse('NodeExists')
  if (parent.mode === 'ephemeral') return refuse('NoChildrenForEphemerals')
  return { type: 'create', path, data: write.data ?? null, acl, mode: write.mode ?? 'persistent', ttl: write.ttl ?? 0 }
}

function editProblem(
  node: Znode | undefined,
  permission: 'w' | 'a',
  version: number | undefined,
  who: Identity,
): ErrorCode | null {
  if (node === undefined) return 'NoNode'
  if (!allows(node.acl, permission, who)) return 'NoAuth'
  return matches(permission === 'w' ? node.version : node.aversion, version) ? null : 'BadVersion'
}

function deleteAll(root: Znode, paths: readonly string[], version: number | undefined, who: Identity): Change {
  let tree = root
  for (const path of paths) {
    if (SPECIAL.has(path)) return refuse('BadArguments')
    const parent = find(tree, parentOf(path))
    const node = find(tree, path)
    if (parent !== undefined && !allows(parent.acl, 'd', who)) return refuse('NoAuth')
    if (node === undefined) return refuse('NoNode')
    if (!matches(node.version, version)) return refuse('BadVersion')
    if (node.children.length > 0) return refuse('NotEmpty')
    tree = remove(tree, path, 0)
  }
  return { type: 'delete', paths }
}
