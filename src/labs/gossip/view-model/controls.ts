import {
  acts,
  castName,
  chosenClient,
  deciding,
  numberChoice,
  requestControls,
  type Control,
  type ControlContext,
  type Controls,
  configures,
  crashButton,
  type Effect,
  numberOptions,
  restartButton,
} from '../../../kit/index.ts'
import { whyFixed } from '../protocol/admission.ts'
import { FEW, type GossipConfig } from '../protocol/config.ts'
import { stampOf, valueProblem } from '../protocol/stamps.ts'
import { joining } from './add-server.ts'
import { askedBy, CLIENTS, reads, whySilent, writes, nextRumour } from './clients.ts'
import { OPENS_AT } from '../scripting/topics.ts'
import type { GossipView, ServerView } from './view-types.ts'
import { countText, secondsText } from './words.ts'
import { hasLifeguard, lifeguard } from '../scripting/presets.ts'

const SIZES = [6, 12, 15, 30, 60, 100, 300, 500, 1000]
const LARGE_SIZES = SIZES.filter((n) => n > FEW)

/** Faults hit the selected server. */
export function controls(view: GossipView, context: ControlContext): Controls {
  const { servers, rumours, inquiry } = view
  const { world, selected, mayBegin } = context
  const isFew = servers.length <= FEW
  const running = servers.filter(({ status, phase }) => status === 'up' && phase !== 'left')
  const teller = running[0]?.id ?? ''
  // Without a selection, the one in the middle: it is opposite the first, and no client asks it.
  const target = (running.find(({ id }) => id === selected) ?? running[running.length >> 1])?.id ?? ''
  const disabled = teller === '' ? 'no server is running' : null
  const down = servers.find(({ status }) => status === 'down')?.id
  const rumour = nextRumour(view)
  const config = world.config as GossipConfig
  const faults = [{ ...crashButton(target), disabled }, down !== undefined && restartButton(down)]
  const pause = pauseButton(servers, target, disabled)
  const loss = lossMenu(world.network.loss, view)
  const add = addButton(view, context)
  if (view.heartbeats !== null) return [pause, ...faults, loss, { ...add, ...MORE }]
  const timeout = timeoutMenu(view, config)
  return [
    ...requestSlot(view, context, running),
    ...faults,
    { ...pause, ...MORE },
    {
      ...NAMED,
      id: 'rumour',
      label: `Start the rumour “${rumour}”`,
      disabled,
      ...acts(teller, { type: 'tell', rumour }),
    },
    rumours.length > 1 && { ...NAMED, id: 'compare', label: 'Compare rumours', inputs: { drawn: 'rounds' } },
    view.tables.length > 0 && { ...NAMED, id: 'table', label: 'Show a member table', inputs: { drawn: 'table' } },
    isFew ? timeout : inquiry !== null && { ...timeout, ...NAMED, setting: false },
    isFew && servers.length > 2 && helpersStepper(view),
    lifeguardSwitch(config),
    loss,
    { ...add, setting: true },
    !isFew && mayBegin && sizeMenu(servers.length, ownNews(view, context)),
    !isFew && mayBegin && sizeButton(servers.length, ownNews(view, context)),
  ]
}

const MORE = { place: 'more' } as const
const NAMED = { place: 'named' } as const

/** A story's picture has no clients. There, a read goes to a server that has not heard the latest rumour, if any. */
function requestSlot(view: GossipView, { inputs }: ControlContext, running: readonly ServerView[]): Control[] {
  const client = chosenClient(inputs, CLIENTS)?.id ?? ''
  const server = askedBy(client, view.servers, inputs)
  const silence = whySilent(server)
  const disabled = silence && `${silence}. Choose another server below ${castName(client)}`
  const value = inputs['value'] ?? nextRumour(view)
  const reader =
    inputs['client'] === undefined ? (running.findLast(({ knows }) => !knows) ?? running.at(-1)) : undefined
  return requestControls({
    inputs,
    clients: CLIENTS,
    value: { value, placeholder: 'Your news', problem: valueProblem(value.trim()) },
    write: { title: `Tell ${server.id} this news`, disabled, ...writes(client, server.id, value.trim()) },
    read: {
      title: `Ask ${(reader ?? server).id} for the latest news`,
      disabled,
      ...(reader ? acts(reader.id, { type: 'read' }) : reads(client, server.id)),
    },
  })
}

