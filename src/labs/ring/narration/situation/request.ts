import { obstacle, plural, type ProcessId, repairs, sidesOf, type Situation, who } from '../../../../kit/index.ts'
import type { KeyOperation, Operation, Outcome } from '../../protocol/operations.ts'
import { homeOf } from '../../view-model/controls.ts'
import { pictureOf } from '../../view-model/pictures.ts'
import { quorumOn } from '../../view-model/sides.ts'
import type { KeyView, RequestView } from '../../view-model/view-types.ts'
import { mergesOf } from '../../view-model/draft.ts'
import { progressOf } from './request-phases.ts'
import { aboutStaleRead } from './stale.ts'
import { whyNotUndone } from './unconfirmed.ts'
import { clip, hintText, letAsk, list, type Now, ONE_COPY, type Teller, verb } from './words.ts'

const NOUNS = { get: 'read', put: 'write', delete: 'deletion', find: 'search' }

const onlyText = (count: number): string => (count === 0 ? 'none' : `only ${count}`)

const keyOf = ({ view }: Now, name: string): KeyView | undefined =>
  [...view.keys, ...view.unstored, ...view.requests.map(({ key }) => key)].find(({ key }) => key === name)

/** Why this server cannot hear from each of these. */
const blockers = ({ world }: Now, from: ProcessId, ids: readonly ProcessId[]): string[] =>
  ids.flatMap((id) => (id === from ? [] : (obstacle(world, from, id) ?? [])))

export const aboutOpenRequest: Teller = (now) => {
  const { request, view, world, config, at } = now
  const asking = view.clients.find(({ id }) => id === request?.client)?.asking
  const isRunning = world.processes.some(({ id, status }) => id === request?.client && status === 'up')
  if (request?.verdict !== 'waiting' || !asking || !isRunning) return null
  const { what, server } = asking
  const [name, noun] = [who(request.client), NOUNS[what.type]]
  const waits = (text: string, why: string, until = request.cause.at + config.clientTimeout): Situation => ({
    state: 'waiting',
    text,
    why,
    waitsUntil: Math.max(at, until),
    suggestions: repairs(world),
  })
  const busy = (text: string): Situation => ({ state: 'busy', text, suggestions: [] })
  const silent = (what.type === 'find' ? view.servers.map(({ id }) => id) : [server]).flatMap(
    (id) => obstacle(world, request.client, id) ?? [],
  )
  if (silent.length > 0)
    return waits(`${name} waits for an answer, but ${silent[0]}.`, `${name} cannot know that, and waits for a timeout.`)
  if (what.type === 'find')
    return busy(`${name} asks every server who likes ${clip(what.value)}, because any may have a match.`)
  const { open, passed, wrote, refusedBy, isSending, isAnswering } = progressOf(now, request, what)
  const [key, type] = [keyOf(now, what.key), what.type === 'get' ? 'read' : 'write'] as const
  const count = open ?? (key && refusedBy !== undefined && { type, key, answered: [], coordinator: refusedBy })
  const shortage = count && aboutShortage(now, count, `${name}’s ${noun}`)
  if (shortage) return shortage
  const owner = open === undefined && !isAnswering ? (wrote?.about[0] ?? passed?.about[1]) : undefined
  const lost = owner && obstacle(world, server, owner)
  const retry = world.processes
    .find(({ id }) => id === server)
    ?.timers.findLast(({ timer }) => timer.startsWith('forward '))
  if (lost) return waits(`${server} has passed ${name}’s ${noun} on, but ${lost}.`, FORWARDS, retry?.dueAt)
  const isMoving = isSending || isAnswering || open !== undefined || retry !== undefined
  if (!isMoving && now.last?.type !== 'invoke')
    return waits(`${name} still waits for an answer from ${server}.`, `${name} gives up after a timeout. ${FORWARDS}`)
  const where = key?.owners.length ? `, which belongs on ${list(key.owners)}` : ''
  return {
    ...busy(`${name} asks ${server} ${wishText(what)}${where}.`),
    why: type === 'read' ? readText(now) : `${savedText(now)} ${FORWARDS}`,
  }
}

