import { fail, ok, type Result, shortened } from '../../base/result.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Sited } from '../../features/sites/sites.ts'
import type { CutBeat } from '../../features/cuts/cut-beat.ts'
import type { StageChoice } from '../../features/definition/pictures.ts'
import type { ServerChoice } from '../../features/rules/opened-server.ts'
import type { Fired, Script, ScriptCommand } from '../../features/script/script.ts'
import { done, type Read, refuse } from './scenario-read.ts'
import type { PartFile } from './schema/script.ts'
import type { QuestionFile, StepFile } from './schema/steps.ts'
import type { Path } from '../shape/path.ts'
import type { Micros } from '../../base/units.ts'
import type { Run } from '../../kernel/run.ts'
import { idOf } from '../../features/sites/own-names.ts'

/** A lesson step: a point at which playback pauses and shows text. In a lesson of beats, each beat is one. */
export interface Step {
  /** The kind of a beat. A step without one may answer, tell and ask, page by page. */
  kind?: 'tell' | 'ask' | 'reveal' | 'do'
  /** The index of a beat's run among the lesson's runs. */
  run?: number
  /** The index in the file's `beats` of this beat, or of the story that it is from. */
  beat?: number
  title: string
  /** Markdown. */
  words: string
  /** Speaker notes, in Markdown. */
  notes: string
  /** Things to highlight: a process, `message TYPE`, `entry NUMBER`, `panel ID`, `calculator NAME`, `bytes …`, `latency …`, `search …`, `scenario NAME`, `part NAME`. */
  highlight: readonly string[]
  /** Button label for the action taken on continuing. Null if continuing only advances time. */
  offer: string | null
  /** Simulated seconds per second until the next step. Null uses the lab's default. */
  speed: number | null
  questions: readonly Question[]
  /** Index of the script part that triggers this step. */
  part: number
  /** The reason in plain words, for *Why?*. */
  why?: string
  stage?: StageChoice
  task?: Task
  /** The Timeline with this cut takes the place of the stage. */
  cut?: CutBeat
  /** The server that is open beside the stage. */
  open?: ServerChoice
  /** A beat of the story that opens the lesson. */
  isOpening?: true
  /** The last beat of a story. Free play follows it, and no recap. */
  endsStory?: true
  /** The id or label of a dock control that a story suggests here, without making it a task. */
  suggests?: string
  /** It tells one of a script's `answers`, which comes only if the reader takes that action. */
  answer?: {
    isTaken: boolean
    meanwhile?: string | undefined
    /** Its moment, if no part of the script stands for it. */
    arrival?: Fired
  }
  /** Conditions that must hold here, because the words say so. */
  check?: readonly string[]
  /** Other words. The first whose condition holds here is shown. */
  cases?: readonly {
    when: string
    side?: Choice['side']
    title?: string | undefined
    say?: string | undefined
    why?: string | undefined
  }[]
}

/** What a *do* beat asks of the reader. Without `done`, its control starts the next beat's run. */
export interface Task {
  done?: string
  /** The indices of the script part that does it for the reader, and of the one that waits for `done`. */
  standIn?: number
  end?: number
  /** The id of the dock control to suggest. */
  control?: string
  /** The run stays paused until the reader has taken this many actions. */
  actions: number
  /** Whether time may pass before the reader acts. */
  waits: boolean
  /** Other ways to do it, which a check plays too. */
  also: readonly (readonly ScriptCommand[])[]
  wrong?: readonly WrongMove[]
  /** The button that does it, among those of the wrong moves. */
  label?: string
  /** The words after a move that is neither right nor one of the wrong ones. Markdown. */
  hint?: string
}

/** A move that does not do its task. It is explained `delay` after `when` holds. */
export interface WrongMove {
  when: string | null
  delay: Micros
  title: string
  /** Markdown. */
  words: string
  why?: string
  check: readonly string[]
  open?: ServerChoice
  control?: string
  label?: string
  /** The script that makes this move: the task's own with other commands, or that of `run`. */
  script: Script
  /** The run that it starts, if its task starts one. */
  run?: Run<LabTypes>
  until: Micros
}

/** A question that is asked before the run has answered it. */
export interface Question {
  ask: string
  choices: readonly Choice[]
  /** The answer given in the file, or null if the run decides. */
  answer: string | null
  /** The step at which the answer is known. */
  by: number
  /** Markdown, shown with the answer. */
  why: string
}

export interface Choice {
  text: string
  /** The condition that makes it the right one. Null if the question's `answer` decides. */
  when: string | null
  /** In a comparison, the side on which the condition must hold. Null means both. */
  side?: 0 | 1 | null
}

/** A script part and its path in the file. */
export interface Said {
  part: PartFile
  path: Path
  /** The names that these fields have in the file, if they differ. */
  fields?: { do?: string; when?: string }
  /** It does a task for the reader, with its commands or by pressing the control of this id. */
  standsIn?: true | string
}

/**
 * Converts lesson steps to script parts. A step is reached when its condition first holds. Its actions are separate
 * parts, so that the run can pause before them.
 */
export function partsOf(steps: readonly StepFile[]): { said: Said[]; places: number[] } {
  const said: Said[] = []
  const places: number[] = []
  for (const [i, step] of steps.entries()) {
    const path = ['steps', i]
    places.push(said.length)
    said.push({ part: { at: step.at, when: step.when, delay: step.delay, title: step.title }, path })
    if (step.do !== undefined) said.push({ part: { do: step.do, unless: step.unless, optional: step.optional }, path })
    for (const [k, part] of (step.then ?? []).entries()) said.push({ part, path: [...path, 'then', k] })
  }
  return { said, places }
}

