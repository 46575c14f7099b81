import type { Requests, Topic } from '../../../kit/index.ts'
import type { Action, Chain } from '../types.ts'

export const messageTypes = [
  'tx',
  'inv',
  'gettx',
  'block',
  'getheaders',
  'headers',
  'getdata',
  'status',
  'goods',
] as const
export const timerNames = { server: ['mine', 'hash', 'announce'], client: ['resend'] }

export const requests: Requests<Action['type'], Chain['operation']['type']> = {
  actions: {
    strategy: ['strategy'],
    publish: ['all'],
    forge: ['flaw'],
    edit: ['height'],
    remine: [],
    adoptLimit: [],
    ship: [],
  },
  operations: { pay: ['amount'], takeBack: [] },
  fields: { amount: 'number', height: 'number', all: 'flag' },
}

const topic = (
  id: Chain['config']['topic'],
  title: string,
  opening: string,
  experiment: NonNullable<Topic<Chain>['experiment']>,
): Topic<Chain> => ({
  id,
  title,
  opening,
  experiment,
  includes: ({ config }) => config.topic === id,
})
export const topics = [
  {
    ...topic('work', 'Proof of work', 'intro', { config: { hashrate: 100, powers: '' }, speed: 4 }),
    lesson: 'chain/proof-of-work',
  },
  topic('forks', 'Forks', 'intro-forks', { speed: 6 }),
  topic('attacks', 'Attacks', 'intro-attacks', { speed: 8 }),
]
