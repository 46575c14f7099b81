import {
  nameIds,
  obstacle,
  type ProcessId,
  type Request,
  casesOver,
  sidesOf,
  subjects,
  who,
} from '../../../../kit/index.ts'
import type { Operation, Outcome } from '../../protocol/operations.ts'
import type { Action } from '../../types.ts'
import { homeOf } from '../../view-model/controls.ts'
import { holdingOf, isBusy } from '../../view-model/focus.ts'
import { pictureOf } from '../../view-model/pictures.ts'
import { busiestOf } from '../../view-model/shards/load.ts'
import { quorumOn, unreachableShards } from '../../view-model/sides.ts'
import { isLost, valuesText } from '../../view-model/standing.ts'
import type { KeyView, Omission, ServerView } from '../../view-model/view-types.ts'
import { silentOn } from '../../checks/monitors/route.ts'
import { linesOf, receiversOf } from '../facts.ts'
import { isAntiEntropyOn, differingOwners } from './repair-phases.ts'
import { clip, type StoreContext, valueAt } from './words.ts'

const REPAIRS = new Set(['mend', 'restart', 'resume'])
const TIMEOUTS = ['clientTimeout', 'requestTimeout', 'replicaTimeout']

/** All that the store's cases decide on. They use `context` only for their suggestions and phases. */
export type StoreFacts = ReturnType<typeof storeFacts>

export const headlineCase: ReturnType<typeof casesOver<StoreFacts>> = casesOver()

export function storeFacts(context: StoreContext) {
  const { view, world, key, config, last, done, inputs, faults, answers, actedAt, at } = context
  const replayedAt = Number(inputs['replayedAt'])
  const replayed = actedAt < replayedAt && replayedAt <= at ? inputs['replayed'] : undefined
  const request = context.request && requestFacts(context, context.request)
  const answer = replayed !== 'splitAt' && isAnswerShown(context) ? request : undefined
  const members = view.servers.filter(({ member }) => member !== 'left')
  const stopped = members.filter(({ status }) => status !== 'up')
  const isRush = isBusy(world)
  const isShards = pictureOf(view, inputs['picture']) === 'shards'
  const followed = view.layout === 'ring' && !isRush && key?.owners[0] ? key : undefined
  return {
    context,
    view,
    config,
    key,
    last,
    members,
    stopped,
    /** A server that has left the ring may be switched off. */
    faults: faults.filter(({ kind, about }) => kind !== 'down' || stopped.some(({ id }) => about.includes(id))),
    isRush,
    ...changeFacts(context),
    isRepair: REPAIRS.has(last?.type ?? ''),
    /** The server on which the user's last action ran a repair. */
    repairer: last?.type === 'act' && (last.action as Action).type === 'repair' ? last.process : undefined,
    isNewFault: last?.type === 'crash' || last?.type === 'cut',
    /** The user has changed a timeout, so even a healthy server may be too slow. */
    isRetimed: done.some((one) => one.type === 'configure' && TIMEOUTS.some((name) => name in one.config)),
    /** The setting that began the run again, until the user acts. */
    replayed,
    lostWrite: answers.findLast((one) => one.at >= actedAt && one.verdict === 'lost' && one.promise === 'allowed'),
    waiting: request?.isWaiting ? request : undefined,
    failure: answer?.outcome && 'why' in answer.outcome ? { ...answer, told: nameIds(answer.outcome.why) } : undefined,
    answer,
    copies: followed && world.workload === null ? copyFacts(context, followed) : undefined,
    outage: followed && outageFacts(context, followed, members),
    shards: isShards ? { ...busiestOf(view), lost: unreachableShards(view, world) } : undefined,
  }
}

