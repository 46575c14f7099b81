import { type Phase, type PhaseDraft, phasesInOrder } from '../../../../kit/index.ts'

const DISPENSABLE = ['announce', 'ask', 'pass', 'store', 'action', 'answer']

export const arrangedPhases = (draft: PhaseDraft): Phase[] => phasesInOrder(draft, DISPENSABLE)
