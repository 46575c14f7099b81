import type { World } from '../../../kernel/types.ts'
import { act, invoke, type VerbResult } from '../../../kit/verbs.ts'
import type { Verb } from '../../../lab/definition/definition.ts'
import type { Question } from '../protocol/state.ts'
import { MODES } from '../protocol/config.ts'
import type { Action, Discovery } from '../types.ts'

type V = Verb<Discovery>
const BEHAVIOURS = ['passing', 'warning', 'critical', 'grey'] as const
const expected = (what: string, found: string) => ({ error: `expected ${what}, found “${found}”` })

function orderTo(role: string, id: string, action: Action, world: World<Discovery>): VerbResult<Discovery> {
  const ids = world.ids(role)
  return ids.includes(id)
    ? act(id, action)
    : expected(ids.length === 0 ? `a run with a ${role}` : `one of ${ids.join(', ')}`, id)
}

const order = (type: Exclude<Action['type'], 'behave'>, role: string, example: string, says: string): V => ({
  name: type,
  says,
  example: { [type]: example },
  options: [],
  read: (id, _options, world) => orderTo(role, id, { type }, world),
})

const question = (name: string, type: Question, says: string): V => ({
  name,
  says: `${says} \`mode\` is ${MODES.join(', ')}.`,
  example: { [name]: 'foo' },
  options: ['via', 'client', 'mode'],
  read(service, { mode: written = 'default', ...options }, world) {
    const mode = MODES.find((one) => one === written)
    if (service !== 'foo') return expected('foo', service)
    return mode === undefined
      ? expected(`the mode ${MODES.join(', ')}`, written)
      : invoke({ type, mode }, options, world)
  },
})

export const verbs: readonly V[] = [
  order('stop', 'instance', 'f2', 'The instance dies. Its machine runs on and refuses connections.'),
  order('replace', 'instance', 'f2', 'A new instance starts in its place, at a new address.'),
  order('drain', 'instance', 'f2', 'The instance deregisters, and goes on serving.'),
  order('reuse', 'instance', 'f2', 'Another service starts at the address of a stopped instance.'),
  order('reload', 'agent', 'm2', 'The agent reloads its configuration.'),
  order('publish', 'host', 'p1', 'A publisher makes a new DNS plan, checks that it is the newest, and applies it.'),
  {
    name: 'behave',
    says: `The instance becomes ${BEHAVIOURS.join(', ')}. A grey one passes its check and fails requests.`,
    example: { behave: 'f3 grey' },
    options: [],
    read(value, _options, world) {
      const [id = '', ...rest] = value.trim().split(/\s+/)
      const as = BEHAVIOURS.find((one) => one === rest.join(' '))
      return as === undefined
        ? expected(`an instance and one of ${BEHAVIOURS.join(', ')}`, value)
        : orderTo('instance', id, { type: 'behave', as }, world)
    },
  },
  {
    name: 'ask',
    says: 'A caller sends foo one more request.',
    example: { ask: 'foo' },
    options: ['client'],
    read: (service, options, world) =>
      service === 'foo' ? invoke({ type: 'ask' }, options, world) : expected('foo', service),
  },
  question('where', 'where', 'Asks for the passing addresses.'),
  question('health', 'health', 'Asks for the status of each instance.'),
  question('configOf', 'config', 'Asks for the configuration, and which features this caller has.'),
  question('leaderOf', 'leader', 'Asks which instance leads. Only instances with leases elect one.'),
  {
    name: 'set',
    says: 'Writes a key of foo’s configuration. A key under features/ takes a percentage of callers.',
    example: { set: 'features/search = 25%' },
    options: ['via', 'client'],
    read(text, options, world) {
      const [, key, value] = /^([\w/.-]{1,100}) *= *(\S.{0,99})$/.exec(text.trim()) ?? []
      if (key === undefined || value === undefined) return expected('KEY = VALUE, each of at most 100 characters', text)
      if (key.startsWith('features/') && !/^(100|\d\d?) ?%$/.test(value))
        return expected('a percentage from 0% to 100%', value)
      return invoke({ type: 'write', changes: [{ type: 'put', key: `foo/${key}`, value }] }, options, world)
    },
  },
  {
    name: 'snapshot',
    says: 'The registry saves a snapshot of its catalogue, or restores the last one.',
    example: { snapshot: 'save' },
    options: ['via', 'client'],
    read: (type, options, world) =>
      type === 'save' || type === 'restore'
        ? invoke({ type: 'write', changes: [{ type }] }, options, world)
        : expected('save or restore', type),
  },
]