/** The user's latest request, with what the run has recorded of it. */
function requestFacts(context: StoreContext, { id, client, cause, ...request }: Request) {
  const { view, world, answers, config, at } = context
  const what = request.operation as Operation
  const outcome = request.outcome as Outcome | undefined
  const route = view.lastRoute?.operation === id ? view.lastRoute : undefined
  const statusOf = (process: ProcessId) => world.processes.find((one) => one.id === process)?.status ?? 'up'
  const asking = view.clients.find((one) => one.id === client)?.asking
  const omissions = [...(route?.omissions ?? []), ...(route && !route.isDone ? silentOn(route, statusOf) : [])]
  const causes = omissions.map((one) => ({ ...one, ...causeOf(context, one, statusOf(one.to)) }))
  const stale = answers.find(({ operation, verdict }) => operation === id && verdict === 'stale')
  const missed = view.clients.find(({ written }) => written?.operation === stale?.against)?.written
  const lossOf = (write: unknown) => answers.find(({ operation, verdict }) => operation === write && verdict === 'lost')
  const name = 'key' in what ? what.key : ''
  return {
    subject: subjects.request({ id }),
    client,
    what,
    outcome,
    causes,
    stale,
    lost: lossOf(id),
    name: who(client),
    keyName: clip(name),
    key: [...view.keys, ...view.unstored, ...view.requests.map((one) => one.key)].find(({ key }) => key === name),
    isWaiting: outcome === undefined && Boolean(asking) && statusOf(client) === 'up',
    server: route?.legs[0]?.to ?? asking?.server,
    givesUpAt: Math.max(at, cause.at + config.clientTimeout),
    tally: route?.tally,
    /** Why the client's own message, or the reply, did not arrive. */
    unheard: causes.find(({ from, to }) => from === client || to === client),
    /** Why the latest attempt to pass a write on did not arrive. */
    unforwarded: route?.tally ? undefined : causes.find(({ to }) => to === route?.legs.at(-1)?.to),
    /** The replicas that have not answered. */
    silent: route?.legs.flatMap((leg) => (leg.request !== null && leg.answer === null ? leg.to : [])) ?? [],
    /** Whether the user has written this key. The page may have done so too. */
    isUsersKey: writesOf(context).some(({ key }) => key === name),
    /** The servers that confirmed the write which a stale read has missed. */
    missedAcks: missed?.outcome.type === 'written' ? missed.outcome.acks : undefined,
    missedValue: missed?.what.type === 'put' ? missed.what.value : undefined,
    isMissedLost: lossOf(stale?.against) !== undefined,
  }
}

/** Why a message did not arrive, in the past tense once its fault is over. */
function causeOf({ world, faults }: StoreContext, { from, to, why }: Omission, status: ServerView['status']) {
  const link = `from ${who(from)} to ${who(to)}`
  if (why === 'loss' || why === 'dropped') return { clause: `a message ${link} was lost`, lasts: false, isOfLink: true }
  const lasts = why === 'cut' ? world.cuts.some((cut) => cut.from === from && cut.to === to) : status === why
  const is = lasts ? 'is' : 'was'
  if (why !== 'cut') return { clause: `${who(to)} ${is} ${why}`, lasts, isOfLink: false }
  const apart = lasts && faults.some(({ kind }) => kind === 'cut') && obstacle(world, from, to)
  // In the fault's own words, so that the headline does not name it a second time.
  const single = faults.find(
    ({ kind, about }) => lasts && kind === 'partial-cut' && about.every((id) => id === from || id === to),
  )
  return { clause: apart || single?.clause || `the link ${link} ${is} cut`, lasts, isOfLink: !apart }
}

const writesOf = ({ done }: StoreContext) =>
  done
    .flatMap((one) => (one.type === 'invoke' ? (one.operation as Operation) : []))
    .filter((what) => what.type === 'put' || what.type === 'delete')

/** Whether the user's write of this value has timed out. */
export const isUnconfirmed = ({ view, world }: StoreContext, key: string, value: string | undefined): boolean =>
  world.workload === null && view.unconfirmed.some((one) => one.key === key && one.value === value && !one.isOpen)

/** These have no headline of their own, so they leave an answer in place. */
function isAside(command: StoreContext['done'][number]): boolean {
  if (command.type === 'configure') return !['n', 'r', 'w', 'antiEntropyInterval'].some((key) => key in command.config)
  return ['move', 'fire', 'message', 'clock', 'slow', 'disk'].includes(command.type)
}

/** An answer stays until the user does something that has a headline, or until a change of the ring ends. */
export function isAnswerShown({ request, done, actedAt, events, view, key, inputs }: StoreContext): boolean {
  if (request?.answeredAt === undefined) return false
  const { answeredAt, verdict } = request
  const what = request.operation as Operation
  const isOtherKey = what.type !== 'find' && key !== null && key.key === inputs['followed'] && key.key !== what.key
  if (verdict === 'ok' && isOtherKey && pictureOf(view, inputs['picture']) !== 'shards') return false
  if (view.change && linesOf(events, 'joined', 'left', 'moved').some(({ at }) => at > answeredAt)) return false
  return answeredAt > actedAt || done.slice(done.findLastIndex(({ type }) => type === 'invoke') + 1).every(isAside)
}

