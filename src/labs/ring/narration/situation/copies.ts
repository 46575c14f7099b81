import {
  actionPhase,
  phase,
  obstacle,
  plural,
  type ProcessId,
  repairs,
  type Situation,
  sidesOf,
  who,
} from '../../../../kit/index.ts'
import { valuesOf } from '../../protocol/store/versions.ts'
import { homeOf } from '../../view-model/controls.ts'
import { draftOf } from '../../view-model/draft.ts'
import { holdingOf, isBusy } from '../../view-model/focus.ts'
import { quorumOn } from '../../view-model/sides.ts'
import { copyOf, isInConflict, standingOf, valuesText } from '../../view-model/standing.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { linesOf, receiversOf } from '../facts.ts'
import { arrangedPhases } from './phases.ts'
import { whyNotUndone } from './unconfirmed.ts'
import { clip, hintText, keysText, letAsk, list, type Now, ONE_COPY, type Teller, valueAt, verb } from './words.ts'

export const isAntiEntropyOn = ({ config, view }: Now): boolean =>
  config.antiEntropyInterval > 0 && !config.mistakes.noHealing && view.agreed

/** The owners that can reach an owner with another value. */
export const differingOwners = ({ world }: Now, key: KeyView): ProcessId[] =>
  key.owners.filter((a) => key.owners.some((b) => valueAt(key, a) !== valueAt(key, b) && !obstacle(world, a, b)))

const SIGNS = new Map([
  ['–', 'nothing'],
  ['†', 'a deletion'],
])

/** `n4 has Rome, but n2 and n3 have Oslo` */
function differenceText(key: KeyView, ids: readonly ProcessId[]): string {
  const parts = [...new Set(ids.map((id) => valueAt(key, id)))].map((value) => {
    const some = ids.filter((id) => valueAt(key, id) === value)
    return `${list(some)} ${verb(some, 'has', 'have')} ${SIGNS.get(value) ?? clip(value)}`
  })
  return parts.slice(0, 2).join(', but ')
}

/** Under last write wins, the values of concurrent writes, the latest first. */
function rivalsOf(key: KeyView, view: Now['view']): string[] {
  const holders = view.lastWrite ? key.owners.filter((id) => isInConflict(key, id, view)) : []
  const versions = holders.flatMap((id) => copyOf(key, id)?.siblings ?? []).toSorted((a, b) => b.stamp - a.stamp)
  return [...new Set(versions.map(({ value }) => clip(value ?? 'a deletion')))]
}

/** The transfers after N was raised, while some can get through. */
export const aboutNewCopies: Teller = (now) => {
  const { view, world } = now
  const receivers = view.servers.flatMap(({ id, copiesTo }) => copiesTo.filter((to) => !obstacle(world, id, to)))
  if (receivers.length === 0) return null
  return {
    state: 'busy',
    text: `Each key now needs ${plural(view.n, 'copy', 'copies')}, so the servers send their keys to the new owners.`,
    why: 'Until the copies have arrived, a read that hears only from new owners finds nothing.',
    phases: arrangedPhases([
      actionPhase(now),
      phase('copy', `copies go to ${plural(new Set(receivers).size, 'server')}`),
    ]),
    suggestions: [],
  }
}

/** A repair may come at any moment, so this is short. It names the same servers until all are repaired. */
function lagText({ view, events, actedAt, world }: Now, key: KeyView, ids: readonly ProcessId[]): string {
  const behind = ids.filter((id) => ['behind', 'missing'].includes(standingOf(key, id, view)))
  if (behind.length === 0) return `The copies of ${clip(key.key)} differ.`
  const since = events.filter(({ at, keys }) => at >= actedAt && keys?.includes(key.key))
  const hinted = key.copies.flatMap(({ server, hintFor }) =>
    hintFor && !obstacle(world, server, hintFor) ? hintFor : [],
  )
  const late = new Set([...behind, ...hinted, ...linesOf(since, 'healed', 'handedBack').flatMap(receiversOf)])
  const all = key.owners.filter((id) => late.has(id))
  return hinted.length === 0 && all.every((id) => copyOf(key, id) === null)
    ? `${list(behind)} still ${verb(behind, 'lacks', 'lack')} ${clip(key.key)}.`
    : `${list(all)} ${verb(all, 'has', 'have')} missed a write.`
}

const ANTI_ENTROPY =
  'In anti-entropy, each server regularly compares its Merkle tree with another’s, and they exchange the keys that differ.'

