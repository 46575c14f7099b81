import {
  asks,
  type ButtonControl,
  capitalize,
  type ChoiceControl,
  type Control,
  type ControlContext,
  type Controls,
  deciding,
  type Effect,
  formatDuration,
  labelledOptions,
  type Micros,
  ms,
  numberChoice,
  numberOptions,
  processOptions,
  replays,
  seconds,
  who,
  type WorldView,
} from '../../../kit/index.ts'
import { aheadText, roughly } from '../narration/labels.ts'
import { type ClocksConfig, isLastWrite } from '../protocol/config.ts'
import type { Request } from '../protocol/operations.ts'
import { FRIENDS, promptClients, showsConflicts } from '../scripting/topics.ts'
import { eventsOf } from './order.ts'
import { CLOCK_NAMES, type ClockName, CLOCKS, selectionOf } from './selection.ts'
import { shownClock, showsNtp, situationOf } from './subject.ts'
import type { ClocksView, Dial, FriendView, TimeServerView } from './view-types.ts'
import { clientOf, DAYS, DISHES, keyOf } from './words.ts'
import { givenControls } from './given.ts'

export function controls(view: ClocksView, context: ControlContext): Controls {
  const { friends, timeServers, dial } = view
  if (showsNtp(view, context.world))
    return [
      ...askTime(view, context),
      { ...setAClock([...timeServers, ...friends], dial, context), place: 'named' },
      skewSlider(chosen(friends, context), dial),
      timeServers[0] && { ...skewSlider(chosen(timeServers, context), dial), id: 'server-skew' },
      tripSlider(context),
    ]
  const config = context.world.config as ClocksConfig
  if (config.start) return givenControls(view, context.inputs)
  const clock = shownClock(eventsOf(view), config, selectionOf(context.inputs).clock, view.display.shown)
  return [
    clockSwitch(view, clock, context),
    ...requests(view, context),
    context.mayBegin && keepChoice(config, clock),
    isLastWrite(config) && { ...setAClock(friends, dial, context), place: 'named' },
    skewSlider(chosen(friends, context, Number(showsConflicts(config))), dial),
    context.mayBegin && sizeControl(view),
  ]
}

const sizeControl = ({ friends, dial }: ClocksView): Control => ({
  ...deciding('stepper', 'servers', 'Friends'),
  short: 'Friends',
  value: `${friends.length}`,
  options: numberOptions(Math.min(2, friends.length), FRIENDS.length, (servers) => ({
    begin: { servers, commands: dial.isSlow ? promptClients(servers) : [] },
  })),
})

type Owner = FriendView | TimeServerView

/** The selected one, or else the one whose clock is wrong in the topic's story. */
const chosen = (owners: readonly Owner[], { selected }: ControlContext, usual = 0) =>
  (owners.find(({ id }) => id === selected) ?? owners[usual] ?? owners[0]) as Owner

function skewSlider({ id, offset, ahead }: Owner, dial: Dial): Control {
  const [unit, size, name] = dial.isSlow ? [seconds(1), 10, 's'] : [ms(1), 200, 'ms']
  const values = [-3, -2, -1, 0, 1, 2, 3].map((step) => step * size)
  const now = Math.round(ahead / unit) || 0
  return {
    ...deciding('slider', 'skew', `${who(id, capitalize(id))}’s clock`),
    ...numberChoice(values, now, (value) => ({
      label: value === 0 ? 'right' : `${value > 0 ? '+' : '−'}${Math.abs(value)} ${name}`,
      commands: [setClock(id, offset + value * unit - ahead)],
    })),
  }
}

const usualTrip = ({ network: { latency } }: ControlContext['world']): Micros =>
  latency.type === 'constant' ? latency.value : ms(25)

/** How long the next request takes, in thirds of the time that its reply takes. */
const tripSlider = ({ world, inputs }: ControlContext): Control => ({
  ...deciding('slider', 'trip', 'Next request'),
  title: `How long the next request takes. The reply takes ${formatDuration(usualTrip(world))}.`,
  value: inputs['trip'] ?? '3',
  options: [1, 2, 3, 4, 5, 6, 7].map((thirds) => ({
    value: `${thirds}`,
    label: formatDuration(roughly((usualTrip(world) * thirds) / 3)),
  })),
})