const hasOneCopy = ({ view }: Now): boolean => view.layout === 'ring' && view.n === 1

const savedText = (now: Now): string =>
  hasOneCopy(now)
    ? 'The key’s hash picks its server, and the write is saved once that has it on disk.'
    : `A write is saved once W = ${now.view.needs.w} of its servers have it on disk. Any others get it later.`

const readText = (now: Now): string =>
  hasOneCopy(now)
    ? 'Every server knows the ring, so it can work out from a key’s hash whom to ask.'
    : `A read waits for R = ${plural(now.view.needs.r, 'answer')}, and returns the newest value among them.`

const wishText = (what: KeyOperation): string =>
  what.type === 'put'
    ? `to write ${clip(what.key)} = ${clip(what.value)}`
    : `to ${what.type === 'get' ? 'read' : 'delete'} the key ${clip(what.key)}`

const FORWARDS =
  'A server without a copy passes a write on to one of the key’s owners. It avoids an owner only after that one has failed to answer.'

/** A coordinator that reaches too few servers. */
function aboutShortage(
  now: Now,
  { type, key, answered, coordinator }: Pick<RequestView, 'type' | 'key' | 'answered' | 'coordinator'>,
  whose: string,
): Situation | null {
  const { view, world, at, request, config } = now
  const from = coordinator as ProcessId
  const [needed, answers] = type === 'read' ? [view.needs.r, 'answer'] : [view.needs.w, 'confirmation']
  const near = view.servers.flatMap(({ id }) => (id === from || obstacle(world, from, id) === null ? id : []))
  const can = quorumOn([...near, ...answered], key, view)
  if (type === 'read' ? can.canRead : can.canWrite) return null
  const timers = world.processes.find(({ id }) => id === from)?.timers ?? []
  const giveUp = timers.findLast(({ timer }) => timer.startsWith('request '))?.dueAt
  return {
    state: 'waiting',
    text: `${whose} needs ${plural(needed, answers)}, and ${from} can get ${onlyText(can.copies + can.standIns)}.`,
    about: [from],
    why:
      key.owners.length < needed
        ? 'The ring has too few servers.'
        : `${from} waits for ${list(key.owners.filter((id) => !answered.includes(id)))}, but ${list(blockers(now, from, key.owners))}.`,
    waitsUntil: Math.max(at, giveUp ?? (request?.cause.at ?? at) + config.clientTimeout),
    suggestions: repairs(world, key.owners),
  }
}

/** Whether the request has succeeded, and the picture shows the copies of another key. */
export function isOffStage({ request, key, inputs, view }: Now): boolean {
  if (request?.verdict !== 'ok' || key === null || pictureOf(view, inputs['picture']) === 'shards') return false
  const what = request.operation as Operation
  return what.type !== 'find' && key.key === inputs['followed'] && key.key !== what.key
}