function pauseButton(servers: readonly ServerView[], process: string, disabled: string | null): Control {
  const still = servers.find(({ status }) => status === 'paused' || status === 'stalled')?.id
  return still === undefined
    ? { id: 'pause', label: `Pause ${process}`, disabled, commands: [{ type: 'pause', process }] }
    : { id: 'resume', label: `Resume ${still}`, commands: [{ type: 'resume', process: still }] }
}

function addButton(view: GossipView, context: ControlContext): Control {
  const { command, inputs } = joining(view, context.inputs)
  const side =
    view.sides.length > 0 ? `. It stands on ${view.servers[0]?.id}’s side; any server’s menu offers its own side` : ''
  return {
    id: 'add-server',
    label: 'Add a server',
    title: `${command.process.id} starts, and asks its seeds for the member list${side}`,
    disabled: whyFixed(context.world.config as GossipConfig),
    commands: [command],
    inputs,
  }
}

const MULTIPLIERS = [1, 2, 4, 8, 12, 20, 30, 60]

const timeoutMenu = ({ settings }: GossipView, { suspicionMult }: GossipConfig): Control => ({
  ...deciding('menu', 'timeout', 'Suspicion timeout'),
  title: 'The least time that a suspect has to refute. It applies from the next suspicion on.',
  ...numberChoice(MULTIPLIERS, suspicionMult, (mult) => ({
    label: `Timeout ${secondsText((settings.patience[0] / suspicionMult) * mult)}`,
    ...configures({ suspicionMult: mult }),
  })),
})

const helpersStepper = ({ settings, servers }: GossipView): Control => ({
  ...deciding('stepper', 'helpers', 'Helpers'),
  value: `${settings.helpers}`,
  options: numberOptions(0, servers.length - 2, (indirectChecks) => configures({ indirectChecks })),
})

const lifeguardSwitch = (config: GossipConfig): Control => ({
  ...deciding('switch', 'lifeguard', 'Lifeguard'),
  title: 'A server that misses many acks doubts itself, and a suspicion that nobody confirms lasts longer.',
  on: hasLifeguard(config),
  ...configures(lifeguard(!hasLifeguard(config))),
})

const lossMenu = (loss: number, { lossyLinks }: GossipView): Control => ({
  ...deciding('menu', 'loss', 'Message loss'),
  ...numberChoice([0, 10, 20, 30, 50, 70, 90], Math.round(loss * 100), (share) => ({
    label: `${lossyLinks.length > 0 ? 'Others' : 'Loss'} ${share}%`,
    commands: [{ type: 'network', settings: { loss: share / 100 } }],
  })),
})

/** What the user wrote last, or else what stands in the dock. */
function ownNews({ rumours }: GossipView, { inputs }: ControlContext): string {
  const typed = inputs['value']?.trim() ?? ''
  return rumours.find(({ id }) => stampOf(id) !== null)?.text ?? (valueProblem(typed) === null ? typed : 'deploy')
}

const sizeMenu = (servers: number, news: string): Control => ({
  ...deciding('menu', 'size', 'Start again with'),
  ...numberChoice(LARGE_SIZES, servers, (n) => ({ label: `${countText(n)} servers`, ...withSize(n, news) })),
})

function sizeButton(servers: number, news: string): Control {
  const other = servers < 1000 ? 1000 : 15
  return {
    id: 'other-size',
    place: 'named',
    label: `Try ${countText(other)} servers`,
    short: `Try ${countText(other)}`,
    ...withSize(other, news),
    popover: {
      label: 'Start again with this many servers',
      controls: SIZES.map((n) => ({ id: `size-${n}`, label: countText(n), on: n === servers, ...withSize(n, news) })),
    },
  }
}

/** Ada writes the same news at each size, so that they can be compared. If a condition can name it, the run pauses when all know. */
const withSize = (servers: number, news: string): Effect => ({
  begin: {
    servers,
    prepared: {
      commands: (writes('c1', 'g1', news).commands ?? []).map((command) => ({ at: OPENS_AT, command })),
      from: OPENS_AT,
    },
    speed: servers > 60 ? 0.15 : 0.06,
    ...(/^(?!(and|or|not)$)[a-z]\w*$/i.test(news) && { until: `rumour ${news} has reached everyone` }),
  },
})
