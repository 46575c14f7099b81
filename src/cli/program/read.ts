import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { must } from '../../base/assert.ts'
import { decodeText, roughText } from '../../base/decode-text.ts'
import { type Attempt, beginAttempt, rewinds } from '../../engine/search/exercise.ts'
import { exerciseProblem } from '../../hunt/exercise-problem.ts'
import { type Exercise, PROGRAM_LAB } from '../../files/exercise/exercise.ts'
import { readExercise } from '../../files/exercise/exercise-file.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { compile } from '../../features/program/compile.ts'
import { BadInput, orBadInput } from '../bad-input.ts'
import { bytesOf, nameOf } from '../files.ts'
import { home } from '../home.ts'
import { labsWithPrograms } from './labs.ts'

/** Whether a file is a program rather than a scenario. */
export const isProgram = (file: string | undefined): file is string => file !== undefined && /\.m?js$/i.test(file)

/** A program and its exercise, as plain data for child processes. */
export interface Submission {
  /** The program's name in messages. */
  name: string
  code: string
  exercise: Exercise
}

/** Reads a program and its exercise. `BadInput` lists the program's errors. */
export async function readSubmission(
  command: string,
  files: readonly string[],
  exercise: string | undefined,
): Promise<Submission> {
  const submission = await readBoth(command, files, exercise)
  const problems = problemLines(submission)
  if (problems.length > 0) throw new BadInput(problems.join('\n'))
  return submission
}

/** Like `readSubmission`, but accepts a program with errors. */
export async function readBoth(
  command: string,
  files: readonly string[],
  exercise: string | undefined,
): Promise<Submission> {
  const [file = '', ...more] = files
  if (more.length > 0) throw new BadInput(`${command}: expected one program, found ${files.length} files`)
  if (exercise === undefined)
    throw new BadInput(
      `${command}: ${file} is a program; --exercise says what it is for: ${exerciseNames().join(', ')}`,
    )
  // As in marking, an odd byte in a comment does no harm.
  const code = withUnixLines(roughText(await bytesOf(file, 'a program')))
  return { name: nameOf(file), code, exercise: await exerciseOf(exercise) }
}

export async function textOf(file: string, expected: string): Promise<string> {
  return withUnixLines(orBadInput(decodeText(await bytesOf(file, expected), nameOf(file))))
}

const withUnixLines = (text: string): string => text.replaceAll(/\r\n?/g, '\n')

/** The program's errors, each with its file and line. */
export function problemLines({ name, code }: Pick<Submission, 'name' | 'code'>): string[] {
  const compiled = compile(code)
  if (compiled.ok) return []
  return compiled.problems.slice(0, MOST_PROBLEMS).map(({ line, text }) => `${name}:${line}: ${text}`)
}

const MOST_PROBLEMS = 10

/** Prepares the tests. Throws `BadInput` if the exercise does not fit the lab. */
export async function attemptOf({ code, exercise }: Submission): Promise<Attempt> {
  return orBadInput(await beginAttempt(await programLab(), exercise, code), '--exercise: ')
}

const programLab = (): Promise<AnyLab> => must(labsWithPrograms()[PROGRAM_LAB], 'the lab for programs')()

/** Refuses a program whose runs cannot be rewound. */
export function expectRewinds(attempt: Attempt, { name }: Submission): void {
  if (rewinds(attempt)) return
  throw new BadInput(
    `${name}: the program keeps data outside its state, such as a top-level array or a closure; move it into the object that start returns`,
  )
}

/** The file of the built-in exercise with this name; otherwise the name is a path. */
export function exercisePath(given: string): string {
  const own = join(folder(), `${given}.yaml`)
  return /^[\w-]+$/.test(given) && existsSync(own) ? own : given
}

/** Reads a built-in exercise or an exercise file. */
export async function exerciseOf(given: string): Promise<Exercise> {
  const path = exercisePath(given)
  const expected = `an exercise (${exerciseNames().join(', ')}) or a file with one`
  const lab = await programLab()
  const text = await textOf(path, expected)
  return orBadInput(readExercise(text, nameOf(path), (exercise) => exerciseProblem(lab, exercise)))
}

const folder = (): string => join(home.labs, PROGRAM_LAB, 'exercises')

const exerciseNames = (): string[] => readdirSync(folder()).map((file) => file.replace(/\.yaml$/, ''))
