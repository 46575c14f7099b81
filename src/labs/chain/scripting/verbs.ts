import { act, invoke, type Verb, withServer } from '../../../kit/index.ts'
import { COIN_VALUE } from '../protocol/block.ts'
import { MERCHANT } from '../protocol/config.ts'
import { STRATEGIES } from '../protocol/state.ts'
import { type Action, type Chain, FLAWS } from '../types.ts'

/** A verb whose value is a node and perhaps one word. `read` returns the action, or what it expected. */
const nodeVerb = (
  name: string,
  example: string,
  says: string,
  read: (word: string) => Action | string,
): Verb<Chain> => ({
  name,
  says,
  example: { [name]: example },
  read(value, _options, world) {
    const [id = '', ...rest] = value.trim().split(/\s+/)
    const action = read(rest.join(' '))
    return withServer(id, world, () =>
      typeof action === 'string'
        ? { error: `expected ${action} after the node, found “${rest.join(' ')}”` }
        : act(id, action),
    )
  },
})

export const verbs: readonly Verb<Chain>[] = [
  {
    name: 'pay',
    says: 'A wallet pays the merchant c2 through its own node. The payments of c1 are named p1, p2 and so on.',
    example: { pay: '10 coins' },
    options: ['client'],
    read: (value, { client }, world) =>
      /^[1-9]\d*( coins?)?$/.test(value) && Number.parseInt(value, 10) < COIN_VALUE
        ? invoke({ type: 'pay', amount: Number.parseInt(value, 10) }, { client }, world)
        : { error: `expected an amount from 1 to ${COIN_VALUE - 1}, as in “10 coins”, found “${value}”` },
  },
  {
    name: 'takeBack',
    says: 'A wallet spends the coin of its last payment again, to itself, with five times the fee. For p1, this is p1x.',
    example: { takeBack: 'c1' },
    read: (client, _options, world) => invoke({ type: 'takeBack' }, { client }, world),
  },
  {
    name: 'ship',
    says: 'The merchant ships for the latest payment at once, without waiting for more confirmations.',
    example: { ship: 'c2' },
    read: (value) =>
      value === MERCHANT
        ? act(value, { type: 'ship' })
        : { error: `expected the merchant ${MERCHANT}, found “${value}”` },
  },
  nodeVerb(
    'strategy',
    'n6 selfish',
    `Sets how a node mines: ${STRATEGIES.join(', ')}. The first double spend of n6 pays with n6p1.`,
    (word) => {
      const strategy = STRATEGIES.find((one) => one === word)
      return strategy ? { type: 'strategy', strategy } : `one of ${STRATEGIES.join(', ')}`
    },
  ),
  nodeVerb('publish', 'n6 all', 'A node publishes `one` secret block, `all`, or those up to a height.', (word) => {
    if (/^\d+$/.test(word)) return { type: 'publish', all: false, height: Number(word) }
    return ['', 'one', 'all'].includes(word) ? { type: 'publish', all: word !== 'one' } : 'one, all or a height'
  }),
  nodeVerb('forge', 'n1 reward', `A node finds a block that breaks a rule: ${FLAWS.join(', ')}.`, (word) => {
    const flaw = FLAWS.find((one) => one === word)
    return flaw ? { type: 'forge', flaw } : `one of ${FLAWS.join(', ')}`
  }),
  nodeVerb('edit', 'n1 2', 'A node changes the block at this height in a copy of its chain.', (word) =>
    /^\d+$/.test(word) ? { type: 'edit', height: Number(word) } : 'a height',
  ),
  nodeVerb(
    'remine',
    'n1',
    'A node mines on that copy, broken blocks first, and publishes it once it is heavier.',
    (word) => (word === '' ? { type: 'remine' } : 'nothing'),
  ),
  nodeVerb('adoptLimit', 'n3', 'With the mistake ownLimit: a node takes the lower limit of n1 and n2.', (word) =>
    word === '' ? { type: 'adoptLimit' } : 'nothing',
  ),
]
