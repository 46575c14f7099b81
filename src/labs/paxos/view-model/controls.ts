import {
  type ButtonControl,
  type Command,
  configures,
  type Control,
  type ControlContext,
  type Controls,
  crashButton,
  deciding,
  type Inputs,
  type LabTypes,
  type ProcessId,
  processOptions,
  restartButton,
} from '../../../kit/index.ts'
import { claimantOf } from '../narration/labels.ts'
import type { PaxosConfig } from '../protocol/config.ts'
import type { Request } from '../protocol/operations.ts'
import { ownerIn } from './ballots.ts'
import type { PaxosView, ServerView } from './view-types.ts'
import { pictureOf } from './pictures.ts'

/** A client's request, a crash, and the rules that decide the outcome of the topic. */
export function controls(view: PaxosView, context: ControlContext): Controls {
  const { mode, servers } = view
  const config = context.world.config as PaxosConfig
  const down = servers.find(({ status }) => status === 'down')?.id
  const showsTable = pictureOf(context.inputs, config) === 'acceptors'
  return [
    mode === 'value' ? propose(view, context) : write(view, context.inputs, config),
    down === undefined ? crashButton(busiest(view)) : restartButton(down),
    mode !== 'keys' &&
      rule(
        config,
        'promiseWithoutVote',
        'report-votes',
        'Report votes',
        'Whether a promise reports the server’s earlier votes. Without them, two values can be chosen',
      ),
    mode === 'log' &&
      rule(config, 'leaveGaps', 'fill-gaps', 'Fill gaps', 'Whether a new leader fills empty slots with no-ops'),
    mode === 'keys' &&
      rule(
        config,
        'plainWrite',
        'use-paxos',
        'Use Paxos',
        'Without Paxos, a claim is a plain write that checks nothing',
      ),
    mode === 'value' && {
      ...deciding('switch', 'table', 'Acceptor table'),
      short: 'Table',
      title: 'Shows each acceptor’s promised ballot and accepted proposal, and how it compares each request',
      on: showsTable,
      inputs: { drawn: showsTable ? 'value' : 'acceptors' },
    },
  ]
}

/** A switch for a rule of Paxos. Switching it off makes the mistake. */
function rule(
  { mistakes }: PaxosConfig,
  mistake: keyof PaxosConfig['mistakes'],
  id: string,
  label: string,
  title: string,
): ButtonControl {
  const on = !mistakes[mistake]
  return { ...deciding('switch', id, label), title, on, ...configures({ mistakes: { ...mistakes, [mistake]: on } }) }
}

/** The leader or the latest proposer. */
function busiest({ keys, latestKey, servers, leader, ballots }: PaxosView): ProcessId {
  const promised = keys.find(({ key }) => key === latestKey)?.replicas[0]?.promised
  return leader ?? ballots[0]?.owner ?? servers[promised ? ownerIn(promised) : 0]?.id ?? ''
}

const isUp = ({ status }: ServerView): boolean => status === 'up'

/** An operation of the client beside the server. */
export function invoke(view: PaxosView, via: ProcessId | null, what: Request): Command<LabTypes> | null {
  const place = view.servers.findIndex(({ id }) => id === via)
  const client = view.clients[Math.max(0, place)] ?? view.clients[0]
  if (client === undefined) return null
  return { type: 'invoke', client: client.id, operation: via === null ? what : { ...what, via } }
}

/** Asks through the server that the user has picked, or else through `usual`. */
function clientOf(view: PaxosView, inputs: Inputs, usual: ServerView | undefined) {
  const via = (view.servers.find(({ id }) => id === inputs['via']) ?? usual ?? view.servers[0])?.id ?? ''
  const options = processOptions(view.servers, ({ id, status }) => (status === 'down' ? `${id} (down)` : id))
  const select: Control = { type: 'select', id: 'via', label: 'Ask which server', short: 'Server', value: via, options }
  return { via, select, ask: (what: Request) => ({ commands: [invoke(view, via, what) ?? []].flat() }) }
}

