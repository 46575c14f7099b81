import {
  acts,
  asks,
  castName,
  type Control,
  type ControlContext,
  type Controls,
  deciding,
  type Effect,
  numberOptions,
  replays,
} from '../../../kit/index.ts'
import { ownerOf } from '../narration/words.ts'
import { type CrdtConfig, DEFAULT_CONFIG } from '../protocol/config.ts'
import { FIRST_UPDATES } from '../scripting/topics.ts'
import { GROCERIES } from '../scripting/workload.ts'
import type { CrdtView, DeviceView } from './view-types.ts'

export const MAX_DEVICES = 5

/** Most updates are made on the stage. The controls are the connection, the ids, and the rule for merging. */
export function controls(view: CrdtView, { selected, inputs }: ControlContext): Controls {
  const { devices, data } = view
  const device = devices.find(({ offline }) => offline) ?? devices.find(({ id }) => id === selected) ?? devices[0]
  if (device === undefined) return []
  const name = castName(device.id)
  const type = device.offline ? 'online' : 'offline'
  const showsIds = inputs['ids'] === 'on'
  return [
    {
      id: type,
      label: device.offline ? `Put ${name} online` : `Take ${name} offline`,
      short: `${device.offline ? 'Connect' : 'Unplug'} ${name}`,
      primary: true,
      disabled: device.status === 'up' ? null : `${name}’s laptop is ${device.status}`,
      ...acts(device.id, { type }),
    },
    (data === 'text' || data === 'map') && {
      type: 'switch',
      id: 'ids',
      label: 'Show ids',
      short: 'Ids',
      on: showsIds,
      inputs: { ids: showsIds ? 'off' : 'on' },
    },
    {
      ...deciding('stepper', 'devices', 'Laptops'),
      short: 'Laptops',
      value: `${devices.length}`,
      options: numberOptions(2, MAX_DEVICES, (servers) => ({
        // A further laptop keeps what has been typed.
        begin: servers > devices.length ? { servers, replay: true } : { servers, commands: FIRST_UPDATES[data] },
      })),
    },
    ruleChoice(view),
  ]
}

type Rule = readonly [value: string, label: string, mistake?: keyof CrdtConfig['mistakes']]

/** The right rule, then its usual mistake. */
export const RULES: Record<CrdtView['data'], { label: string; rules: readonly Rule[] }> = {
  text: {
    label: 'Insert by',
    rules: [
      ['ids', 'Id'],
      ['positions', 'Position', 'sendPositions'],
    ],
  },
  counter: {
    label: 'Keep',
    rules: [
      ['totals', 'A total each'],
      ['one', 'One number', 'oneNumber'],
    ],
  },
  set: {
    label: 'Tombstones',
    rules: [
      ['marks', 'Kept'],
      ['forgets', 'None', 'removeWithoutMark'],
    ],
  },
  map: {
    label: 'Writes apply',
    rules: [
      ['causes', 'After causes'],
      ['arrival', 'On arrival', 'applyOnArrival'],
    ],
  },
}

/** Repeats the run with the right rule or with its usual mistake. */
function ruleChoice({ data, mistakes }: CrdtView): Control {
  const { label, rules } = RULES[data]
  const [value = ''] = rules.find(([, , mistake]) => mistake && mistakes[mistake]) ?? rules[0] ?? []
  const options = rules.map(([option, words, mistake]) => ({
    value: option,
    label: words,
    ...replays({ mistakes: { ...DEFAULT_CONFIG.mistakes, ...(mistake && { [mistake]: true }) } }),
  }))
  return { ...deciding('segments', 'rule', label), short: label, value, options }
}

const PHRASES = [' at noon', ' with cake', ' by the lake', ' for all', ' if it is dry']

/** A typical update on a device, for its menu and for suggestions. Null if it can take none. */
export function sampleUpdate({ data, tickets }: CrdtView, device: DeviceView): (Effect & { label: string }) | null {
  const { id, value, made, items } = device
  const name = castName(id)
  const place = Number(id.slice(1)) - 1
  if (device.status !== 'up') return null
  switch (data) {
    case 'counter':
      if (tickets === 0) return { label: `Let ${name} like it`, ...acts(id, { type: 'count', by: 1 }) }
      return Number(value) > 0 ? { label: `Let ${name} sell one`, ...acts(id, { type: 'count', by: -1 }) } : null
    case 'set': {
      const first = items.find(({ isPresent }) => isPresent)?.item
      if (first !== undefined && place === 0)
        return { label: `Let ${name} remove ${first}`, ...acts(id, { type: 'remove', item: first }) }
      if (first !== undefined && place === 1 && device.unsent === null)
        return { label: `Let ${name} add ${first} again`, ...acts(id, { type: 'add', item: first }) }
      const item = GROCERIES[(made + place + 1) % GROCERIES.length]
      return { label: `Let ${name} add ${item}`, ...acts(id, { type: 'add', item }) }
    }
    case 'map': {
      const time = `${((5 + place + 2 * made) % 11) + 1} pm`
      return { label: `Let ${name} set ${time}`, ...asks(ownerOf(id), { type: 'write', key: 'time', value: time }) }
    }
    case 'text':
      return {
        label: `Let ${name} type`,
        ...acts(id, {
          type: 'edit',
          at: Array.from(value).length,
          remove: 0,
          insert: PHRASES[(place + made) % PHRASES.length],
        }),
      }
  }
}
