import {
  castName,
  type Control,
  type ControlContext,
  type Controls,
  deciding,
  numberOptions,
  processOptions,
} from '../../../kit/index.ts'
import { ADD, DOUBLE } from '../protocol/commands.ts'
import { MOST_SERVERS, replayWith } from '../protocol/config.ts'
import { textProblem } from '../protocol/requests.ts'
import { hasLink } from '../protocol/topology.ts'
import { question, request } from './requests.ts'
import type { BankView, BroadcastView, ChatView } from './view-types.ts'

export const controls = (view: BroadcastView, context: ControlContext): Controls => [
  ...(view.topic === 'order' ? chatControls(view, context) : bankControls(view, context)),
  context.mayBegin && {
    ...deciding('stepper', 'servers', 'Servers'),
    short: 'Servers',
    value: `${view.servers.length}`,
    options: numberOptions(2, MOST_SERVERS, (servers) => ({ begin: { servers } })),
  },
]

function chatControls(view: ChatView, context: ControlContext): Controls {
  const { servers, posted } = view
  const [first, second] = servers.filter(({ status }) => status === 'up').map(({ id }) => id)
  const disabled = second === undefined ? 'it takes two running servers' : null
  const [a = '', b = ''] = [first, second]
  return [
    {
      id: 'ask',
      label: 'Ask and answer',
      short: 'Ask',
      title: `${castName(a)} asks a question, and ${castName(b)} answers on seeing it`,
      primary: true,
      disabled,
      commands: [request(a, question(Math.floor(posted / 2), b))],
    },
    {
      id: 'race',
      label: 'Add and double',
      title: `At the same instant, ${castName(a)} adds 10 and ${castName(b)} doubles`,
      short: '+10, ×2',
      disabled,
      commands: [request(a, { type: 'post', text: ADD }), request(b, { type: 'post', text: DOUBLE })],
    },
    writeControl(view, context),
  ]
}

/** The server that the user has picked in a popover or on the stage, or else the first that runs. */
function chosen({ servers }: BroadcastView, picked: string | null | undefined) {
  const all: readonly { id: string; status: string }[] = servers
  const { id = '', status = 'down' } =
    all.find((one) => one.id === picked) ?? all.find((one) => one.status === 'up') ?? all[0] ?? {}
  return { id, disabled: status === 'up' ? null : `${id} is ${status}` }
}

function writeControl(view: ChatView, { inputs, selected }: ControlContext): Control {
  const { text = 'Hello!', by = selected } = inputs
  const { id, disabled } = chosen(view, by)
  const problem = textProblem(text)
  const options = processOptions(view.servers, (server) => `${castName(server.id)} (${server.id})`)
  const send = { disabled: problem ?? disabled, commands: [request(id, { type: 'post', text })] }
  return {
    id: 'write',
    label: 'Write',
    title: `${castName(id)} sends “${text}” to all`,
    ...send,
    popover: {
      label: 'Write a message',
      controls: [
        { type: 'select', id: 'by', label: 'From', value: id, options },
        { type: 'field', id: 'text', label: 'Text', value: text, problem },
        { id: 'send', label: 'Send to all', ...send },
      ],
    },
  }
}

function bankControls(view: BankView, context: ControlContext): Controls {
  const { mistakes } = view
  const starter = chosen(view, context.selected)
  return [
    {
      id: 'snapshot',
      label: `Start a snapshot at ${starter.id}`,
      short: 'Snapshot',
      primary: true,
      disabled: starter.disabled,
      commands: [request(starter.id, { type: 'snapshot' })],
    },
    payControl(view, context),
    {
      ...deciding('switch', 'record-links', 'Record links'),
      title: 'Record the payments that arrive on a link before its marker',
      on: !mistakes.balancesOnly,
      ...replayWith({ mistakes: { ...mistakes, balancesOnly: !mistakes.balancesOnly } }, context),
    },
  ]
}

function payControl(view: BankView, { inputs, selected }: ControlContext): Control {
  const { amount: typed = '10', payer = selected, payee } = inputs
  const ids = view.servers.map(({ id }) => id)
  const { id, disabled } = chosen(view, payer)
  const peers = view.servers.filter((peer) => hasLink(id, peer.id, ids, view.topology))
  const to = (peers.find((peer) => peer.id === payee) ?? peers[0])?.id ?? ''
  const balance = view.servers[ids.indexOf(id)]?.balance ?? 0
  const amount = /^\s*\d{1,6}\s*$/.test(typed) ? Number(typed) : 0
  const problem =
    amount < 1 ? 'expected a whole number of coins, at least 1' : amount > balance ? `${id} has only ${balance}` : null
  return {
    id: 'pay',
    label: `${id} pays ${to}`,
    short: 'Pay',
    disabled: disabled ?? problem,
    commands: [request(id, { type: 'pay', amount, to })],
    popover: {
      label: 'Payment',
      controls: [
        { type: 'select', id: 'payer', label: 'From', value: id, options: processOptions(view.servers) },
        { type: 'select', id: 'payee', label: 'To', value: to, options: processOptions(peers) },
        { type: 'field', id: 'amount', label: 'Coins', value: typed, problem },
      ],
    },
  }
}