/** The answer to the user's request, if that was the last thing that they did. */
export const aboutAnswer: Teller = (now) => {
  const { request, last, view } = now
  if (request?.outcome === undefined || last?.type !== 'invoke' || isOffStage(now)) return null
  const [what, outcome] = [request.operation as Operation, request.outcome as Outcome]
  const { client } = request
  const good = (text: string, why: string, suggestions: Situation['suggestions'] = []): Situation => ({
    state: 'calm',
    tone: 'good',
    text,
    why,
    suggestions,
  })
  if (outcome.type === 'found')
    return good(
      `${who(client)} had to ask ${plural(outcome.from.length, 'server')} to find ${plural(outcome.keys.length, 'key')}.`,
      'A search by value names no key, so any shard may have a match.',
    )
  if (outcome.type === 'failed' || outcome.type === 'unknown')
    return aboutFewServers(now, client, what) ?? aboutFailure(now, client, what, outcome)
  if (what.type === 'find') return null
  const key = clip(what.key)
  if (outcome.values.length > 1) return aboutSiblings(now, client, what, outcome.values)
  const other = view.clients.find(({ id }) => id !== client)?.id ?? client
  if (outcome.type === 'written')
    return good(
      `${who(client)}’s ${what.type === 'put' ? `${key} = ${clip(what.value)} is saved` : `deletion of ${key} is saved`}: ${list(outcome.acks)} confirmed it.`,
      savedText(now),
      [letAsk(now, other, { type: 'get', key: what.key })],
    )
  const kept = whyNotUndone(now, what.key, outcome.values[0])
  const source = kept === undefined ? `${list(outcome.from)} answered` : 'the unconfirmed write was not undone'
  const read = good(
    `${who(client)} reads ${outcome.values[0] === undefined ? `no value for ${key}` : `${key} = ${clip(outcome.values[0])}`}: ${source}.`,
    outcome.values.length > 0 || keyOf(now, what.key)?.copies.length
      ? [kept, readText(now)].filter(Boolean).join(' ')
      : `No server stores ${key}. Its hash still says which servers to ask.`,
  )
  return aboutStaleRead(now, what.key, outcome) ?? read
}

function aboutSiblings(now: Now, client: ProcessId, what: KeyOperation, values: readonly string[]): Situation {
  const unread = values.find((value) => what.type !== 'put' || value !== what.value)
  return {
    state: 'calm',
    tone: 'allowed',
    text:
      what.type === 'get'
        ? `${who(client)} reads ${values.length} siblings, ${list(values.map(clip))}, and must merge them.`
        : unread === undefined
          ? `${clip(what.key)} was given the same value more than once, and keeps each as a sibling.`
          : `${who(client)} wrote without having read ${clip(unread)}, so it stays beside the new value, as a sibling.`,
    why: `A write replaces only the versions that its client has seen. ${who(client)} has now seen all of these, so the next write replaces them: keep one, or type a value of your own.`,
    suggestions: mergesOf(values).map(({ label, value }) =>
      letAsk(now, client, { type: 'put', key: what.key, value }, label),
    ),
  }
}

/** Whom the client asked in vain, and whether another server could have answered. */
function whySilent(now: Now, client: ProcessId, server: ProcessId, key: KeyView | undefined): string {
  const asked = `${who(client)} asks only ${server}, and gives up after a timeout.`
  if (key === undefined) return asked
  const { owners } = key
  const others = owners.filter((id) => id !== server)
  const faults = blockers(now, client, others)
  const where = `${list(owners)} ${verb(owners, 'owns', 'own')} ${clip(key.key)}`
  const rest = owners.length === 1 ? `, with no second copy, so it takes ${owners[0]} to answer` : ''
  return `${asked} ${where}${rest}.${faults.length > 0 ? ` But ${list(faults)}.` : ''}`
}

/** Departures can leave fewer servers than a request waits for. */
function aboutFewServers({ view }: Now, client: ProcessId, what: Operation): Situation | null {
  const setting = what.type === 'get' ? 'r' : 'w'
  const members = view.servers.filter(({ member }) => member !== 'left').length
  if (what.type === 'find' || members >= view.needs[setting]) return null
  return {
    state: 'calm',
    tone: 'allowed',
    text: `${who(client)}’s ${NOUNS[what.type]} needs ${view.needs[setting]} copies, but the ring has only ${plural(members, 'server')}.`,
    why: 'A server stores at most one copy of a key, and W and R do not fall when servers leave.',
    suggestions: [
      { control: 'add-server' },
      { control: `${setting}=${members}`, label: `Lower ${setting.toUpperCase()} to ${members}` },
    ],
  }
}

