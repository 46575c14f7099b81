import { act, invoke, keyVerb, pairVerb, type Verb, type VerbResult, type World } from '../../../kit/index.ts'
import { signatureOf } from '../protocol/byzantine/general.ts'
import type { Value } from '../protocol/config.ts'
import type { Message } from '../protocol/messages.ts'
import { type TacticName, PLANS } from '../protocol/state.ts'
import type { Generals } from '../types.ts'
import { reworded } from './rewording.ts'

/** A client always asks the primary, so its verbs have no `via`. */
const withoutVia = (verb: Verb<Generals>): Verb<Generals> => ({ ...verb, options: ['client'] })

/** Parses `L3 > L1 retreat`. */
function withOrder(
  text: string,
  then: (from: string, to: string, order: Value) => VerbResult<Generals>,
): VerbResult<Generals> {
  const [, from, to = '', order] = /^\s*(\w+)\s*>\s*(\w+)\s+(attack|retreat)\s*$/.exec(text) ?? []
  if (from !== undefined) return then(from, to, order as Value)
  return { error: `expected two generals and an order, as in “L3 > L1 retreat”, found “${text}”` }
}

export const verbs: readonly Verb<Generals>[] = [
  {
    name: 'traitor',
    says: `Somebody lies from now on: ${PLANS.join(', ')}. With honest, a replica stops.`,
    example: { traitor: 'L3 split' },
    options: ['plan'],
    read(value, options, world) {
      const [id = '', plan = options['plan'] ?? 'byHand'] = value.trim().split(/\s+/)
      if (!world.ids('server').includes(id))
        return { error: `expected a process and how it lies, as in “L3 split”, found “${value}”` }
      if (![...PLANS, 'honest'].includes(plan))
        return { error: `expected one of ${PLANS.join(', ')}, honest, found “${plan}”` }
      return act<Generals>(id, { type: 'traitor', plan: plan as TacticName })
    },
  },
  {
    name: 'tell',
    says: 'What a traitor says to one general from now on.',
    example: { tell: 'L3 > L1 retreat' },
    read: (text) => withOrder(text, (from, to, value) => act<Generals>(from, { type: 'tell', to, value })),
  },
  {
    name: 'say',
    says: 'Changes what a traitor’s message under way says: to an order, a status or a request such as `x = 1`.',
    example: { say: 'L3 > L2 retreat' },
    read: (value, _options, world) => readSay(value, world),
  },
  {
    name: 'inject',
    says: 'A traitor gives one general another order, of its own accord.',
    example: { inject: 'C > L1 retreat' },
    read: (text, _options, world) =>
      withOrder(text, (from, to, order) => {
        const path = from === 'C' ? ['C'] : ['C', from]
        const message: Message =
          world.config.problem === 'signed'
            ? { type: 'Signed', value: order, signatures: path.map((id) => signatureOf(id, order)) }
            : { type: 'Say', value: order, path }
        return { command: { type: 'inject', from, to, message } }
      }),
  },
  withoutVia(
    pairVerb(
      {
        name: 'write',
        says: 'A client writes a key of the replicated store.',
        example: { write: 'x = 5', client: 'c1' },
      },
      (key, value) => ({ type: 'write', key, value }),
    ),
  ),
  withoutVia(
    keyVerb(
      { name: 'read', says: 'A client reads a key of the replicated store.', example: { read: 'x', client: 'c2' } },
      (key) => ({ type: 'read', key }),
    ),
  ),
  {
    name: 'deed',
    says: 'A client gives A1 a job for A2, and A1 asks until it is done.',
    example: { deed: 'c1' },
    read: (client, _options, world) => invoke({ type: 'deed' }, { client }, world),
  },
]

/** Parses a message and its new content. `L3>L2#1` names it by id, and `L3 > L2` means the oldest in flight. */
function readSay(text: string, world: World<Generals>): VerbResult<Generals> {
  const found = /^\s*(\w+)\s*>\s*(\w+)(#\d+(?:\+\d+)?)?\s+(\S.*?)\s*$/.exec(text)
  if (found === null)
    return { error: `expected a message and what it says instead, as in “L3 > L2 retreat”, found “${text}”` }
  const [, from, to, number, words] = found as unknown as [string, string, string, string | undefined, string]
  const flight = world
    .flights()
    .find((one) => (number === undefined ? one.from === from && one.to === to : one.id === `${from}>${to}${number}`))
  // The kernel refuses this command and reports the missing message.
  if (flight === undefined) {
    const replace: Message = { type: 'Say', value: 'retreat', path: [from] }
    return { command: { type: 'message', id: `${from}>${to}${number ?? ''}`, do: { replace } } }
  }
  const message = reworded(flight.message, from, words, world)
  if (message === null) return { error: `a ${flight.message.type} cannot say “${words}”` }
  return { command: { type: 'message', id: flight.id, do: { replace: message } } }
}
