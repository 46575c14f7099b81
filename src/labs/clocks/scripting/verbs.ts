import { act, clientBeside, type Verb, type VerbResult, type World } from '../../../kit/index.ts'
import { DINNER } from '../protocol/dinner.ts'
import type { Request } from '../protocol/operations.ts'
import type { Clocks } from '../types.ts'

const OPTIONS = ['by', 'note', 'client'] as const

/** `by` names the friend, `note` the note, and `client` the client that asks. */
export const verbs: readonly Verb<Clocks>[] = [
  {
    name: 'decide',
    says: 'A friend decides, knowing what it holds, and tells nobody. The note is `dinner` if none is named.',
    example: { decide: 'Tuesday', by: 'ben' },
    options: OPTIONS,
    read: (value, options, world) =>
      /^\S+$/.test(value)
        ? asked((key) => ({ type: 'decide', key, value }), options, world)
        : { error: `expected one word, found “${value}”` },
  },
  {
    name: 'tell',
    says: 'The friend `by` sends its note to another.',
    example: { tell: 'dave', by: 'ben' },
    options: OPTIONS,
    read(to, options, world) {
      const friends = world.ids('server')
      if (!friends.includes(to)) return { error: `expected ${friends.join(', ')}, found “${to}”` }
      if (to === options['by']) return { error: `by: ${to} cannot tell itself` }
      return asked((key) => ({ type: 'tell', key, to }), options, world)
    },
  },
  {
    name: 'ask',
    says: 'A client asks a friend what its note says.',
    example: { ask: 'alice' },
    options: ['note', 'client'],
    read: (by, options, world) => asked((key) => ({ type: 'ask', key }), { ...options, by }, world),
  },
  {
    name: 'askTime',
    says: 'A friend asks the time servers now.',
    example: { askTime: 'ben' },
    read: (process, _options, world) =>
      world.ids('server').includes(process)
        ? act<Clocks>(process, { type: 'askTime' })
        : { error: `expected ${world.ids('server').join(', ')}, found “${process}”` },
  },
]

function asked(
  request: (key: string) => Request,
  options: Record<string, string>,
  world: World<Clocks>,
): VerbResult<Clocks> {
  const { by, note = DINNER, client = clientBeside(world, by) } = options
  const friends = world.ids('server')
  if (by === undefined || !friends.includes(by))
    return { error: `by: expected ${friends.join(', ')}, found ${by === undefined ? 'nobody' : `“${by}”`}` }
  if (!/^[\w:-]+$/.test(note)) return { error: `note: expected one word, found “${note}”` }
  if (client === undefined || !world.ids('client').includes(client))
    return { error: `client: expected ${world.ids('client').join(', ')}, found “${client}”` }
  return { command: { type: 'invoke', client, operation: { ...request(note), via: by } } }
}