function propose(view: PaxosView, { inputs, mayBegin }: ControlContext): ButtonControl {
  // By default it asks a server that must learn the value from the others.
  const up = view.servers.filter(isUp)
  const unaware = up.findLast(({ learned }) => learned === null)
  const { ask, select } = clientOf(view, inputs, unaware ?? up[0] ?? view.servers.at(-1))
  const typed = inputs['value'] ?? (view.chosen?.text === 'purple' ? 'pink' : 'purple')
  const value = typed.trim()
  const problem = value === '' ? 'Type a value to propose, such as purple.' : null
  const button = { id: 'propose', primary: true, disabled: problem, ...ask({ type: 'propose', value }) }
  const options: Controls = [
    { type: 'field', id: 'value', label: 'Value', value: typed, maxLength: 24, problem },
    select,
    { ...button, label: 'Propose' },
    { id: 'look', label: 'Is a value chosen?', ...ask({ type: 'look' }) },
    mayBegin && {
      id: 'duel',
      label: 'Start a duel',
      title: 'Starts a new run in which two proposers retry without waiting',
      begin: { config: { retry: 'at once', ownValues: 2 } },
    },
  ]
  return { ...button, label: `Propose ${value}`, popover: { label: 'Value and server', controls: options } }
}

/** Log: write and read. Keys: insert, set on a condition, write and read. */
function write(view: PaxosView, inputs: Inputs, config: PaxosConfig): ButtonControl {
  const isLog = view.mode === 'log'
  const { via, ask, select } = clientOf(view, inputs, usualServer(view))
  const usual = nextPair(view)
  const { key = usual.key, value = usual.value } = inputs
  const badKey = /^\w+$/.test(key) ? null : 'A key has letters, digits and _ only, such as x.'
  const badValue = /^\S+$/.test(value) ? null : 'A value is one word, such as 5.'
  const held = view.keys.find((one) => one.key === key)?.replicas.find(({ id }) => id === via)?.committed?.value ?? null
  const button = (id: string, label: string, what: Request) => ({
    id,
    label,
    disabled: badKey ?? badValue,
    ...ask(what),
  })
  const insert: Request = { type: 'cas', key, expected: null, value }
  const overwrite = button('write', 'Write', { type: 'write', key, value })
  const first = isLog ? overwrite : button('insert', 'Insert if absent', claim(config, key, value))
  const claimant = isLog ? null : claimantOf(insert)
  const options: Controls = [
    { type: 'field', id: 'key', label: 'Key', value: key, maxLength: 24, problem: badKey },
    { type: 'field', id: 'value', label: 'Value', value, maxLength: 24, problem: badValue },
    select,
    first,
    !isLog && held !== null && button('swap', `Set if ${held}`, { ...insert, expected: held }),
    !isLog && overwrite,
    button('read', 'Read', { type: isLog ? 'read' : 'serialRead', key }),
  ]
  return {
    ...first,
    label: claimant === null ? `${isLog ? 'Write' : 'Insert'} ${key} = ${value}` : `Let ${claimant} claim “${key}”`,
    primary: true,
    popover: { label: 'Key, value and server', controls: options },
  }
}

/** The leader, or else a server whose client has asked nothing yet. */
const usualServer = ({ servers, clients, leader }: PaxosView): ServerView | undefined =>
  servers.find(({ id }) => id === leader) ??
  servers.findLast((server, i) => isUp(server) && clients[i]?.request === null) ??
  servers.findLast(isUp)

/** A request for a name that is free. Without Paxos, it is a plain write. */
export const claim = ({ mistakes }: PaxosConfig, key: string, value: string): Request =>
  mistakes.plainWrite ? { type: 'write', key, value } : { type: 'cas', key, expected: null, value }

/** The next write. In a log it switches the lamp; with keys, somebody who does not own the latest name claims it. */
export function nextPair({ mode, servers, keys, latestKey }: PaxosView): { key: string; value: string } {
  if (mode === 'keys') {
    const isEves = keys.some(
      ({ key, replicas }) => key === latestKey && replicas.some((one) => one.committed?.value === 'eve'),
    )
    return { key: latestKey ?? 'neo', value: isEves ? 'ann' : 'eve' }
  }
  const lamp = servers.toSorted((a, b) => b.executed - a.executed)[0]?.data.find(({ key }) => key === 'lamp')
  return { key: 'lamp', value: lamp?.value === 'on' ? 'off' : 'on' }
}
