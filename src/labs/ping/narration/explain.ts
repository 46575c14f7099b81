import { defineReasons, type Explainer, type Fact, grounds, who } from '../../../kit/index.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Ping } from '../types.ts'

/** A fact of a server's state: it waits for the answer to this ping. */
const openPing = (nonce: number): Fact<Ping, ServerState> => ({
  name: 'an open ping',
  holds: ({ open }) => open?.nonce === nonce,
})

/** What *Why?* needs to know. The engine finds the messages and the faults behind each claim. */
const reasons = defineReasons<Ping, ServerState>({
  notes: {
    missed: ({ by }, { self, waited }) => ({
      question: `Why did ${who(self)} miss an answer from ${who(by)}?`,
      label: 'no answer in time',
      says: `${who(self)} sees only that no pong came within ${waited}. It cannot tell why.`,
      verdict: 'allowed',
      about: [by],
    }),
    answered: ({ by }, { self }) => ({
      question: `Why did ${who(self)} count an answer from ${who(by)}?`,
      label: 'counts it',
      says: `${who(self)} gets the answer to its ping, and counts it.`,
      isRoutine: true,
    }),
  },

  standing(id, { world, stateOf }) {
    const open = world.status(id) === 'up' ? stateOf(id)?.open : null
    if (!open) return []
    const answer = grounds.quorum<Ping, ServerState>({
      members: [open.to],
      counted: [],
      isMet: false,
      since: openPing(open.nonce),
      asks: (message) => message.type === 'Ping' && message.nonce === open.nonce,
      answers: (message) => message.type === 'Pong' && message.nonce === open.nonce,
    })
    const says = `${who(id)} has pinged ${who(open.to)}, and has no answer yet.`
    return [{ on: id, question: `Why does ${who(id)} wait?`, label: 'waits', says, grounds: [answer] }]
  },

  mistakes: {
    countEveryPong: ({ self, before, after, notes }) =>
      after.answered > before.answered &&
      notes.length === 0 &&
      `${who(self)} counts an answer for which it does not wait.`,
  },
})

export const explainer: Explainer<Ping> = { reasons: () => reasons }
