import { act, invoke, pairWarning, type Verb, type VerbResult, type World } from '../../../kit/index.ts'
import type { Question } from '../protocol/state.ts'
import { LOCALITIES, MODES, TAGS } from '../protocol/config.ts'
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
  read: (id, _options, world) => orderTo(role, id, { type }, world),
})

const CHOICES = { mode: MODES, tag: TAGS, locality: LOCALITIES }

const question = (name: string, type: Question, says: string, choices: (keyof typeof CHOICES)[] = ['mode']): V => ({
  name,
  says: [says, ...choices.map((key) => `\`${key}\` is ${CHOICES[key].join(', ')}.`)].join(' '),
  example: { [name]: 'foo' },
  options: ['via', 'client', ...choices],
  read(service, options, world) {
    if (service !== 'foo') return expected('foo', service)
    const chosen = <C extends string>(among: readonly C[], written?: string) =>
      among.find((one) => one === (written ?? among[0]))
    const mode = chosen(MODES, options['mode'])
    const tag = chosen(TAGS, options['tag'])
    const locality = chosen(LOCALITIES, options['locality'])
    if (mode && tag && locality) return invoke({ type, mode, filter: { tag, locality } }, options, world)
    const wrong = mode === undefined ? 'mode' : tag === undefined ? 'tag' : 'locality'
    return expected(`the ${wrong} ${CHOICES[wrong].join(', ')}`, options[wrong] ?? '')
  },
})

/** The keys with a meaning, and the values that each takes. */
const VALUES: readonly [key: RegExp, value: RegExp, wanted: string][] = [
  [/^features\//, /^(100|\d\d?) ?%$/, 'a percentage from 0% to 100%'],
  [/^enabled$/, /^(true|false)$/, 'true or false'],
  [/^limit$/, /^\d{1,6}$/, 'a whole number of requests a second'],
  [/^access$/, /^(all|c\d+([ ,]+c\d+)*)$/, 'all, or callers such as c1 c2'],
]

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
  question('where', 'where', 'Asks for the passing addresses.', ['mode', 'tag', 'locality']),
  question('health', 'health', 'Asks for the status of each instance.'),
  question('configOf', 'config', 'Asks for the configuration, and which features this caller has.'),
  question('leaderOf', 'leader', 'Asks which instance leads. Only instances with leases elect one.'),
  {
    name: 'set',
    says: 'Writes a key of foo’s configuration. Instances obey `enabled = false`, `access = c1 c2` and `limit = 5` (requests a second). A key under features/ takes a percentage of callers.',
    example: { set: 'features/search = 25%' },
    warning: pairWarning,
    options: ['via', 'client'],
    read(text, options, world) {
      const [, key, value] = /^([\w/.-]{1,100}) *= *(\S.{0,99})$/.exec(text.trim()) ?? []
      if (key === undefined || value === undefined) return expected('KEY = VALUE, each of at most 100 characters', text)
      const broken = VALUES.find(([name, allowed]) => name.test(key) && !allowed.test(value))
      if (broken !== undefined) return expected(broken[2], value)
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
