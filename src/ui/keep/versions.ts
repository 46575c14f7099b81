import { isObject, isSameJson, isText, type Path } from './shapes.ts'
import { type Place, readAll, readText, writeText } from './storage.ts'
import { useTrouble } from './trouble.ts'

/** A part that was replaced, such as a course before *Start an empty course*. */
export interface Version<Part = unknown> {
  id: string
  /** When it was replaced, in milliseconds since 1970. */
  at: number
  path: Path
  why: 'replaced' | 'edited' | 'conflict' | 'unreadable'
  value: Part
}

/** The ending of the key that holds a kind's earlier versions. */
export const EARLIER = '.earlier'

/** For one part, such as the course or the points for one answer. */
const MOST_VERSIONS = 30
/** For all parts of one kind. */
const MOST_CHARACTERS = 1_000_000

export const isVersion = (json: unknown): json is Version =>
  isObject(json) && isText(json['id']) && typeof json['at'] === 'number' && Array.isArray(json['path'])

export const newestFirst = (versions: readonly Version[]): Version[] => versions.toSorted((a, b) => b.at - a.at)

const groupOf = ({ path, why, value }: Version): string =>
  JSON.stringify([path, why, isObject(value) && value['title']])

/** The oldest version from before an edit, or else the oldest with a newer one like it, or else the oldest of all. */
function leastNeeded(versions: readonly Version[]): Version | undefined {
  const groups = versions.map(groupOf)
  const edited = versions.findLast(({ why }, i) => why === 'edited' && i > 0)
  return edited ?? versions.at(groups.findLastIndex((group, i) => groups.indexOf(group) < i))
}

/** The first version has just been added, and stays whatever its size. */
export function withinLimits(versions: readonly Version[]): readonly Version[] {
  const ofPart = versions.filter(({ path }) => isSameJson(path, versions[0]?.path))
  const isTooLong = versions.length > 1 && JSON.stringify(versions).length > MOST_CHARACTERS
  const spare = leastNeeded(ofPart.length > MOST_VERSIONS ? ofPart : isTooLong ? versions : [])
  return spare === undefined ? versions : withinLimits(versions.filter((one) => one !== spare))
}

/** Writes a text that the storage has refused, in the room of earlier versions. If they cannot make room, all stay. */
export function writeOverVersions(place: Place, key: string, text: string): boolean {
  const lists = Object.entries(readAll(place))
    .filter(([name]) => name.endsWith(EARLIER) && name !== key)
    .map(([name, stored]) => ({ name, versions: versionsIn(stored) }))
  const all = () => newestFirst(lists.flatMap(({ versions }) => versions))
  const missing = text.length - (readText(place, key) ?? '').length - JSON.stringify(all()).length
  if (missing > 0 && !hasRoom(place, missing)) return false
  for (let spare = leastNeeded(all()); spare !== undefined; spare = leastNeeded(all())) {
    const list = lists.find(({ versions }) => versions.includes(spare)) as (typeof lists)[number]
    list.versions = list.versions.filter((one) => one !== spare)
    if (!writeText(place, list.name, JSON.stringify(list.versions))) return false
    useTrouble.setState({ hasDroppedVersions: true })
    if (writeText(place, key, text)) return true
  }
  return false
}

const hasRoom = (place: Place, characters: number): boolean =>
  writeText(place, 'room', ' '.repeat(characters)) && writeText(place, 'room', null)

/** Empty unless all of the list is readable, so that unreadable data stays untouched. */
function versionsIn(text: string): Version[] {
  try {
    const json = JSON.parse(text) as unknown[]
    return json.every(isVersion) ? json : []
  } catch {
    return []
  }
}
