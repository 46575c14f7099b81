import { joinSentences, listOf, obstacle, plural, type ProcessId, who } from '../../../../../kit/index.ts'
import { watchesSilence } from '../../../protocol/config.ts'
import { valuesOf } from '../../../protocol/store/versions.ts'
import { copyOf, isInConflict, standingOf } from '../../../view-model/standing.ts'
import type { KeyView } from '../../../view-model/view-types.ts'
import { linesOf } from '../../facts.ts'
import { isUnconfirmed, headlineCase } from '../store-facts.ts'
import {
  busy,
  calm,
  clip,
  copiesOfKey,
  good,
  keysText,
  list,
  ONE_COPY,
  stuck,
  valueAt,
  verb,
  warning,
  letAnyoneAsk,
  type StoreContext,
} from '../words.ts'

const readNow = (context: StoreContext, { key }: { key: string }) =>
  letAnyoneAsk(context, { type: 'get', key }, 'Read it now')

const valueText = (value: string): string => (value === '–' ? 'nothing' : value === '†' ? 'a tombstone' : clip(value))

/** `n4 has Rome, but n2 and n3 have Oslo` */
function differenceText(key: KeyView, ids: readonly ProcessId[]): string {
  const parts = [...new Set(ids.map((id) => valueAt(key, id)))].map((value) => {
    const some = ids.filter((id) => valueAt(key, id) === value)
    return `${list(some)} ${verb(some, 'has', 'have')} ${valueText(value)}`
  })
  return parts.slice(0, 2).join(', but ')
}

const OWN_REPAIR =
  'A repair compares a server’s Merkle trees with those of the other owners of its keys, and they exchange what differs. All of them must answer.'

