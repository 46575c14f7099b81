import { obstacle, plural, type ProcessId, repairs, type Situation, sidesOf, who } from '../../../../kit/index.ts'
import { valuesOf } from '../../protocol/store/versions.ts'
import { homeOf } from '../../view-model/controls.ts'
import { draftOf } from '../../view-model/draft.ts'
import { holdingOf, isBusy } from '../../view-model/focus.ts'
import { quorumOn } from '../../view-model/sides.ts'
import { copyOf, isInConflict, valuesText } from '../../view-model/standing.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { clip, hintText, letAsk, list, type Now, type Teller, verb } from './words.ts'

const valueAt = (key: KeyView, id: ProcessId): string => valuesText(copyOf(key, id))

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

/** The copies of the followed key, while they differ or have just become alike. */
export const aboutCopies: Teller = (now) => {
  const { key, view, world, config } = now
  if (key === null || world.workload !== null || view.layout !== 'ring') return null
  const canTalk = (a: ProcessId, b: ProcessId) => a !== b && obstacle(world, a, b) === null
  const [winner, loser] = rivalsOf(key, view)
  const apart = key.owners.filter((a) => key.owners.some((b) => canTalk(a, b) && valueAt(key, a) !== valueAt(key, b)))
  const isHealing = config.antiEntropyInterval > 0 && !config.mistakes.noHealing && view.agreed
  if (loser !== undefined && apart.length > 0 && isHealing)
    return {
      state: 'busy',
      text: `${winner} and ${loser} are in conflict. ${winner} has the later timestamp, and will win.`,
      why: 'The two writes did not see each other. Without siblings, servers that compare them keep only the later one.',
      suggestions: [],
    }
  const hint = key.copies.find(
    ({ server, hintFor, versions }) =>
      hintFor !== null && canTalk(server, hintFor) && valuesText(versions) !== valueAt(key, hintFor),
  )
  if (hint !== undefined)
    return {
      state: 'busy',
      text: `${hint.server} has kept ${clip(valuesText(hint.versions))} as a hint, and hands it to ${hint.hintFor}.`,
      why: `${hintText(key, hint.server)} ${hint.server} regularly tries to deliver it.`,
      suggestions: [],
    }
  if (apart.length === 0) return aboutAgreement(now, key)
  if (view.requests.length > 0 || isHealing)
    return {
      state: 'busy',
      text: `${differenceText(key, apart)}. ${view.requests.length > 0 ? 'A request is still open' : 'Anti-entropy will repair that'}.`,
      about: apart,
      why: 'Each server regularly compares its Merkle tree with another’s, and they exchange the keys that differ.',
      suggestions: [{ control: 'read', label: 'Read it now' }],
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
  const beaten = key.owners.map((id) => holdingOf(key, id, view).dropped?.value).find(Boolean)
  const what = values[0] === undefined ? `${clip(key.key)} is deleted` : `${clip(key.key)} = ${clip(values[0])}`
  return {
    state: 'calm',
    tone: 'good',
    text:
      key.owners.length === 1
        ? `${key.owners[0]} is back with ${what}.`
        : `All ${key.owners.length} copies agree: ${what}.${beaten ? ` It is later than ${clip(beaten)}.` : ''}`,
    why: 'Hints, read repair and anti-entropy bring each copy the writes that it has missed.',
    suggestions: [],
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
  const name = clip(key.key)
  const able = sides.filter((side) => quorumOn(side, key, view).canRead && quorumOn(side, key, view).canWrite)
  const why = `${list(key.owners)} ${verb(key.owners, 'stores', 'store')} ${key.key}. A write needs ${view.needs.w} and a read ${view.needs.r} of them${view.sloppy ? ', or other servers that stand in' : ''}.`
  const { copies } = quorumOn(sides.flat(), key, view)
  if (able.length === 0)
    return {
      state: 'stuck',
      text:
        sides.length > 1
          ? `No side has enough copies of ${name} to both read and write.`
          : `${fault}. ${copies === 0 ? `No copy of ${name} is` : `Too few copies of ${name} are`} left.`,
      why,
      suggestions: [...repairs(world, key.owners), ...requestsFor(now, key, able)],
    }
  const text =
    sides.length === 1 && copies === key.owners.length
      ? `${fault}, but ${verb(ids, 'has', 'have')} no copy of ${name}.`
      : sides.length === 1
        ? `${fault}. ${copies} of ${plural(key.owners.length, 'copy', 'copies')} of ${name} ${copies === 1 ? 'is' : 'are'} up${copies < Math.max(view.needs.r, view.needs.w) ? ', and other servers stand in for the rest' : ', so it can be read and written'}.`
        : able.length === 1
          ? `${fault}. Only ${list(able[0] ?? [])} can read and write ${name}.`
          : `${fault}. ${able.length === 2 && sides.length === 2 ? 'Both' : able.length} can write ${name}, and may disagree.`
  return { state: 'calm', text, why, suggestions: requestsFor(now, key, able) }
}

/** A write by a client that has a quorum, and a read by one that has none. */
function requestsFor(now: Now, { key }: KeyView, able: readonly (readonly ProcessId[])[]): Situation['suggestions'] {
  const { view, world, inputs } = now
  const { value, badValue } = draftOf(view, world, inputs)
  const clients = view.clients.slice(0, 2).map(({ id }) => ({ id, home: homeOf(world, id) ?? '' }))
  const isServed = ({ id, home }: (typeof clients)[number]) =>
    able.some((side) => side.includes(home)) && obstacle(world, id, home) === null
  const [writer, reader] = [clients.find(isServed), clients.find((one) => !isServed(one))]
  return [
    writer && badValue === null && letAsk(now, writer.id, { type: 'put', key, value }),
    reader && letAsk(now, reader.id, { type: 'get', key }, `Let ${who(reader.id)} try to read`),
  ]
}