/** Chooses the clock that labels the events. Under last write wins it also picks the winner, so the run is repeated. */
function clockSwitch(
  view: ClocksView,
  value: ClockName,
  { world, inputs, playing, mayBegin }: ControlContext,
): Control | false {
  const config = world.config as ClocksConfig
  const picked = selectionOf(inputs).clock
  const askedIn = situationOf(view, world)
  // With two friends and slow clocks, hybrid clocks are left to the settings and the Order panel.
  const hidesHybrid = view.dial.isSlow && view.friends.length === 2 && (picked ?? config.stamp) !== 'hybrid'
  const clocks = CLOCKS.filter((clock) => clock !== 'hybrid' || !hidesHybrid)
  if (!isLastWrite(config)) {
    const options = clocks.map((clock) => ({ value: clock, label: CLOCK_NAMES[clock], inputs: { clock, askedIn } }))
    return { ...deciding('segments', 'clock', 'Clock'), value, options }
  }
  const options = clocks.flatMap((stamp): ChoiceControl['options'] => {
    const option = { value: stamp, label: CLOCK_NAMES[stamp] }
    if (stamp !== 'vector')
      return [{ ...option, inputs: { askedIn }, begin: { config: { stamp }, replay: true, paused: !playing } }]
    return showsConflicts(config)
      ? []
      : [{ ...option, disabled: 'vectors do not order concurrent plans, so they cannot pick a winner' }]
  })
  return mayBegin && { ...deciding('segments', 'stamp', 'Clock that picks the winner'), value: config.stamp, options }
}

const nameOf = ({ id }: { id: string }): string => capitalize(id)

/** A request to a friend, which its client carries. It ends the user's comparison of two events. */
export const friendAsks = (view: ClocksView, world: WorldView, via: string, what: Unkeyed<Request>): Effect => ({
  ...asks(clientOf(world, via) ?? '', { ...what, key: keyOf(view), via }),
  inputs: { events: '' },
})

type Unkeyed<R> = R extends unknown ? Omit<R, 'key'> : never

/** Dishes or days: the kind of the first plan. */
function plansOf({ friends, dial }: ClocksView): readonly string[] {
  const firsts = friends.flatMap(({ events }) => events[0]?.values.slice(0, 1) ?? [])
  return (firsts.length === 0 ? dial.isSlow : firsts.some((value) => DISHES.includes(value))) ? DISHES : DAYS
}

/** The plan after the one that was proposed last. */
export function nextPlan(view: ClocksView): string {
  const plans = plansOf(view)
  const last = eventsOf(view).findLast(({ kind }) => kind === 'decided')
  return plans[(plans.indexOf(last?.values[0] ?? '') + 1) % plans.length] ?? ''
}

function requests(view: ClocksView, { world, inputs }: ControlContext): Controls {
  const { friends } = view
  const { id: by, status } = (friends.find(({ id }) => id === inputs['who']) ?? friends[0]) as FriendView
  const disabled = status === 'up' ? null : `${capitalize(by)} is ${status}`
  const button = (id: string, label: string, what: Unkeyed<Request>): ButtonControl => ({
    id,
    label,
    disabled,
    ...friendAsks(view, world, by, what),
  })
  const propose = (value: string) => button(`propose-${value.toLowerCase()}`, value, { type: 'decide', value })
  const tell = (to: string) => button(`tell-${to}`, `tells ${capitalize(to)}`, { type: 'tell', to })
  const plans = plansOf(view)
  const value = nextPlan(view)
  const others = friends.flatMap(({ id }) => (id === by ? [] : id))
  const [next = by] = others
  return [
    { type: 'menu', id: 'who', label: 'Who', value: by, options: processOptions(friends, nameOf) },
    {
      ...propose(value),
      id: 'propose',
      label: 'Propose',
      title: `${capitalize(by)} proposes ${value}`,
      primary: true,
      popover: { label: 'Propose a plan', controls: plans.map(propose) },
    },
    {
      ...tell(next),
      id: 'tell',
      label: 'Tell',
      title: `${capitalize(by)} sends ${capitalize(next)} a letter with the plan`,
      disabled: others.length === 0 ? 'there is no other friend' : disabled,
      popover: {
        label: 'Tell a friend',
        controls: [...others.map(tell), button('show', 'shows plan', { type: 'ask' })],
      },
    },
    ...(plans === DAYS ? DISHES : DAYS).map((other): Control => ({ ...propose(other), place: 'named' })),
  ]
}