/** The copies of the followed key, while they differ or have just become alike. */
export const aboutCopies: Teller = (now) => {
  const { key, view, world, config } = now
  if (key === null || world.workload !== null || view.layout !== 'ring') return null
  const canTalk = (a: ProcessId, b: ProcessId) => a !== b && obstacle(world, a, b) === null
  const [winner, loser] = rivalsOf(key, view)
  const [apart, isHealing] = [differingOwners(now, key), isAntiEntropyOn(now)]
  if (loser !== undefined && apart.length > 0 && isHealing)
    return {
      state: 'busy',
      isRoutine: true,
      text: `${winner} and ${loser} are in conflict. ${winner} has the later timestamp, and will win.`,
      why: 'The two writes did not see each other. Without siblings, servers that compare them keep only the later one.',
      suggestions: [],
    }
  const hint = key.copies.find(
    ({ server, hintFor, versions }) =>
      hintFor !== null && canTalk(server, hintFor) && valuesText(versions) !== valueAt(key, hintFor),
  )
  if (hint === undefined && apart.length === 0) return aboutAgreement(now, key)
  if (hint !== undefined || view.requests.length > 0 || isHealing) {
    const about = key.owners.filter((id) => apart.includes(id) || id === hint?.hintFor)
    const reasons = [
      apart.length > 0 && `${differenceText(key, apart)}.`,
      view.requests.length > 0 && 'A request is still open.',
      hint && `${hintText(key, hint.server)} ${hint.server} regularly tries to deliver it.`,
      isHealing && ANTI_ENTROPY,
    ]
    return {
      state: 'busy',
      isRoutine: true,
      text: lagText(now, key, about),
      about,
      why: reasons.filter(Boolean).join(' '),
      suggestions: [{ control: 'read', label: 'Read it now' }],
    }
  }
  const isOff = config.antiEntropyInterval === 0 && !config.mistakes.noHealing
  return {
    state: isOff ? 'stuck' : 'calm',
    tone: 'allowed',
    text: `${differenceText(key, apart)}.${isOff ? ' Anti-entropy is off.' : ''}`,
    about: apart,
    why: 'Lost messages are not sent again. Only a hint, read repair or anti-entropy makes the copies alike.',
    suggestions: [isOff && { control: 'anti-entropy', label: 'Turn on anti-entropy' }, { control: 'read' }],
  }
}

const REPAIRS =
  'Hints, read repair and anti-entropy bring each copy the writes that it has missed. A hint is a write that one server keeps for another until it can reach it.'

function aboutAgreement(now: Now, key: KeyView): Situation | null {
  const { world, last, view } = now
  const copy = copyOf(key, key.owners[0] ?? '')
  const isWhole = repairs(world).length === 0
  if (copy === null || !isWhole || (last?.type === 'configure' && copy.siblings.length < 2)) return null
  const [values, client] = [valuesOf(copy), view.clients[0]?.id]
  if (values.length > 1)
    return {
      state: 'calm',
      tone: 'allowed',
      text: `The copies of ${clip(key.key)} keep ${list(values.map(clip))} as siblings.`,
      why: 'These writes did not see each other. To merge them, a client reads the key and writes the value that it wants.',
      suggestions: [client !== undefined && letAsk(now, client, { type: 'get', key: key.key }, 'Read the siblings')],
    }
  if (last?.type !== 'mend' && last?.type !== 'restart' && last?.type !== 'resume') return null
  if (key.owners.length === 1) return aboutReturn(now, last.type === 'mend' ? null : last.process)
  const beaten = key.owners.map((id) => holdingOf(key, id, view).dropped?.value).find(Boolean)
  const kept = whyNotUndone(now, key.key, values[0])
  const note = kept === undefined ? '' : ' The unconfirmed write was not undone.'
  const what = values[0] === undefined ? `${clip(key.key)} is deleted` : `${clip(key.key)} = ${clip(values[0])}`
  return {
    state: 'calm',
    tone: 'good',
    text: `All ${key.owners.length} copies agree: ${what}.${beaten ? ` It is later than ${clip(beaten)}.` : note}`,
    why: [kept, REPAIRS].filter(Boolean).join(' '),
    suggestions: [],
  }
}

/** With one copy of each key: the end of a cut, or the keys that a server brings back. */
function aboutReturn({ view }: Now, id: ProcessId | null): Situation | null {
  const own = view.keys.filter((key) => key.owners[0] === id && copyOf(key, id) !== null)
  if (id !== null && (own.length === 0 || view.keys.length < view.keyCount)) return null
  const text =
    id === null
      ? 'The cut has healed, so every key is in reach again.'
      : `${id} is back, with ${keysText(own)} still on its disk.`
  return { state: 'calm', tone: 'good', text, why: ONE_COPY, suggestions: [] }
}

/** With one copy of each key: the keys that the faults take away. */
function aboutSoleCopies(now: Now, fault: string): Situation | null {
  const { view, world, key, last } = now
  const client = view.clients.slice(0, 2).find(({ id }) => !obstacle(world, id, homeOf(world, id) ?? id))?.id
  if (
    view.layout !== 'ring' ||
    view.n > 1 ||
    view.sloppy ||
    view.keys.length < view.keyCount ||
    (!client && world.cuts.length > 0)
  )
    return null
  const gone = view.keys.filter(({ owners }) =>
    owners.some((id) => obstacle(world, homeOf(world, client ?? '') ?? id, id)),
  )
  const missed = gone.find((one) => one.key === key?.key) ?? gone[0]
  if (missed === undefined) return null
  const isNew = last?.type === 'crash' || last?.type === 'cut'
  return {
    state: 'stuck',
    text: `${fault}. ${client && world.cuts.length > 0 ? `${who(client)} cannot` : 'Nobody can'} reach the only copy of ${keysText(gone)}.`,
    why: ONE_COPY,
    suggestions: [
      isNew && client !== undefined && letAsk(now, client, { type: 'get', key: missed.key }),
      ...repairs(world, missed.owners),
    ],
  }
}