/** The joins, departures and moves. */
function changeFacts({ view: { change, servers }, world, last, done, events, actedAt }: StoreContext) {
  const actionOf = (command: typeof last) => (command?.type === 'act' ? (command.action as Action) : undefined)
  const removed = done.map(actionOf).flatMap((one) => (one?.type === 'remove' ? one.server : []))
  const members = servers.flatMap(({ id, member }) => (member === 'left' || removed.includes(id) ? [] : id))
  const isEmpty = ['joining', 'leaving'].some((all) =>
    servers.every(({ member }) => member === all || member === 'left'),
  )
  const movers = servers.flatMap((server) => {
    const { id, moving, status } = server
    if (moving === null || status !== 'up') return []
    const others = members.filter((one) => one !== id)
    // A newcomer that knows nobody, and a leaver with hints, turn to any member.
    const needsAny = moving.waitsFor.length === 0 || moving.passesHints
    const silent = others.filter((one) => (needsAny || moving.waitsFor.includes(one)) && obstacle(world, id, one))
    const blockers = needsAny && silent.length < others.length ? [] : silent
    const causes = isEmpty ? ['no full member is left'] : blockers.flatMap((one) => obstacle(world, id, one) ?? [])
    return { ...moving, id, blockers, causes }
  })
  const action = actionOf(done.findLast(({ type }) => !REPAIRS.has(type)))
  const server = servers.find(({ id }) => id === change?.server)
  const hasJustEnded = linesOf(events, 'joined', 'left', 'moved').some(({ at }) => at > actedAt)
  const isNews = last === undefined || last.type === 'join' || actionOf(last)?.type === 'moveToken' || hasJustEnded
  return {
    movers,
    changed: change && !change.isRemoval && server?.status === 'up' && isNews && change,
    removed: action?.type === 'remove' ? action.server : undefined,
  }
}

/** How the owners' copies of the followed key compare, and what is about to repair them. */
function copyFacts(context: StoreContext, key: KeyView) {
  const { world, view, events, actedAt } = context
  const hints = key.copies
    .filter(({ server }) => view.servers.some(({ id, member }) => id === server && member !== 'left'))
    .filter(({ server, hintFor }) => hintFor && key.owners.includes(hintFor) && !obstacle(world, server, hintFor))
    .filter(({ hintFor, versions }) => valuesText(versions) !== valueAt(key, hintFor ?? ''))
  const since = events.filter(({ at, keys }) => at >= actedAt && keys?.includes(key.key))
  const beaten = key.owners.map((id) => holdingOf(key, id, view).dropped?.value).find(Boolean)
  return {
    key,
    hints,
    /** The value that has lost to a later timestamp. */
    beaten,
    differing: differingOwners(context, key),
    isComparing: isAntiEntropyOn(context),
    repaired: linesOf(since, 'healed', 'handedBack').flatMap(receiversOf),
  }
}

/** The sides of a cut, and what each has of the followed key. While the ring changes, a count of owners says nothing. */
function outageFacts({ view, world }: StoreContext, key: KeyView, members: readonly ServerView[]) {
  const sides = sidesOf(world).map((servers) => ({ servers, ...quorumOn(servers, key, view) }))
  if (sides.length === 1 && members.every(({ status }) => status === 'up')) return undefined
  if (members.some((one) => one.member !== 'normal' || one.moving || (one.differs && one.status === 'up')))
    return undefined
  const client = view.clients.slice(0, 2).find(({ id }) => !obstacle(world, id, homeOf(world, id) ?? id))?.id
  const isOutOfReach = (id: ProcessId) => obstacle(world, homeOf(world, client ?? '') ?? id, id)
  return {
    key,
    sides,
    client,
    isCut: sides.length > 1,
    able: sides.filter(({ canRead, canWrite }) => canRead && canWrite),
    outOfReach:
      view.keys.length === view.keyCount
        ? view.keys.filter((one) => !isLost(one, view) && one.owners.some(isOutOfReach))
        : [],
  }
}
