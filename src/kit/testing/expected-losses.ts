import type { LostWrite } from '../../check/ledger/saved-writes.ts'
import type { Certainty, Driven, ReadBack, ToldWrite } from './read-back.ts'

type Replaces = (later: ToldWrite, earlier: ToldWrite) => Certainty

/**
 * Reads every key of a run that has settled, and compares what is missing with the ledger's lost writes from before
 * and after the reads. A key that cannot be read decides nothing.
 */
export function readAllBack(run: Driven, readBack: ReadBack, lostWrites: () => readonly LostWrite[]) {
  const writes = readBack.told(run)
  const keys = [...new Set(writes.map(({ key }) => key))]
  const before = lostWrites()
  const reads = keys.map((key) => readBack.read(run, key))
  const replaces: Replaces = (later, earlier) => {
    const usual = inOrderOfRequests(later, earlier)
    return readBack.replaces?.(later, earlier, usual, run) ?? usual
  }
  const after = lostWrites()
  const faults = Object.entries({ before, after }).flatMap(([when, lost]) =>
    keys.flatMap((key, i) => {
      const ofKey = writes.filter((write) => write.key === key)
      return reads[i] ? disagreements(ofKey, reads[i], lost, replaces).map((text) => `${when} the reads, ${text}`) : []
    }),
  )
  return {
    faults: [...faults, ...miscounts(after, run)],
    keys: keys.length,
    unread: reads.filter((values) => values === null).length,
  }
}

/** Each loss must be another write, and one whose request has ended. */
function miscounts(lost: readonly LostWrite[], { operations }: Driven): string[] {
  const names = lost.map(({ operation, write }) => `${write?.key} = ${write?.value} (${operation ?? write?.confirmed})`)
  return lost.flatMap(({ operation }, i) => {
    if (names.indexOf(names[i] ?? '') < i) return `${names[i]} counts twice`
    const isKnown = operation === null || operations.some(({ id, returnSeq }) => id === operation && returnSeq !== null)
    return isKnown ? [] : `${names[i]} counts as lost, but no such request has ended`
  })
}

/** A write replaces one that was confirmed before it began. One whose outcome is unknown may take effect at any time. */
function inOrderOfRequests(later: ToldWrite, earlier: ToldWrite): Certainty {
  if (later === earlier || later.isAdded || later.confirmed < earlier.begun) return 'no'
  return earlier.confirmed < later.begun && later.confirmed < Infinity ? 'yes' : 'maybe'
}

const textOf = ({ key, value, operation }: ToldWrite) => `${key} = ${value} (${operation ?? 'no request'})`

/**
 * Works out from one key's writes and its last read which of them are lost, and compares that with the ledger.
 * Returns the disagreements.
 */
function disagreements(
  writes: readonly ToldWrite[],
  read: readonly string[],
  lost: readonly LostWrite[],
  replaces: Replaces,
): string[] {
  const isText = writes.some(({ isAdded }) => isAdded)
  const isRead = ({ value, isAdded }: ToldWrite) =>
    value === null
      ? read.length === 0 || isText
      : read.some((one) => (isAdded ? one.includes(value) : isText ? one.startsWith(value) : one === value))
  const lossOf = ({ operation, key, value, begun }: ToldWrite) =>
    lost.find(({ operation: id, write }) => {
      if (id !== null || operation !== null) return id === operation
      return begun > 0 ? write?.begun === begun : write?.key === key && write.value === value
    })
  const sources = writes.filter(isRead)
  const confirmed = writes.filter((write) => write.confirmed < Infinity)
  const found = `the read returns ${read.join(' and ') || 'nothing'}`
  return writes.flatMap((write) => {
    const loss = lossOf(write)
    if (write.confirmed === Infinity)
      return loss?.write?.key === write.key ? `false alarm: ${textOf(write)} was never confirmed` : []
    // A successor that was lost first, as to a slow clock, has not taken the write's place.
    const hasReplaced = (one: ToldWrite, seq: number) => one.confirmed < seq && (lossOf(one)?.seq ?? Infinity) >= seq
    const successor = loss && confirmed.find((one) => replaces(one, write) === 'yes' && hasReplaced(one, loss.seq))
    if (successor) return `false alarm: ${textOf(write)} counts as lost, but ${textOf(successor)} had replaced it`
    if (isRead(write)) {
      const isTheSource = !sources.some((other) => other !== write && other.value === write.value)
      const isDecided =
        isTheSource && !(isText && write.value === null) && !confirmed.some((one) => replaces(one, write) === 'yes')
      return loss && isDecided ? `false alarm: ${textOf(write)} counts as lost, but ${found}` : []
    }
    if (sources.some((one) => replaces(one, write) !== 'no')) return []
    // A delete promises only that the values which it replaces are gone.
    if (write.value === null && sources.length > 0 && sources.every((one) => replaces(write, one) !== 'yes')) return []
    // Of several missing writes, the last one is lost, and may have replaced the others.
    const rivals = confirmed.filter((one) => replaces(one, write) !== 'no')
    const isLast = !rivals.some((one) => one.begun > write.confirmed)
    const isExcused = rivals.some((one) => lossOf(one) || sources.some((source) => replaces(source, one) !== 'no'))
    return isLast && !loss && !isExcused ? `false comfort: ${textOf(write)} does not count as lost, but ${found}` : []
  })
}
