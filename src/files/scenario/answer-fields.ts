import type { Micros } from '../../base/units.ts'
import type { StageChoice } from '../../contract/definition/pictures.ts'

/** A scenario's question and its answer. */
export interface AnswerFields {
  /** The problem, shown above the stage. */
  question?: string
  /** The answer, on which playback stops. */
  conclusion?: string
  /** The instant whose picture the answer shows. */
  evidence?: Micros
  /** The picture and its parts until then. */
  stage?: StageChoice
}

type Field = keyof AnswerFields

/** The same fields, where any of them may be set to undefined. */
export type LooseAnswerFields = { [F in Field]?: AnswerFields[F] | undefined }

const FIELDS: readonly Field[] = ['question', 'conclusion', 'evidence', 'stage']

/** Those of the fields that a file, a scenario or a plan has. */
export const answerFieldsOf = <From extends { [F in Field]?: unknown }>(from: From) =>
  Object.fromEntries(FIELDS.flatMap((field) => (from[field] === undefined ? [] : [[field, from[field]]]))) as {
    [F in Field & keyof From]?: Exclude<From[F], undefined>
  }
