import { create } from 'zustand'
import type { Assignment } from '../../../../assignments/assignment.ts'
import type { MarkPlan } from '../../../../assignments/marking.ts'
import type { Row } from '../../../../assignments/marks.ts'
import type { ReadFile } from '../../../../assignments/unpack.ts'
import type { Seeds } from '../../../../files/exercise/exercise.ts'

export interface MarkChoices {
  /** The tasks: those of the draft, of an opened file, or the built-in ones that the hand-ins name. */
  source: 'draft' | 'file' | 'named'
  opened: Assignment | null
  /** The key of the exercise for programs without a hand-in, or empty. */
  exercise: string
  /** Null if each program's seeds are derived from its text. */
  seeds: Seeds | null
}

interface MarkState extends MarkChoices {
  files: readonly ReadFile[]
  /** The assignment of the table on screen. */
  marked: Assignment | null
  plan: MarkPlan | null
  title: string
  /** By the student's place in the plan. */
  rows: ReadonlyMap<number, Row>
  state: 'idle' | 'reading' | 'marking'
  /** The real time that the rows so far have taken. */
  seconds: number
  problem: string | null
  /** What was left unused of the last files. */
  note: string | null
}

export const useMarking = create<MarkState>()(() => ({
  source: 'draft',
  opened: null,
  exercise: '',
  seeds: null,
  files: [],
  marked: null,
  plan: null,
  title: '',
  rows: new Map(),
  state: 'idle',
  seconds: 0,
  problem: null,
  note: null,
}))