export const COPY_CASES = [
  headlineCase('operator-repair', {
    when({ repairer, view, context: { events, actedAt } }) {
      const end = linesOf(events, 'repairDone', 'repairFailed').find(
        ({ at, about }) => at >= actedAt && about[0] === repairer,
      )
      const isRunning = view.servers.some(({ id, isRepairing }) => id === repairer && isRepairing)
      return (isRunning || end) && { name: who(repairer), end }
    },
    say(_, { name, end }) {
      if (!end) return busy(`${name} compares its keys with their other owners, one after another.`, OWN_REPAIR)
      return end.details.type === 'repairDone'
        ? good(`${name} has repaired its keys on all their owners.`, OWN_REPAIR)
        : warning(`${name}’s repair has failed: ${who(end.about[1])} did not answer.`, OWN_REPAIR)
    },
  }),
  headlineCase('copying', {
    when: ({ view, context }) =>
      view.servers.some(({ id, copiesTo }) => copiesTo.some((to) => !obstacle(context.world, id, to))),
    say: ({ view: { n } }) =>
      busy(`Each key now needs ${plural(n, 'copy', 'copies')}, so the servers send their keys to the new owners.`),
  }),
  headlineCase('conflict', {
    claim: true,
    when({ copies, view }) {
      if (!copies?.isComparing || !view.lastWrite) return false
      const rivals = copies.differing.filter((id) => isInConflict(copies.key, id, view))
      const [winner, loser] = ['current', 'behind'].map((standing) => {
        const id = rivals.find((one) => standingOf(copies.key, one, view) === standing)
        return id && clip(valueAt(copies.key, id).replace('†', '“deleted”'))
      })
      return winner && loser && { rivals, winner, loser, key: copies.key }
    },
    say(_, { rivals, winner, loser, key }) {
      const text = `${winner} and ${loser} are in conflict. ${winner} has the later timestamp, and the later one wins.`
      return busy(text, copiesOfKey(key), { about: rivals, isRoutine: true })
    },
  }),
  headlineCase('repairing', {
    claim: true,
    when: ({ copies }) => copies && (copies.hints[0] || (copies.differing[0] && copies.isComparing)) && copies,
    say({ view, last, context }, { key, differing, hints, repaired }) {
      const about = key.owners.filter((id) => differing.includes(id) || hints.some(({ hintFor }) => hintFor === id))
      const behind = about.filter((id) => ['behind', 'missing'].includes(standingOf(key, id, view)))
      // A repair may come at any moment, so this is short. It names the same servers until all are repaired.
      const late = key.owners.filter((id) => behind.includes(id) || repaired.includes(id))
      const isNew = hints.length === 0 && behind.every((id) => copyOf(key, id) === null)
      const missed = about.some((id) => !behind.includes(id) && valueAt(key, id) === '†') ? 'delete' : 'write'
      const lackers =
        last?.type === 'configure' && 'n' in last.config ? plural(behind.length, 'new owner') : list(behind)
      const lag = isNew
        ? `${lackers} ${verb(behind, 'has', 'have')} no copy of ${clip(key.key)} yet.`
        : `${list(late)} ${verb(late, 'has', 'have')} missed a ${missed}.`
      const text = behind.length === 0 ? `The copies of ${clip(key.key)} differ.` : lag
      return busy(text, copiesOfKey(key), { suggestions: [readNow(context, key)], about, isRoutine: true })
    },
  }),
  headlineCase('copies-differ', {
    when: ({ copies }) => copies?.differing[0] && copies,
    say({ config, context }, { key, differing }) {
      const differ = `The copies of ${clip(key.key)} differ`
      const text = differenceText(key, differing)
      if (config.antiEntropyInterval > 0 || config.mistakes.noHealing)
        return warning(joinSentences([`${differ}: ${text}.`, `${differ}.`]), copiesOfKey(key))
      if (watchesSilence(config)) return warning(`${text}. A hint, a read or a repair may fix that.`, copiesOfKey(key))
      const turnOn = { control: 'anti-entropy', label: 'Turn on anti-entropy' }
      return stuck(`${text}. Anti-entropy is off.`, copiesOfKey(key), { suggestions: [turnOn, readNow(context, key)] })
    },
  }),
  headlineCase('copies-agree', {
    when({ isRepair, faults, copies }) {
      const key = isRepair && faults.length === 0 && copies?.key
      if (!key || key.owners.length < 2 || new Set(key.owners.map((id) => valueAt(key, id))).size > 1) return false
      const copy = copyOf(key, key.owners[0] ?? '')
      return copy && valuesOf(copy).length < 2 && { key, value: valuesOf(copy)[0] }
    },
    say({ context, copies }, { key, value }) {
      const kept = isUnconfirmed(context, key.key, value) ? ' The unconfirmed write was not undone.' : ''
      const state = `${clip(key.key)} ${value === undefined ? 'has a tombstone' : `= ${clip(value)}`}`
      const remark = copies?.beaten ? ` It is later than ${clip(copies.beaten)}.` : kept
      return good(`All ${key.owners.length} copies agree: ${state}.${remark}`, copiesOfKey(key))
    },
  }),
  headlineCase('siblings-met', {
    when({ isRepair, faults, copies }) {
      const key = isRepair && faults.length === 0 && copies?.key
      const copy = key && key.agreed && key.owners.length > 1 && copyOf(key, key.owners[0] ?? '')
      return key && copy && valuesOf(copy).length > 1 && { key, values: valuesOf(copy).map(clip) }
    },
    say: (_, { key, values }) =>
      calm(
        `All copies of ${clip(key.key)} hold ${values.length} siblings: ${listOf(values, { max: 3 })}.`,
        copiesOfKey(key),
      ),
  }),
  headlineCase('only-copies-back', {
    claim: true,
    when({ view, last, copies, shards, faults, isRepair, isRetimed }) {
      if (!isRepair || faults[0] || !copies || shards || isRetimed) return false
      if (view.n > 1 || view.keys.length < view.keyCount) return false
      const id = last?.type === 'restart' || last?.type === 'resume' ? last.process : undefined
      const own = view.keys.filter((key) => key.owners[0] === id && copyOf(key, id ?? '') !== null)
      return (id === undefined ? view.stranded + view.lost.length === 0 : own.length > 0) && { id, own }
    },
    say: (_, { id, own }) =>
      id === undefined
        ? good('The cut has healed, so every key is in reach again.', ONE_COPY)
        : good(`${who(id)} is back, with ${keysText(own)} still on its disk.`, ONE_COPY, { about: [id] }),
  }),
]
