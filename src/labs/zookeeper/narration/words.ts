import { byType, type LaneStyle, type ProcessId, shorten, who, type World } from '../../../kit/index.ts'
import type { Operation, Outcome } from '../protocol/client/state.ts'
import { commandOf } from '../protocol/console/parse.ts'
import { nameOf, sequenceOf } from '../protocol/data/paths.ts'
import type { ErrorCode, Request, Result, WatchEvent } from '../protocol/data/requests.ts'
import type { Txn } from '../protocol/data/tree.ts'
import { counterOf, epochOf, zxidText } from '../protocol/data/zxid.ts'
import type { CreateSession, Message } from '../protocol/messages.ts'
import { isServing } from '../protocol/server/state.ts'
import type { Zoo } from '../types.ts'
import { serverState } from '../view-model/states.ts'

/** A path without the GUID and the zeros of a sequential znode: `/lock/lock-2`. */
export const shortPath = (path: string): string =>
  shorten(
    path
      .replace(/(^|\/)[\da-f]{8}-/, '$1')
      .replace(/0{1,9}(?=\d{1,9}$)/, (zeros) => (sequenceOf(path) === null ? zeros : '')),
    40,
  )

export const ERROR_TEXTS: Readonly<Record<ErrorCode, string>> = {
  NoNode: 'no such znode',
  NodeExists: 'already exists',
  BadVersion: 'wrong version',
  NotEmpty: 'not empty',
  NoAuth: 'no permission',
  NoChildrenForEphemerals: 'ephemeral parent',
  InvalidACL: 'invalid ACL',
  BadArguments: 'not possible',
  NoWatcher: 'no such watch',
  AuthFailed: 'not authenticated',
  SessionExpired: 'session expired',
  SessionMoved: 'session moved',
  ConnectionLoss: 'no connection',
}

export const EVENT_TEXTS: Readonly<Record<WatchEvent['change'], string>> = {
  NodeCreated: 'znode created',
  NodeDeleted: 'znode deleted',
  NodeDataChanged: 'data changed',
  NodeChildrenChanged: 'children changed',
}

const VERBS: Readonly<Record<string, string>> = { getData: 'get', getChildren: 'ls', setData: 'set', write: 'set' }

export function operationText(operation: Operation | CreateSession): string {
  if (operation.type === 'console') return shorten(commandOf(operation.line), 50)
  const verb = `${'syncFirst' in operation && operation.syncFirst ? 'sync, ' : ''}${VERBS[operation.type] ?? operation.type}`
  const data = 'data' in operation && typeof operation.data === 'string' ? ` = ${shorten(operation.data, 20)}` : ''
  return 'path' in operation ? `${verb} ${shortPath(operation.path)}${data}` : verb
}

const bySequence = (a: string, b: string): number => (sequenceOf(a) ?? 0) - (sequenceOf(b) ?? 0) || (a < b ? -1 : 1)

export function resultText(result: Result): string {
  if (result.type !== 'ok') return result.type === 'unknown' ? 'unknown' : ERROR_TEXTS[result.error]
  const names = result.names?.toSorted(bySequence).map((name) => sequenceOf(name) ?? name)
  if (names !== undefined) return `[${shorten(names.join(', '), 22)}]`
  return result.data === undefined ? 'ok' : shorten(result.data || 'no data', 20)
}

export const outcomeText = (outcome: Outcome): { text: string; verdict: 'ok' | 'failed' | 'open' } => ({
  text: resultText(outcome),
  verdict: outcome.type === 'unknown' ? 'open' : outcome.type,
})

export const answerText = (operation: Operation, outcome: Outcome): string =>
  `${operationText(operation)} → ${resultText(outcome)}`

/** A transaction in a few letters, for a cell of the log. */
export function changeBrief({ change }: Txn): string {
  switch (change.type) {
    case 'create':
    case 'setData':
      return `${shortPath(`/${nameOf(change.path)}`)}${change.data ? ` = ${shorten(change.data, 12)}` : ''}`
    case 'setACL':
      return `ACL of ${shortPath(change.path)}`
    case 'delete':
      return `delete ${shortPath(change.paths.at(-1) ?? '')}`
    case 'error':
      return 'failed write'
    default:
      return change.type === 'createSession' ? 'new session' : 'session ends'
  }
}