function aboutFailure(now: Now, client: ProcessId, what: Operation, { why }: { why: string }): Situation {
  const { view, world } = now
  const whose = `${who(client)}’s ${NOUNS[what.type]}`
  const key = what.type === 'find' ? undefined : keyOf(now, what.key)
  const server =
    what.via ?? (now.config.routing === 'owner' ? key?.owners[0] : undefined) ?? homeOf(world, client) ?? ''
  const isRead = what.type === 'get'
  const again = what.type !== 'find' && letAsk(now, client, what, 'Try again')
  const stuck = (text: string, reason: string, first: Situation['suggestions'] = []): Situation => ({
    state: 'stuck',
    text,
    why: isRead ? reason : `${reason} A write that timed out is not undone, so a read may still return it.`,
    suggestions: [...first, ...repairs(world, [server, ...(key?.owners ?? [])])],
  })
  const silent = obstacle(world, client, server)
  const other = key?.owners.find((id) => view.servers.some((one) => one.id === id && one.status === 'up'))
  const move = (to: ProcessId) => ({
    label: `Let ${who(client)} ask ${to}`,
    commands: [{ type: 'move', process: client, beside: to }] as const,
  })
  if (silent !== null)
    return stuck(`${whose} got no answer: ${silent}.`, whySilent(now, client, server, key), [
      other !== undefined && other !== homeOf(world, client) && move(other),
    ])
  const near = view.servers.flatMap(({ id }) => (id === server || obstacle(world, server, id) === null ? id : []))
  const can = key && quorumOn(near, key, view)
  const causes = blockers(now, server, key?.owners ?? view.servers.map(({ id }) => id))
  if (!key || !can || causes.length === 0 || (isRead ? can.canRead : can.canWrite))
    return {
      state: 'calm',
      tone: 'allowed',
      text: `${whose} ${isRead ? 'failed' : 'may or may not be saved'}: ${causes[0] ?? why}.`,
      why: `${who(client)} was told: ${why}. ${isRead ? '' : FORWARDS}`,
      suggestions: [again],
    }
  if (view.layout === 'ranges' || hasOneCopy(now))
    return stuck(
      `${whose} ${isRead ? 'failed' : 'is not confirmed'}: only ${key.owners[0]} stores ${clip(key.key)}, and ${causes[0]}.`,
      view.layout === 'ring'
        ? ONE_COPY
        : `The first letter of ${clip(key.key)} is in the range of ${key.owners[0]}, and no other server can stand in for it.`,
    )
  const [needed, have] = [isRead ? view.needs.r : view.needs.w, can.copies + can.standIns]
  const keeper = isRead
    ? undefined
    : key.copies.find(({ hintFor, server: id }) => hintFor !== null && near.includes(id))?.server
  return stuck(
    `${whose} ${isRead ? 'is refused' : 'is not confirmed'}: ${plural(needed, 'owner')} of ${clip(key.key)} must answer, and ${onlyText(have)} can.`,
    `${key.key} belongs on ${list(key.owners)}, but ${list(causes)}.${keeper === undefined ? '' : ` ${hintText(key, keeper)}`}`,
    waysToQuorum(now, server, key, isRead ? 'r' : 'w', have),
  )
}

/** The tour of the market lowers R once in a cut, which leads to a stale read. */
function waysToQuorum(
  now: Now,
  server: ProcessId,
  key: KeyView,
  setting: 'r' | 'w',
  have: number,
): Situation['suggestions'] {
  const { view, world, done, config } = now
  const side = sidesOf(world).find((ids) => ids.includes(server))
  const sameSide = key.owners.filter((id) => side?.includes(id))
  const lower = have > 0 && { control: `${setting}=${have}`, label: `Lower ${setting.toUpperCase()} to ${have}` }
  const hasSetR = done.some((one) => one.type === 'configure' && Object.keys(one.config).join() === 'r')
  return [
    config.streamCopies && setting === 'r' && !key.agreed && !hasSetR && lower,
    ...repairs(world, sameSide).slice(0, 1),
    lower,
    !view.sloppy && view.layout === 'ring' && { control: 'sloppy', label: 'Use a sloppy quorum' },
  ]
}
