import {
  asks,
  castName,
  chosenClient,
  crashButton,
  deciding,
  labelledOptions,
  nextValue,
  requestControls,
  type ChoiceControl,
  type Control,
  type ControlContext,
  type Controls,
  type Effect,
  type NewRun,
  numberOptions,
} from '../../../kit/index.ts'
import type { GeneralsConfig } from '../protocol/config.ts'
import { actOn } from './act-on.ts'
import { cutCable } from './cut-cable.ts'
import { canLie, liarsOf, personOf } from './describe.ts'
import { lieEffect, stopLying } from './lie.ts'
import { untilOutcome } from './outcome.ts'
import { sellsTicket } from './tickets.ts'
import type { GeneralsView } from './view-types.ts'

/** The main settings of the current problem. */
export function controls(view: GeneralsView, context: ControlContext): Controls {
  const { problem } = view
  const of = { messengers: armies, monitors, replicas, oral: council, signed: council }[problem]
  return of(view, context.world.config as GeneralsConfig, context)
}

/** A new run, which pauses at its outcome. */
const rerun = (view: GeneralsView, change: NewRun): Effect => ({ begin: { ...change, ...untilOutcome(view) } })

/** A stepper that begins a new run with one setting, or the number of servers, changed. */
const stepper = (
  view: GeneralsView,
  id: string,
  label: string,
  value: number,
  [min, max]: [number, number],
): ChoiceControl => ({
  type: 'stepper',
  id,
  label,
  value: String(value),
  options: numberOptions(min, Math.max(max, value), (n) =>
    rerun(view, id === 'servers' ? { servers: n } : { config: { [id]: n } }),
  ),
})

/** The same as a slider among the deciding settings. */
const slider = (...args: Parameters<typeof stepper>): Control => ({
  ...stepper(...args),
  type: 'slider',
  setting: true,
})

const ENEMIES = { worst: 'knows the plan', random: 'captures at random', network: 'leaves it to you' }

function armies(
  view: GeneralsView,
  { words, copies, spare, capture }: GeneralsConfig,
  { mayBegin, world }: ControlContext,
): Controls {
  const runner = world.flights.findLast(({ from, to }) => from !== 'c1' && to !== 'c1')
  const enemies = labelledOptions(ENEMIES, (value) => rerun(view, { config: { capture: value } }))
  const options: Controls = [
    stepper(view, 'spare', 'May be missing', spare, [0, 8]),
    {
      id: 'job',
      label: 'Send a payment with retries',
      title:
        'Real systems avoid a common deadline: a shop resends a payment until the bank confirms it, and the bank charges only once',
      ...asks('c1', { type: 'deed' }),
    },
  ]
  return [
    {
      id: 'add-message',
      label: words === 2 ? 'Add a third message' : 'Add a message',
      disabled: words >= 16 ? '16 is the most' : null,
      ...rerun(view, { config: { words: words + 1 } }),
    },
    {
      id: 'lose',
      label: view.armies?.call ? 'Lose the message' : 'Capture the messenger',
      short: view.armies?.call ? 'Lose it' : 'Capture',
      disabled: capture === 'network' ? (runner ? null : 'no message is under way') : 'the enemy decides that',
      commands: [{ type: 'message', id: runner?.id ?? '', do: 'drop' }],
    },
    {
      id: 'rerun',
      label: mayBegin ? 'Rerun' : 'Plan',
      ...(mayBegin && rerun(view, {})),
      popover: { label: 'More plans', controls: options },
    },
    mayBegin && slider(view, 'words', 'Messages', words, [1, 8]),
    mayBegin && slider(view, 'copies', 'Copies', copies, [1, 8]),
    mayBegin && { ...deciding('select', 'capture', 'Enemy'), short: 'Enemy', value: capture, options: enemies },
  ]
}

function monitors(view: GeneralsView, _config: GeneralsConfig, context: ControlContext): Controls {
  const { cuts } = context.world
  return [
    ...misleads(view),
    { ...crashEast(view, context), place: 'crash' },
    cuts.length === 0 && { id: 'cut-cable', place: 'cut', label: 'Cut the cable', commands: [cutCable(view)] },
  ]
}

