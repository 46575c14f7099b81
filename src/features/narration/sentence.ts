import type { Command } from '../../kernel/command.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'

/** An event's narration: its text, the processes involved and its tone. */
export interface Sentence {
  text: string
  about: readonly ProcessId[]
  tone: Tone
  /** Set if it tells a command, or the refusal of one. */
  kind?: 'command' | 'refusal'
  /** The type of the command that it tells. */
  command?: Command<LabTypes>['type']
  /** The lab's action, if that command is `act`. */
  action?: LabTypes['action']
  /** Who gave that command, in the words that `text` begins with. */
  actor?: string
  /** A few words for harm that remains after the system recovers: `New cluster forced`. Every export shows them. */
  damage?: string
  /** One of the lab's `defineFacts`, by which its situation finds this event. Users of the library read it too. */
  fact?: string
  /** The stored keys that the event concerns. */
  keys?: readonly string[]
  /** The event as a link of the chain below the headline, in a few words: `n4 won term 2`. */
  brief?: string
  /** A change of role, a loss or a refusal. The chain prefers it to other events. */
  isTurn?: boolean
  /** It changes nothing, like an idle probe, so *Forward* does not stop at it. */
  isRoutine?: boolean
  /** For a situation that needs more than the name of a `fact`: the event as plain data, in a union of the lab's own. */
  details?: { readonly type: string }
}

/** An outcome in a word or two. */
export interface OutcomeWords {
  text: string
  /** `open` if it is unknown whether the operation took effect. */
  verdict: 'ok' | 'failed' | 'open'
  /** Set if `text` would only repeat the request. */
  isDone?: true
  /** A comparison shows this in large type, if `text` is only a detail. */
  headline?: string
}

export type Tone = 'plain' | 'good' | 'bad' | 'user'

/** A sentence for the story of a run. `about` lists the processes that it mentions. */
export const say = (text: string, about: readonly ProcessId[], tone: Tone = 'plain'): Sentence => ({
  text,
  about,
  tone,
})

/** Makes a sentence a turning point of the chain below the headline, which tells it in the words of `brief`. */
export const turn = (brief: string, sentence: Sentence): Sentence => ({ ...sentence, brief, isTurn: true })
