import type { Headline, Micros, Phase, ToldEvent } from '../../../../kit/index.ts'
import { majorityOf } from '../../protocol/quorum.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import type { Scene } from './scene.ts'

/** Phases in any order, with gaps for those that do not apply. */
export type Draft = readonly (Phase | false | undefined)[]

/** A headline whose phases are yet to be arranged. */
export type Account = Omit<Headline, 'phases'> & { draft?: Draft }

const MOST = 6
const MOST_CHARACTERS = 86
/** The present phase counts with a fixed length, because its words change. */
const PRESENT_CHARACTERS = 16
const LONGEST_ACTION = 32
/** The phases that give way if there are too many, first to last. */
const DISPENSABLE = [
  'atOnce',
  'redirect',
  'back',
  'timer',
  'votes',
  'confirm',
  'differ',
  'undecided',
  'retry',
  'action',
  'stepDown',
  'log',
  'relog',
  'apply',
  'catchUp',
  'answer',
]

export const done = (id: string, text: string, line: ToldEvent | undefined): Phase | undefined =>
  line && { id, text, state: 'done', at: line.at, seq: line.seq }

export const failed = (id: string, text: string, line: ToldEvent | undefined): Phase | undefined =>
  line && { id, text, state: 'failed', at: line.at, seq: line.seq }

export const coming = (id: string, text: string): Phase => ({ id, text, state: 'coming' })

export const isPending = (draft: Draft): boolean => draft.some((phase) => phase && phase.state === 'coming')

/** Waits for a timer, if one is running. */
export const waitingUntil = ({ context }: Scene, due: Micros = Infinity): Pick<Headline, 'state' | 'waitsUntil'> =>
  due === Infinity ? { state: 'busy' } : { state: 'waiting', waitsUntil: Math.max(context.at, due) }

/** `2 confirmed, 3 needed` */
export function tallyText(count: string, { configuration }: ServerView): string {
  const { voters = [], outgoing = [] } = configuration ?? {}
  return `${count}, ${outgoing.length > 0 ? 'two majorities' : majorityOf(voters.length)} needed`
}

/** The copies of an entry that a leader knows of. */
export function copiesText(leader: ServerView, index: number): string {
  const { id, followers, configuration } = leader
  const own = configuration?.voters.includes(id) || configuration?.outgoing.includes(id) ? 1 : 0
  const others = followers.filter(({ learner, matchIndex }) => !learner && matchIndex >= index)
  return tallyText(`${own + others.length} confirmed`, leader)
}

/** The user's action and the other ended phases in the order of time, then the present one and those to come. */
export function arrangedPhases(scene: Scene, draft: Draft): Phase[] {
  const own = draft.filter((phase) => phase !== false && phase !== undefined)
  const [next, ...later] = own.filter(({ state }) => state === 'coming')
  const ended = [actionPhase(scene, own.length === 0) ?? [], own.filter(({ state }) => state !== 'coming')].flat()
  let phases = ended.toSorted(byTime).concat(next === undefined ? [] : { ...next, state: 'now' })
  for (const id of DISPENSABLE)
    if (!fits(phases)) phases = phases.filter((phase) => phase.id !== id || phase.state === 'now')
  // Those to come get the room that is left, so that a done phase does not go and return.
  return [...phases.slice(-MOST), ...later.filter((_, i) => fits([...phases, ...later.slice(0, i + 1)]))]
}

const fits = (phases: readonly Phase[]): boolean =>
  phases.length <= MOST &&
  phases.reduce((sum, { text, state }) => sum + (state === 'now' ? PRESENT_CHARACTERS : text.length), 0) <=
    MOST_CHARACTERS

/** The phases of one handler keep the draft's order. */
const byTime = (a: Phase, b: Phase): number =>
  (a.at ?? 0) - (b.at ?? 0) || (a.id === 'action' || b.id === 'action' ? (a.seq ?? 0) - (b.seq ?? 0) : 0)

const SHORT_ACTIONS: Readonly<Record<string, string>> = {
  cut: 'You cut the network',
  mend: 'You healed the cut',
  configure: 'You changed a setting',
  network: 'You changed the network',
  link: 'You changed a link',
  disk: 'You changed a disk',
  clock: 'You changed a clock',
  workload: 'You changed the workload',
  message: 'You changed a message’s fate',
}

/** An action that takes many words is left to the other phases, if there are any. */
function actionPhase({ lines, context: { last } }: Scene, isAlone: boolean): Phase | undefined {
  const line = lines.findLast(({ tone }) => tone === 'user')
  if (line === undefined || last === undefined || last.type === 'invoke') return undefined
  const refusal = lines.find(({ kind, at, seq }) => kind === 'refusal' && at === line.at && seq > line.seq)
  if (refusal !== undefined) return failed('action', 'not done', refusal)
  const text = line.brief ?? line.text
  if (text.length <= LONGEST_ACTION) return done('action', text, line)
  const short = SHORT_ACTIONS[last.type] ?? (isAlone ? text : undefined)
  return short === undefined ? undefined : done('action', short, line)
}