/** Nobody sends a request here. The slot holds the two ways in which a running server misleads the monitors. */
function misleads({ people }: GeneralsView): Controls {
  const { id: process = '', status, traitor } = people.findLast(({ role }) => role === 'machine') ?? {}
  const stopped = status === 'up' ? null : `${process} is ${status}`
  return [
    {
      id: 'lie',
      label: `Let ${process} lie`,
      title: 'It tells one monitor “ok”, and the other “critical”',
      disabled: stopped ?? (traitor ? `${process} lies already` : null),
      commands: [actOn(process, { type: 'traitor', plan: 'split' })],
    },
    status === 'paused'
      ? { id: 'pause', label: `Resume ${process}`, commands: [{ type: 'resume', process }] }
      : { id: 'pause', label: `Pause ${process}`, disabled: stopped, commands: [{ type: 'pause', process }] },
  ]
}

/** Crashes the East datacentre in place of any cut, or restarts it. */
function crashEast(view: GeneralsView, { world: { cuts } }: ControlContext): Control {
  const { monitors = [], machines = [] } = view.wall ?? {}
  const east = [...monitors.slice(1), ...machines.slice(Math.ceil(machines.length / 2)).map(({ id }) => id)]
  const down = east.filter((id) => personOf(view, id)?.status === 'down')
  if (down.length > 0)
    return { id: 'restart', label: 'Restart East', commands: down.map((process) => ({ type: 'restart', process })) }
  const crashes = east.map((process) => ({ type: 'crash', process }) as const)
  return cuts.length > 0
    ? { id: 'crash', label: 'Crash East instead', commands: [...crashes, { type: 'mend', links: cuts }] }
    : { id: 'crash', label: 'Crash East', commands: crashes }
}

const SPLIT = { plan: 'split', lines: {} } as const

function council(view: GeneralsView, { traitors, order }: GeneralsConfig, { mayBegin }: ControlContext): Controls {
  const generals = view.people.length
  const isSigned = view.problem === 'signed'
  const liars = liarsOf(view)
  const loyal = view.people.findLast(({ traitor }) => traitor === null)
  const button = (id: string, label: string, change: NewRun) => ({ id, label, staysOpen: true, ...rerun(view, change) })
  const accomplice =
    liars.length > 1 || loyal === undefined
      ? button('one-traitor', 'Back to one traitor', { config: { liars: `${liars[0]} split` } })
      : {
          id: 'add-traitor',
          label: liars.length === 0 ? 'Add a traitor' : 'Add a second traitor',
          staysOpen: true,
          ...lieEffect(view, mayBegin, loyal.id, SPLIT),
        }
  const options: Controls = [
    whoLies(view, mayBegin),
    mayBegin && accomplice,
    stepper(view, 'traitors', 'Traitors to withstand', traitors, [0, Math.min(3, generals - 2)]),
    button('order', `Commander’s order: ${order}`, { config: { order: order === 'attack' ? 'retreat' : 'attack' } }),
  ]
  const label = liars.length > 1 ? `${liars.length} traitors` : `Traitor: ${liars[0] ?? 'none'}`
  return [
    { id: 'rules', label, popover: { label: 'Traitor and rules', controls: options } },
    mayBegin && nextCase(view),
    mayBegin && {
      ...stepper(view, 'servers', 'Generals', generals, [3, !isSigned && traitors > 2 ? 10 : 13]),
      setting: true,
    },
    mayBegin && {
      ...deciding('switch', 'signatures', 'Signatures'),
      on: isSigned,
      ...rerun(view, { config: { problem: isSigned ? 'oral' : 'signed' }, servers: generals }),
    },
  ]
}

/** Leads from a lying commander to a lying lieutenant, and on to three generals. */
export function nextCase(view: GeneralsView): Control {
  const generals = view.people.length
  if (generals === 3) return { id: 'add-lieutenant', label: 'Add a lieutenant', ...rerun(view, { servers: 4 }) }
  if (generals === 4 && liarsOf(view).join() === 'L2')
    return { id: 'remove-lieutenant', label: 'Remove L3', ...rerun(view, { servers: 3, config: { traitors: 1 } }) }
  return { id: 'lieutenant-lies', label: 'Let L2 lie instead', ...rerun(view, { config: { liars: 'L2 flip' } }) }
}