/** Repeats the run under the other rule. The clock that is shown goes on to pick the winner, if it can. */
const keepChoice = ({ keep }: ClocksConfig, shown: ClockName): Control => ({
  ...deciding('select', 'keep', 'On conflict'),
  short: 'On conflict',
  value: keep,
  options: labelledOptions({ siblings: 'Keep both', lastWrite: 'Last write wins' }, (value) =>
    replays({ keep: value, ...(keep === 'siblings' && { shown, ...(shown !== 'vector' && { stamp: shown }) }) }),
  ),
})

function setAClock(owners: readonly Owner[], dial: Dial, { inputs }: ControlContext): ButtonControl {
  const owner = (owners.find(({ id }) => id === inputs['whose']) ?? owners[0]) as Owner
  const options = processOptions(owners, (one) => ('notes' in one ? nameOf(one) : who(one.id)))
  const whose: Control = { type: 'select', id: 'whose', label: 'Whose', value: owner.id, options }
  const settings = clockSettings(owner, dial).map(({ label, command }, i) => ({
    id: `set-${['ahead', 'behind', 'right'][i]}`,
    label,
    commands: [command],
  }))
  return { id: 'set-clock', label: 'Set a clock', popover: { label: 'Set a clock', controls: [whose, ...settings] } }
}

/** The ways to set a clock. A friend's watch adds its NTP correction, so the offset makes up for that. */
export function clockSettings(
  { id, offset, ahead }: Pick<TimeServerView, 'id' | 'offset' | 'ahead'>,
  { isSlow }: Dial,
) {
  const by = isSlow ? seconds(20) : ms(400)
  return [by, -by, 0].map((wanted) => ({ label: aheadText(wanted), command: setClock(id, offset + wanted - ahead) }))
}

const setClock = (process: string, offset: Micros) => ({ type: 'clock', process, offset }) as const

/** A slow request takes four times as long, but at most this much longer. */
const LONGEST_DETOUR = seconds(4)

function askTime({ friends, timeServers }: ClocksView, { world, selected, inputs }: ControlContext): Controls {
  const { id, status } = (friends.find((one) => one.id === selected) ?? friends[0]) as FriendView
  const isDown = status === 'up' ? null : `${capitalize(id)} is ${status}`
  const disabled = timeServers.length === 0 ? 'there are no time servers' : isDown
  const { latency } = world.network
  const usual = usualTrip(world)
  const slow = { type: 'constant', value: usual + Math.min(3 * usual, LONGEST_DETOUR) } as const
  const links = (to: typeof latency) =>
    timeServers.map(
      (server) => ({ type: 'link', link: { from: id, to: server.id }, settings: { latency: to } }) as const,
    )
  const ask = { type: 'act', process: id, action: { type: 'askTime' } } as const
  const thirds = Number(inputs['trip'] ?? 3)
  const trip = { type: 'constant', value: Math.round((usual * thirds) / 3) } as const
  const commands = thirds === 3 ? [ask] : [...links(trip), ask, ...links(latency)]
  return [
    { id: 'ask-time', label: 'Ask for the time', short: 'Ask', primary: true, disabled, commands },
    {
      id: 'ask-slowly',
      label: 'Slow request',
      title: 'The request takes longer than its reply',
      disabled,
      commands: [...links(slow), ask, ...links(latency)],
    },
  ]
}