export function changeText({ change, client: id }: Txn, name = (client: ProcessId) => client): string {
  const client = name(id)
  switch (change.type) {
    case 'createSession':
      return `open ${client}’s session`
    case 'closeSession':
      return `close ${client}’s session`
    case 'delete':
      return `delete ${shortPath(change.paths.at(-1) ?? '')}`
    case 'error':
      return `refuse ${client}’s write`
    default:
      return operationText(change)
  }
}

const requestText = (request: Request | CreateSession): string =>
  request.type === 'createSession'
    ? 'new session'
    : shorten(operationText(request).replace(/^(create \S*\/(lock-|n_)) = .*/, '$1'), 24)

/** The data on a message's pill. Routine messages have none. */
export const payload = byType<Message, string | null>({
  Notification: ({ state, leader }) => (state === 'looking' ? `vote ${leader}` : `${leader} leads`),
  Request: ({ request }) => requestText(request),
  REQUEST: ({ request }) => requestText(request),
  Reply: ({ result }) => resultText(result),
  PROPOSAL: ({ txn }) => shorten(changeText(txn).replace(/^set /, ''), 24),
  INFORM: ({ txn }) => shorten(changeText(txn).replace(/^set /, ''), 24),
  WatchEvent: ({ change }) => EVENT_TEXTS[change],
  StoreWrite: ({ number }) => `token ${number}`,
  LEADERINFO: ({ epoch }) => `epoch ${epoch}`,
  DIFF: ({ txns }) => `copy ${txns.length === 1 && txns[0] ? changeBrief(txns[0]) : `+${txns.length}`}`,
  TRUNC: 'cut your log back',
  SNAP: 'snapshot',
  Connect: 'connect',
  Connected: ({ timeout }) => (timeout === 0 ? 'expired' : 'connected'),
  PING: null,
  Heartbeat: null,
  REVALIDATE: null,
  Close: null,
  default: (message) => message.type,
})

/** Tells the arrival of a message that carries a request, a vote or a history. */
export function arrival(message: Message, sender: ProcessId, receiver: ProcessId): string | null {
  const from = who(sender)
  const to = who(receiver)
  switch (message.type) {
    case 'Notification':
      return `${to} hears that ${from} ${message.state === 'looking' ? 'votes for' : 'has the leader'} ${message.leader}`
    case 'Request':
    case 'REQUEST':
      return `${to} receives “${requestText(message.request)}” from ${from}`
    case 'PROPOSAL':
    case 'INFORM':
      return `${to} logs “${changeText(message.txn, who)}” as ${zxidText(message.txn.zxid)}`
    case 'ACK':
      return `${to} learns that ${from} has ${counterOf(message.zxid) === 0 ? 'its history' : zxidText(message.zxid)} on disk`
    case 'COMMIT':
      return `${to} learns that ${zxidText(message.zxid)} is committed`
    case 'LEADERINFO':
      return `${from} asks ${to} to accept epoch ${message.epoch}`
    case 'NEWLEADER':
      return `${to} takes over ${from}’s history`
    default:
      return null
  }
}

/** The epoch that a message belongs to. */
export function hue(message: Message): number | null {
  if ('txn' in message) return epochOf(message.txn.zxid)
  if (message.type === 'ACK' || message.type === 'COMMIT') return epochOf(message.zxid)
  return 'epoch' in message ? message.epoch : null
}

export function lane(world: World<Zoo>, id: ProcessId): LaneStyle {
  const self = serverState(world, id)
  if (self === null) return { weight: 'thin', hue: null, label: id === 'store' ? 'shared store' : 'client' }
  const epoch = self.currentEpoch
  if (!isServing(self))
    return { weight: 'dashed', hue: null, label: self.role.type === 'looking' ? 'looking' : 'synchronising' }
  const leads = self.role.type === 'leader'
  return { weight: leads ? 'bold' : 'thin', hue: epoch, label: `${leads ? 'leader of' : 'follower in'} epoch ${epoch}` }
}