/** Picks one traitor with the plan `split`. The panel *Liars* has the other choices. */
function whoLies(view: GeneralsView, mayBegin: boolean): Control {
  const people = view.people.filter((person) => canLie(view, person))
  const liars = people.filter(({ traitor }) => traitor !== null)
  const reruns = view.council !== null && mayBegin
  const option = (value: string, label = value) => ({
    value,
    label,
    ...(reruns ? rerun(view, { config: { liars: value && `${value} split` } }) : lieEffect(view, false, value, SPLIT)),
  })
  const options = [
    { ...option('', 'nobody'), disabled: reruns || liars.length === 0 ? null : 'a traitor stays one' },
    ...people.map(({ id }) => option(id)),
    ...(liars.length > 1 ? [{ value: 'several', label: 'several', disabled: 'choose them under Liars' }] : []),
  ]
  return {
    type: 'select',
    id: 'traitor',
    label: 'Traitor',
    value: liars.length > 1 ? 'several' : (liars[0]?.id ?? ''),
    options,
  }
}

const WORD = /^[\p{L}\p{N}_]{1,8}$/u
const field = (value: string) => ({ value, problem: WORD.test(value) ? null : 'Type 1 to 8 letters or digits.' })

const write = (client: string, key: string, value: string | number) =>
  ({ type: 'invoke', client, operation: { type: 'write', key, value: String(value) } }) as const

function replicas(view: GeneralsView, _config: GeneralsConfig, { mayBegin, inputs }: ControlContext): Controls {
  const { replicas: all = [], asked = 0 } = view.log ?? {}
  const { key = 'x', value = `${asked + 1}` } = inputs
  const clients = ['c1', 'c2'].map((id) => ({ id, name: castName(id) }))
  const client = chosenClient(inputs, clients)?.id ?? 'c1'
  const primary = all.filter(({ leads }) => leads).toSorted((a, b) => b.view - a.view)[0]
  const benWrites = { id: 'ben-writes', label: `Ben: write x = ${asked + 1}`, commands: [write('c2', 'x', asked + 1)] }
  return [
    ...requestControls({
      inputs,
      clients,
      key: field(key),
      value: field(value),
      write: {
        title: `Write ${key} = ${value}`,
        commands: [write(client, key, value)],
        inputs: { value: inputs['value'] && nextValue(value) },
      },
      read: asks(client, { type: 'read', key }),
    }),
    { ...crashButton(primary?.id ?? '', 'Crash the primary'), disabled: primary ? null : 'there is no primary' },
    { id: 'requests', place: 'named', label: 'More requests', popover: { label: 'Requests', controls: [benWrites] } },
    { ...whoLies(view, mayBegin), place: 'named' },
    ...betrayals(view, mayBegin),
    mayBegin && { ...stepper(view, 'servers', 'Replicas', all.length, [4, 13]), setting: true },
  ]
}

/** A lying primary needs two requests, so both clients can write at once. */
function betrayals(view: GeneralsView, mayBegin: boolean): Controls {
  const { replicas: all = [], clients = [], asked = 0 } = view.log ?? {}
  const isBoxOffice = view.log !== null && sellsTicket(view.log)
  const requests = ['c1', 'c2'].map((id, i) =>
    isBoxOffice ? write(id, 'ticket', castName(id)) : write(id, 'x', asked + i + 1),
  )
  const areWaiting = clients.filter(({ waitsFor }) => waitsFor !== null).length > 1
  const betray = ({ id }: { id: string }) => actOn(id, { type: 'traitor', plan: 'split' })
  const loyal = all.filter(({ id }) => personOf(view, id)?.traitor === null && personOf(view, id)?.status === 'up')
  const next = loyal.find((one) => one.leads && one.view === view.log?.view) ?? loyal[0]
  const begin = { commands: [...all.slice(0, 2).map(betray), ...requests], until: 'two loyal replicas differ' }
  const hasSecond = isBoxOffice && mayBegin && liarsOf(view).length === 1 && all.length === 4
  const liar = view.people.findLast(({ traitor, status }) => traitor !== null && status === 'up')?.id
  return [
    liar !== undefined && {
      id: 'stop-lying',
      setting: true,
      label: `Stop ${liar} lying`,
      title: 'It tells the truth from now on, but still counts as faulty',
      commands: [stopLying(liar)],
    },
    {
      id: 'add-traitor',
      setting: true,
      label: next ? `Let ${next.id} lie` : 'Add a traitor',
      title: 'It says different things to different replicas',
      disabled: next ? null : 'no loyal replica is running',
      commands: next && [betray(next)],
    },
    {
      id: 'both-write',
      place: 'named',
      label: 'Send two writes',
      disabled: areWaiting ? 'both still wait for an answer' : null,
      commands: requests,
    },
    hasSecond && { id: 'two-liars', place: 'more', label: 'Replay with two liars', begin },
  ]
}
