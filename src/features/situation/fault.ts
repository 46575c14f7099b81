import type { Command } from '../../kernel/command.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import { listOf } from '../narration/list-of.ts'

export type FaultKind =
  | 'down'
  | 'paused'
  | 'stalled'
  /** Sides that are whole within, and exchange nothing. */
  | 'cut'
  /** Any other cut, such as a single link or one direction. */
  | 'partial-cut'
  | 'loss'
  | 'duplication'
  | 'delay'
  | 'bandwidth'
  /** Messages wait at their receiver, on all links or on some. */
  | 'held'
  /** Loss, duplication, delay or a bandwidth limit on single links. */
  | 'link'
  | 'slow'
  | 'clock'
  | 'slow-disk'
  | 'lying-disk'
  /** A message was dropped, delayed, duplicated, edited or forged. Like `wipe`, it happens once and is never in force. */
  | 'message'
  | 'wipe'

export interface Fault {
  /** Unique among the faults in force. It stays the same while the fault's numbers change. */
  id: string
  kind: FaultKind
  /** For a tag: `30 % loss`. */
  label: string
  /** For a sentence: `packet loss is 30 %`. */
  clause: string
  /** For the mark on a slow server, a wrong clock or a wiped disk, in ever shorter wordings: `20× slower`, `slow`. */
  mark?: readonly string[]
  /** The processes that it strikes. Empty if it strikes all. */
  about: readonly ProcessId[]
  /** It changes nothing, like loss in a lab that uses only streams. */
  isFutile?: true
  undo: readonly Command<LabTypes>[]
}

const NAMES: Record<FaultKind, string> = {
  down: 'crash',
  paused: 'pause',
  stalled: 'stall',
  cut: 'cut',
  'partial-cut': 'cut',
  loss: 'loss',
  duplication: 'duplicates',
  delay: 'delay',
  bandwidth: 'bandwidth',
  held: 'held messages',
  link: 'bad link',
  slow: 'slow server',
  clock: 'wrong clock',
  'slow-disk': 'slow disk',
  'lying-disk': 'lying disk',
  message: 'tampering',
  wipe: 'wiped disk',
}

/** The shortest sentence that still names faults: `Faults: crash and cut.` It names at most `max` kinds. */
export function faultKindsText(faults: readonly Fault[], max = Number.POSITIVE_INFINITY): string {
  const names = [...new Set(faults.map(({ kind }) => NAMES[kind]))]
  return `${faults.length === 1 ? 'Fault' : 'Faults'}: ${listOf(names, { max })}.`
}