/** Parses the steps. `places` holds their script part indices. Errors include the field's path. */
export function readSteps(steps: readonly StepFile[], places: readonly number[], run: Sited): Read<Step[]> {
  const read: Step[] = []
  for (const [i, step] of steps.entries()) {
    const questions: Question[] = []
    for (const [k, asked] of (step.questions ?? []).entries()) {
      const question = readQuestion(asked, i, steps.length, run)
      if (!question.ok) return refuse(['steps', i, 'questions', k], question.error)
      questions.push(question.value)
    }
    const highlight = (step.highlight ?? []).map((word) => (isHighlight(word, []) ? word : idOf(run, word)))
    const wrong = highlight.find((word) => !isHighlight(word, run.processes))
    if (wrong !== undefined) return refuse(['steps', i, 'highlight'], shortened(`${HIGHLIGHTS}, found “${wrong}”`))
    read.push({
      title: step.title,
      words: step.words,
      notes: step.notes ?? '',
      highlight,
      offer: step.offer ?? null,
      speed: step.speed ?? null,
      questions,
      part: places[i] as number,
    })
  }
  return done(read)
}

/** `field` is the name that `when` has in the file. */
export function readQuestion(
  { ask, choices, among, when, answer: said, by = 1, why = '' }: QuestionFile,
  step: number,
  steps: number,
  run: Sited,
  field = 'when',
): Result<Question> {
  const answer = among === 'servers' && said !== undefined ? idOf(run, said) : said
  const found = choicesOf({ choices, among, when }, run, field)
  if (!found.ok) return found
  const isTicked = found.value.some((choice) => choice.when === null)
  if (isTicked && answer === undefined) return fail('expected “answer”, the text of the right choice, found nothing')
  // A ticked question of the last step is answered as soon as the reader chooses.
  const due = isTicked && by === 1 ? Math.min(step + 1, steps - 1) : step + by
  if (due >= steps) return fail('expected a step after it by which the run has decided it, found none')
  if (answer !== undefined && !found.value.some(({ text }) => text === answer))
    return fail(`answer: expected one of ${found.value.map(({ text }) => text).join(', ')}, found “${answer}”`)
  return ok({ ask, choices: found.value, answer: answer ?? null, by: due, why })
}

function choicesOf(
  { choices, among, when }: Partial<Pick<QuestionFile, 'choices' | 'among' | 'when'>>,
  { processes }: Sited,
  field: string,
): Result<readonly Choice[]> {
  if ((choices === undefined) === (when === undefined))
    return fail(`expected “choices”, each with its “when”, or one “${field}” for all`)
  if (choices !== undefined) return listedChoices(choices)
  const condition = when as string
  if (among === undefined)
    return ok([
      { text: 'Yes', when: condition },
      { text: 'No', when: `not (${condition})` },
    ])
  if (!condition.includes('{}')) return fail(`${field}: expected {} where the choice stands, found “${condition}”`)
  const names = among === 'servers' ? processes.filter(({ role }) => role === 'server').map(({ id }) => id) : among
  return ok(names.map((text) => ({ text, when: condition.replaceAll('{}', text) })))
}

function listedChoices(choices: NonNullable<QuestionFile['choices']>): Result<readonly Choice[]> {
  const texts = choices.filter((choice) => typeof choice === 'string')
  if (texts.length > 0 && texts.length < choices.length)
    return fail('choices: expected only texts, or a “when” for each choice, found both')
  if (texts.length === 1) return fail('choices: expected at least two, found one')
  const twice = texts.find((text, i) => texts.indexOf(text) < i)
  if (twice !== undefined) return fail(`choices: expected different texts, found “${twice}” twice`)
  return ok(choices.map((choice) => (typeof choice === 'string' ? { text: choice, when: null } : choice)))
}

export const HIGHLIGHTS =
  'expected a process, “leader”, “message TYPE”, “entry NUMBER”, “panel NAME”, “calculator NAME” or “scenario NAME”'

export const isHighlight = (word: string, processes: Sited['processes']): boolean =>
  /^(leader|message \w+|entry \d+|panel \w+|scenario [\w-]+|calculator \w+( \w+=[^\s=]+| run| hide)*)$/.test(word) ||
  /^bytes \w+ ((json|tlv|protobuf)( (overhead|padding|defaults))?|parts \w+|bits \w+( slider)?|(writer|reader)( \w+)+)$/.test(
    word,
  ) ||
  /^latency (dots( (average|p99|curves|alert|log|servers))*|sorted|disks( majority| hide)?)$/.test(word) ||
  /^review (fallacies [0-8]|order [0-4]|(books|facts) [0-3])$/.test(word) ||
  /^search (runs|states( (crashes|drops|duplicates|timeouts|requests|steps)=\d{1,2})*)$/.test(word) ||
  processes.some(({ id }) => id === word)

/** The index of the first step that says these words, or -1. */
export const stepWithWords = (steps: readonly Pick<Step, 'title' | 'words'>[], wanted: string): number =>
  steps.findIndex(({ title, words }) => `${title} ${words}`.replaceAll('*', '').includes(wanted))