/** What a cut or a crash means for the followed key. */
export const aboutFaults: Teller = (now) => {
  const { view, world, key } = now
  const sides = sidesOf(world)
  const still = view.servers.filter(({ status, member }) => status !== 'up' && member !== 'left')
  if (sides.length === 1 && still.length === 0) return null
  const ids = still.map(({ id }) => id)
  const fault =
    sides.length > 1
      ? `The network is cut into ${sides.length} sides`
      : `${list(ids)} ${verb(ids, 'is', 'are')} ${still.every(({ status }) => status === 'down') ? 'down' : 'not running'}`
  if (key === null || isBusy(world) || key.owners.length === 0 || view.layout === 'replicas')
    return { state: 'calm', text: `${fault}.`, suggestions: repairs(world) }
  const sole = aboutSoleCopies(now, fault)
  if (sole !== null) return sole
  const name = clip(key.key)
  const able = sides.filter((side) => quorumOn(side, key, view).canRead && quorumOn(side, key, view).canWrite)
  const why = `${list(key.owners)} ${verb(key.owners, 'owns', 'own')} ${key.key}. A write needs ${view.needs.w} and a read ${view.needs.r} of them${view.sloppy ? ', or other servers that stand in' : ''}.`
  const { copies, canRead, canWrite } = quorumOn(sides.flat(), key, view)
  if (able.length === 0)
    return {
      state: 'stuck',
      text:
        sides.length > 1
          ? `No side has enough owners of ${name} to both read and write.`
          : `${fault}. ${copies === 0 ? `No owner of ${name} is` : `Too few owners of ${name} are`} up${canRead ? ' for a write' : canWrite ? ' for a read' : ''}.`,
      why,
      suggestions: [...repairs(world, key.owners), ...requestsFor(now, key, able)],
    }
  const gone =
    view.layout === 'ring' && view.keys.length === view.keyCount
      ? view.keys.filter((one) => one.copies.every(({ server }) => ids.includes(server)))
      : []
  if (sides.length === 1 && gone.length > 0)
    return {
      state: 'calm',
      tone: 'allowed',
      text: `${fault}. No running server has a copy of ${keysText(gone)}.`,
      why: 'A new copy can only be made from one that is up. Raising Copies after a crash does not bring a key back.',
      suggestions: [...repairs(world), ...requestsFor(now, key, able)],
    }
  const text =
    sides.length === 1 && copies === key.owners.length
      ? `${fault}, but ${verb(ids, 'does', 'do')} not own ${name}.`
      : sides.length === 1
        ? `${fault}. ${copies} of ${plural(key.owners.length, 'owner')} of ${name} ${copies === 1 ? 'is' : 'are'} up${copies < Math.max(view.needs.r, view.needs.w) ? ', and other servers stand in for the rest' : ', so it can be read and written'}.`
        : able.length === 1
          ? `${fault}. ${soleSideText(now, key, able[0] ?? [])}`
          : `${fault}. ${able.length === 2 && sides.length === 2 ? 'Both' : able.length} can write ${name}, and may disagree.`
  return { state: 'calm', text, why, suggestions: requestsFor(now, key, able) }
}

/** One side can both read and write. With a low R or W, others can still do one of the two. */
function soleSideText({ view, world }: Now, key: KeyView, side: readonly ProcessId[]): string {
  const name = `${view.servers.find(({ id, status }) => side.includes(id) && status === 'up')?.id}’s side`
  const sides = sidesOf(world).map((ids) => quorumOn(ids, key, view))
  const [readers, writers] = [sides.filter((one) => one.canRead).length, sides.filter((one) => one.canWrite).length]
  if (readers === writers) return `Only ${name} can read and write ${clip(key.key)}.`
  const [shared, sole] = readers > writers ? ['read', 'write'] : ['write', 'read']
  return `${sides.length === 2 ? 'Both' : Math.max(readers, writers)} can ${shared} ${clip(key.key)}; only ${name} can ${sole} it.`
}

/** A write by a client that has a quorum, and a read by one that has none. */
function requestsFor(
  now: Now,
  { key, agreed }: KeyView,
  able: readonly (readonly ProcessId[])[],
): Situation['suggestions'] {
  const { view, world, inputs } = now
  const { newValue: value, badValue } = draftOf(view, world, inputs)
  const clients = view.clients.slice(0, 2).map(({ id }) => ({ id, home: homeOf(world, id) ?? '' }))
  const isServed = ({ id, home }: (typeof clients)[number]) =>
    able.some((side) => side.includes(home)) && obstacle(world, id, home) === null
  const [writer, reader] = [clients.find(isServed), clients.find((one) => !isServed(one))]
  return [
    !agreed && reader && letAsk(now, reader.id, { type: 'get', key }),
    writer && badValue === null && letAsk(now, writer.id, { type: 'put', key, value }),
    reader && letAsk(now, reader.id, { type: 'get', key }, `Let ${who(reader.id)} try to read`),
  ]
}
