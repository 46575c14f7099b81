import { readFileLink } from './file-link.ts'
import type { Result } from '../../base/result.ts'
import type { SidesFile } from '../comparison/sides-schema.ts'
import type { ScenarioFile } from '../scenario/scenario-schema.ts'
import { pack } from './link.ts'

export type LessonFile = ScenarioFile | SidesFile

/** A scenario file as a URL fragment without `#`: `lesson=1.raft.`, then a checksum and the compressed file. */
export const writeLessonLink = (file: LessonFile): string => `lesson=1.${labOf(file)}.${pack(file)}`

export const labOf = (file: LessonFile): string => ('sides' in file ? (file.sides[0]?.lab ?? '') : file.lab)

type Noted = readonly { notes?: string | undefined }[]

export const hasNotes = ({ steps = [], beats = [] }: LessonFile): boolean =>
  ([...steps, ...beats] as Noted).some(({ notes = '' }) => notes !== '')

/** The lesson as students get it. */
export function withoutNotes<F extends LessonFile>(file: F): F {
  const bare = (entries: Noted) =>
    entries.map((entry) => Object.fromEntries(Object.entries(entry).filter(([field]) => field !== 'notes')))
  return {
    ...file,
    ...(file.steps && { steps: bare(file.steps as Noted) }),
    ...(file.beats && { beats: bare(file.beats) }),
  }
}

/** The unchecked scenario file in a fragment. */
export const readLessonLink = (fragment: string): Promise<Result<unknown>> => readFileLink('lesson', fragment)
