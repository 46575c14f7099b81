import { defineReasons } from '../../../../kit/index.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Raft } from '../../types.ts'
import { termHue } from '../../view-model/term-hue.ts'
import { entriesText, label, payload } from '../labels.ts'
import { electionNotes } from './elections.ts'
import { applied, clipped, entryWords } from './facts.ts'
import { logNotes, logRules } from './logs.ts'
import { broken, mistakes } from './mistakes.ts'
import { lastWrite, requestNotes, requestRules, requestSends } from './requests.ts'
import { standing, target } from './standing.ts'

function arrowWords(message: Raft['message']): string {
  switch (message.type) {
    case 'AppendEntries': {
      const [first, second] = message.entries
      if (first === undefined) return 'heartbeat'
      return second ? entriesText(first.index, message.prevLogIndex + message.entries.length) : entryWords(first)
    }
    case 'AppendEntriesReply':
      return message.success ? 'ack' : 'no'
    case 'RequestVote':
      return 'vote for me?'
    case 'PreVote':
      return 'would you vote?'
    default:
      return clipped(payload(message) ?? label(message))
  }
}

export const reasons = defineReasons<Raft, ServerState>({
  notes: { ...electionNotes, ...logNotes, ...requestNotes },
  rules: { ...logRules, ...requestRules },
  sends: requestSends,
  standing,
  target,
  mistakes,
  broken,
  answer({ command }, outcome, scene) {
    const state = outcome.type === 'ok' ? scene.stateOf(outcome.from) : null
    if (outcome.type !== 'ok' || state === null) return null
    const write = lastWrite(state, 'key' in command ? command.key : undefined, outcome.served.index)
    return { fact: write && applied(write), from: [outcome.from] }
  },
  arrow: (message) => ({ label: arrowWords(message), hue: 'term' in message ? termHue(message.term) : null }),
  role: ({ role, currentTerm }) =>
    role === 'leader'
      ? { label: `leads term ${currentTerm}`, hue: termHue(currentTerm), kind: 'leads' }
      : { label: `term ${currentTerm}`, hue: termHue(currentTerm), kind: 'holds' },
})
