import * as v from 'valibot'
import { jsonIn } from '../base/formats/json.ts'
import { type Place, readAll, readText, writeText } from './storage.ts'
import { whenRefused } from './stored-value.ts'
import { useTrouble } from './trouble.ts'
import { EARLIER, leastNeeded, newestFirst, type Version, versionSchema } from './versions.ts'

/** From this call on, earlier versions give way to present work. A lab starts without this file, to save script. */
export const letVersionsGiveWay = (): void => whenRefused(writeOverVersions)

/** Writes a text that the storage has refused, in the room of earlier versions. If they cannot make room, all stay. */
function writeOverVersions(place: Place, key: string, text: string): boolean {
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
  const json = jsonIn(text) as Version[]
  return v.is(v.array(versionSchema), json) ? json : []
}
