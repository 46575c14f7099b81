import * as v from 'valibot'
import { jsonIn } from '../base/formats/json.ts'
import { hashString } from '../base/hash.ts'
import type { Kept } from './kept.ts'
import { type Place, readAll, readText, writeText } from './storage.ts'
import { OPENED, type StoredValue } from './stored-value.ts'
import { useTrouble } from './trouble.ts'

/** The texts of one place, by key. */
const texts = v.record(v.string(), v.string())

const backupSchema = v.object({
  format: v.literal(1),
  browser: texts,
  tab: texts,
  /** For each key whose text the storage had refused, a hash of the older text that it held instead. */
  newerThan: v.fallback(v.optional(v.record(v.string(), v.number())), undefined),
})

type Backup = v.InferOutput<typeof backupSchema> & { netsplit: 'backup' }

type Receiver = Pick<StoredValue<unknown>, 'add' | 'latest' | 'hasUnsaved' | 'kind'>

/** A kind of kept data, of any shape. */
export type AnyKept = Receiver & Partial<Pick<Kept<unknown>, 'earlier'>>

const PLACES = ['browser', 'tab'] as const

const storedHash = (place: Place, key: string): number => hashString(readText(place, key) ?? '')

/** All that the browser keeps for every tab, and all that it has refused to keep. */
export function writeBackup(): string {
  const { unsaved } = useTrouble.getState()
  const newerThan = Object.fromEntries(unsaved.map(({ place, key }) => [key, storedHash(place, key)]))
  const backup: Backup = { netsplit: 'backup', format: 1, browser: readAll('browser'), tab: {}, newerThan }
  for (const { place, key, text } of unsaved) backup[place][key] = text
  return JSON.stringify(backup)
}

/**
 * Adds a parsed backup to the kinds of kept data. Work in this browser stays on screen, unless the backup is known to continue
 * it. Either way, the other version is set aside. Returns a problem, or null.
 */
export function openBackup(json: unknown, kinds: readonly AnyKept[]): string | null {
  const read = v.safeParse(backupSchema, json)
  if (!read.success) {
    const place = PLACES.find((one) => one === read.issues[0].path?.[0].key)
    return place
      ? `${place}: expected a text for each key`
      : 'format: expected 1; a newer version of Netsplit reads others'
  }
  const backup = read.output
  // The order of the kinds decides, because one may redact what another one holds.
  const receivers: Receiver[] = kinds.flatMap((kept) => (kept.earlier === undefined ? kept : [kept, kept.earlier]))
  const entries = PLACES.flatMap((place) => Object.entries(backup[place]).map(([key, data]) => ({ place, key, data })))
  const unread = new Set(entries)
  for (const receiver of receivers)
    for (const entry of entries.filter(({ key }) => mainKey(key) === receiver.kind.key)) {
      const { place, key, data } = entry
      const isNewer = !receiver.hasUnsaved && backup.newerThan?.[key] === storedHash(place, key)
      if (receiver.kind.isLocal || receiver.add(data, isNewer)) unread.delete(entry)
      else useTrouble.setState({ unreadable: receiver.kind.name })
    }
  for (const { place, key, data } of unread) addUnread(place, key, data)
  return null
}

const mainKey = (key: string): string => key.replace(/(\.(spare|opened))+$/, '')

/** Adds a preference, or data that only a newer release may read. */
function addUnread(place: Place, key: string, text: string): void {
  if (readText(place, key) === null) return void writeText(place, key, text)
  // Preferences are plain words, and this browser's own stay.
  if (typeof jsonIn(text) !== 'object' || readText(place, key) === text) return
  let waiting = mainKey(key) + OPENED
  // An earlier backup may still be waiting.
  while ((readText(place, waiting) ?? text) !== text) waiting += OPENED
  writeText(place, waiting, text)
}
