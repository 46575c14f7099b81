import scenarios from 'virtual:scenarios'
import { subjectsOf } from '../../lab/scenario/course.ts'
import { labIds, type ScenarioEntry } from '../open/catalogue.ts'
import { course } from './lessons.ts'
import type { ThumbnailData } from './thumbnail-data.ts'
import drawn from './pictures.json'

/** Something that the page can open. */
export interface Entry extends Omit<ScenarioEntry, 'kind' | 'load'> {
  kind: 'lab' | ScenarioEntry['kind']
  /** A lesson's number, such as `3.1`. */
  number?: string
}

export const thumbnails = drawn as unknown as Readonly<Record<string, ThumbnailData>>

const labs: readonly Entry[] = labIds.map((id) => ({
  id,
  kind: 'lab',
  lab: id,
  title: labTitle(id),
  about: thumbnails[id]?.lab?.says ?? '',
  topic: thumbnails[id]?.lab?.subject ?? '',
}))

/** Omits scenarios of labs that the page does not offer. */
const others = scenarios.filter(
  ({ kind, lab }) => kind !== 'lesson' && lab.split('+').every((one: string) => labIds.includes(one)),
)

export const entries: readonly Entry[] = [...labs, ...course, ...others]

/** The labs by subject, in the order of a course; the last group has those without one. */
export function labsBySubject(): readonly { subject: string; labs: readonly Entry[] }[] {
  const of = (subject: string) => ({ subject, labs: labs.filter(({ topic }) => topic === subject) })
  const known = subjectsOf(
    labs.map(({ id, topic }) => ({ id, subject: topic || undefined })),
    course.map(({ lab }) => lab),
  )
  const rest = { subject: 'More', labs: labs.filter(({ topic }) => !known.includes(topic)) }
  return [...known.map(of), { subject: 'Side by side', labs: comparisons() }, rest].filter(
    (group) => group.labs.length > 0,
  )
}

/** One way into each comparison of two labs: its opening scene, or else its first entry. */
function comparisons(): readonly Entry[] {
  const pairs = new Set(entries.map(({ lab }) => lab).filter((lab) => new Set(lab.split('+')).size > 1))
  return [...pairs].flatMap((pair) => {
    const own = entries.filter(({ lab }) => lab === pair)
    return own.find(({ id }) => id.endsWith('/intro')) ?? own[0] ?? []
  })
}

/** The title of a lab or pair of labs, without loading their code. Falls back to the capitalized id. */
export function labTitle(id: string): string {
  const titles = id.split('+').map((lab) => thumbnails[lab]?.lab?.title ?? lab.charAt(0).toUpperCase() + lab.slice(1))
  return [...new Set(titles)].join(' and ')
}

/** Strips Markdown formatting. */
export const plainText = (about: string): string => about.replaceAll(/[*`]/g, '').replaceAll(/\s+/g, ' ').trim()

/** Plain text of at most 160 characters. */
export function firstOf(about: string): string {
  const plain = plainText(about)
  return plain.length <= 160 ? plain : `${plain.slice(0, plain.lastIndexOf(' ', 158))} …`
}
