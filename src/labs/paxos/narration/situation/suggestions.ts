import {
  acts,
  crashOf,
  cutOff,
  repairs,
  type Suggestion,
  type SuggestionContext,
  type Suggestions,
} from '../../../../kit/index.ts'
import type { PaxosConfig } from '../../protocol/config.ts'
import type { Request } from '../../protocol/operations.ts'
import { claim, invoke } from '../../view-model/controls.ts'
import type { PaxosView } from '../../view-model/view-types.ts'

/** Leads to the harm that each topic's rules prevent, and back. */
export function nextSteps(view: PaxosView, context: SuggestionContext): Suggestions {
  const mends = repairs(context.world)
  if (upIds(view).length < Math.max(2, view.acceptQuorum)) return mends
  const [first, ...rest] = { value: forValue, log: forLog, keys: forKeys }[view.mode](view, context).filter(Boolean)
  return [first, ...mends, ...rest, ...(view.mode === 'value' ? further(context) : [])]
}

const further = ({ world: { network } }: SuggestionContext): Suggestions => [
  {
    more: true,
    label: network.hold ? 'Let messages arrive by themselves' : 'Deliver each message by hand',
    commands: [{ type: 'network', settings: { hold: !network.hold } }],
    inputs: { drawn: 'acceptors' },
  },
  { more: true, label: 'Accept another value after the choice', scenario: 'paxos/accepted-after-the-choice' },
  { more: true, label: 'Reuse a ballot after a crash', scenario: 'paxos/one-ballot-two-values' },
]

const upIds = ({ servers }: PaxosView) => servers.flatMap(({ id, status }) => (status === 'up' ? id : []))

function forValue(view: PaxosView, { world, broken }: SuggestionContext): Suggestions {
  const { chosen, ballots } = view
  const { retry, mistakes } = world.config as PaxosConfig
  const [first = '', second = ''] = upIds(view)
  const begin = (id: string, value: string) => acts(id, { type: 'begin', value }).commands ?? []
  const rivals = { label: 'Let two propose at once', commands: [...begin(first, 'blue'), ...begin(second, 'orange')] }
  const proposer = ballots.find(({ isOpen, owner }) => isOpen && upIds(view).includes(owner))?.owner
  const crash = proposer !== undefined && crashOf(proposer, `Crash ${proposer}, the proposer`)
  if (chosen === null && proposer !== undefined)
    return [
      retry === 'at once' && { control: 'random-wait', label: 'Wait at random' },
      crash,
      world.cuts.length === 0 && cutOff([proposer], world),
    ]
  if (chosen === null)
    return [
      { control: 'propose' },
      rivals,
      retry !== 'at once' && { control: 'random-wait', label: 'Retry without waiting' },
    ]
  const other = chosen.text === 'green' ? 'pink' : 'green'
  const again = { label: `Let ${first} try ${other}`, commands: begin(first, other) }
  if (mistakes.promiseWithoutVote)
    return broken.includes('Agreement') ? [REPORT, { control: 'propose' }] : [again, REPORT]
  const hasLost = ballots.some(({ wanted, value }) => value !== null && wanted !== null && wanted.text !== value.text)
  return hasLost ? [HIDE, again, { control: 'crash' }] : [again, { control: 'crash' }, HIDE]
}

const REPORT = { control: 'report-votes', label: 'Report votes again' }
const HIDE = { control: 'report-votes', label: 'Hide votes in promises' }

function forLog(view: PaxosView, { world, request, broken }: SuggestionContext): Suggestions {
  const { leader, servers } = view
  const { promiseWithoutVote } = (world.config as PaxosConfig).mistakes
  if (leader === null) return [{ control: 'write', label: 'Write without a leader' }]
  const executed = servers.find(({ id }) => id === leader)?.executed ?? 0
  const behind = world.cuts.length > 0 && servers.find((one) => one.status === 'up' && one.executed < executed)
  const follower = upIds(view).findLast((id) => id !== leader)
  const hasWritten = request?.verdict === 'ok' && (request.operation as Request).type === 'write'
  return [
    promiseWithoutVote && broken.length > 0 && REPORT,
    behind && {
      label: `Let ${behind.id} take over`,
      commands: [
        { type: 'mend', links: world.cuts },
        { type: 'crash', process: leader },
        ...(acts(behind.id, { type: 'begin' }).commands ?? []),
      ],
    },
    behind && !promiseWithoutVote && HIDE,
    hasWritten ? { control: 'read', label: 'Read it back' } : { control: 'write' },
    follower !== undefined && world.cuts.length === 0 && cutOff([follower], world),
    { control: 'crash', label: 'Crash the leader' },
  ]
}

const NAMES = ['neo', 'zed', 'max', 'kim', 'sam', 'lou']

function forKeys(view: PaxosView, { world, request }: SuggestionContext): Suggestions {
  const config = world.config as PaxosConfig
  const ids = upIds(view)
  const free = NAMES.find((name) => !view.keys.some(({ key }) => key === name))
  const race: Suggestion | false = free !== undefined && {
    label: `Ann and Bob claim “${free}”`,
    commands: [
      invoke(view, ids[0] ?? null, claim(config, free, 'ann')) ?? [],
      invoke(view, ids.at(-1) ?? null, claim(config, free, 'bob')) ?? [],
    ].flat(),
  }
  const busy = view.servers.find(({ rounds, status }) => rounds.length > 0 && status === 'up')?.id
  if (busy !== undefined)
    return [crashOf(busy, `Crash ${busy} midway`), world.cuts.length === 0 && cutOff([busy], world)]
  const paxos = { control: 'use-paxos', label: config.mistakes.plainWrite ? 'Switch Paxos on' : 'Switch Paxos off' }
  return request === undefined ? [race, { control: 'insert' }, paxos] : [race, paxos, { control: 'insert' }]
}
