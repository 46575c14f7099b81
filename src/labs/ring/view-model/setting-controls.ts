import {
  configures,
  type Control,
  type ControlContext,
  type Controls,
  deciding,
  type Effect,
  hasSites,
  labelledOptions,
  type Micros,
  ms,
  numberChoice,
  numberOptions,
} from '../../../kit/index.ts'
import { hasLevel, watchesSilence, type RingConfig } from '../protocol/config.ts'
import { givenRing } from '../protocol/store/positions.ts'
import { addServer, addServerAt } from './table/add-server.ts'
import { pictureOf } from './pictures.ts'
import { notePlaces } from './shares.ts'
import { removeServer } from './table/remove-server.ts'
import { inputsWithTokens, restocker } from './table/restock.ts'
import type { RingLabView } from './view-types.ts'
import { isBySite, LEVEL_FIELDS, LEVELS, type Use } from '../protocol/levels.ts'

const RUSH = { rate: 60, readShare: 0.8, keys: 24, distribution: 'uniform' } as const
/** One copy of each key, and no stand-ins. With few tokens, the shares would be as uneven as the ranges. */
const HASHED = { n: 1, r: 1, w: 1, tokens: 64, sloppyQuorum: false }
const LAYOUTS = { single: 'One server', replicas: 'Replicas', ranges: 'Ranges', ring: 'Hashes' }

export function settingControls(view: RingLabView, context: ControlContext): Controls {
  const { world, inputs, at } = context
  const { mistakes } = world.config as RingConfig
  const chosen = pictureOf(view, inputs['picture'])
  const picture = hasSites(world) ? 'sites' : chosen
  const isRing = view.layout === 'ring'
  // A setting that the picture does not show waits in the menu, unless the stage draws it.
  const shownIn = (shown: string, list: Controls): Controls =>
    list.map((one) => (one && !one.place && picture !== shown ? { ...one, place: 'more' } : one))
  const ring = isRing
    ? [
        ...quorumChoices(view, world.config as RingConfig),
        ...switches(view, context).map((one) =>
          one && one.setting && picture !== 'copies' ? { ...one, setting: false, place: 'named' as const } : one,
        ),
        ...shownIn('ring', placement(view, context)),
        {
          ...removeServer(view, world),
          outlastsStory: true,
          ...(picture === 'ring' ? { setting: true } : { place: 'named' as const }),
        },
      ]
    : []
  const isShards = picture === 'shards'
  return [
    ...(isShards ? ring.map((one) => one && { ...one, setting: false, place: 'named' as const }) : ring),
    isShards && {
      id: 'rush',
      label: `${world.workload ? 'Stop' : 'Start'} the rush`,
      title: 'Clients send up to 60 requests a second',
      setting: true,
      commands: [{ type: 'workload', workload: world.workload ? null : RUSH }],
    },
    (isShards || !isRing) && {
      ...deciding('segments', 'layout', 'Layout'),
      value: view.layout,
      options: labelledOptions(LAYOUTS, (layout) => replayWith({ layout, ...(layout === 'ring' && HASHED) }, at)),
    },
    mistakes.moduloPlacement && {
      id: 'use-ring',
      label: 'Use the ring',
      setting: true,
      ...replayWith({ mistakes: { ...mistakes, moduloPlacement: false } }, at),
    },
    {
      id: 'options',
      label: 'Options',
      place: 'named',
      popover: { label: 'Store options', controls: [...ring, pictureChoice(chosen, isRing)] },
    },
  ]
}

/** Topics choose the picture. Released files may still name this control. */
const pictureChoice = (picture: string, isRing: boolean): Control => ({
  type: 'segments',
  id: 'picture',
  label: 'Picture',
  value: picture,
  options: [
    { value: 'copies', label: 'Copies' },
    { value: 'shards', label: 'Shards' },
    { value: 'ring', label: 'The ring', disabled: isRing ? null : 'This layout has no ring.' },
  ],
})

/** Plays the run again. A replay leaves no trace in the run, so the inputs tell the headline what was changed, and when. */
const replayWith = (config: object, at: Micros, inputs = {}): Effect => ({
  begin: { config, replay: true, fromFirstSettings: true },
  inputs: { ...inputs, replayed: Object.keys(config)[0], replayedAt: `${at}` },
})

/** Lowering N takes R and W along. Where new copies are sent at once, any change of N sets both to a majority. */
function quorumChoices({ n, r, w, servers }: RingLabView, config: RingConfig): Control[] {
  const { streamCopies, copies } = config
  const quorums = [
    quorumChoice('w', 'the servers that must confirm a write', config),
    quorumChoice('r', 'the servers that must answer a read', config),
  ]
  if (copies) return quorums
  const withCopies = (to: number) => {
    const majority = Math.floor(to / 2) + 1
    return streamCopies && !hasLevel(config)
      ? { n: to, r: majority, w: majority }
      : { n: to, ...(r > to && !config.readLevel && { r: to }), ...(w > to && !config.writeLevel && { w: to }) }
  }
  const most = Math.min(9, Math.max(n, servers.filter(({ member }) => member !== 'left').length))
  return [
    {
      ...deciding('stepper', 'n', 'Copies'),
      title: `N: the copies of each key${streamCopies ? '. It also sets W and R to a majority' : ''}`,
      value: `${n}`,
      options: numberOptions(1, most, (to) => ({ ...configures(withCopies(to)), label: `N ${to}` })),
    },
    ...quorums,
  ]
}

/** With copies at each site, the levels take the place of the numbers. */
function quorumChoice(id: Use, title: string, config: RingConfig): Control {
  const { n, copies } = config
  const name = id.toUpperCase()
  const value = config[LEVEL_FIELDS[id]] || config[id]
  const values =
    copies || hasLevel(config)
      ? new Set([...LEVELS.filter((level) => copies || watchesSilence(config) || !isBySite(level)), value])
      : Array.from({ length: n }, (_, i) => i + 1)
  return {
    ...deciding('select', id, `${name}: ${title}`),
    value: `${value}`,
    disabled: n === 1 && !copies ? 'W and R apply from two copies on.' : null,
    options: [...values].map((to) => ({ value: `${to}`, label: `${name} ${to}`, ...configures({ [id]: to }) })),
  }
}

/** Each running member compares its copies with the next one's. Otherwise anti-entropy begins up to a second later. */
function compareNow({ servers }: RingLabView): NonNullable<Effect['commands']> {
  const ids = servers.flatMap(({ id, status, member }) => (status === 'up' && member === 'normal' ? id : []))
  if (ids.length < 2 || ids.length > 9) return []
  return ids.map((process, i) => ({
    type: 'act',
    process,
    action: { type: 'compareWith', server: ids[(i + 1) % ids.length] },
  }))
}

const toggle = (id: string, label: string, title: string, on: boolean) =>
  ({ type: 'switch', id, label, title, on }) as const

function switches(view: RingLabView, { world, at }: ControlContext): Controls {
  const { sloppy, lastWrite } = view
  const { readRepair, antiEntropyInterval } = world.config as RingConfig
  const isComparing = antiEntropyInterval > 0
  return [
    !hasLevel(world.config as RingConfig) && {
      ...toggle('sloppy', 'Sloppy quorum', 'Other servers stand in for unreachable owners, and keep hints', sloppy),
      setting: true,
      ...configures(sloppy ? { sloppyQuorum: false } : { sloppyQuorum: true, hints: 'next' }),
    },
    {
      ...toggle('siblings', 'Keep siblings', 'Keeps concurrent writes. Otherwise the last write wins', !lastWrite),
      setting: true,
      disabled: givenRing(world.config)?.versions.length ? 'The versions that you set up decide this.' : null,
      ...replayWith({ versions: lastWrite ? 'siblings' : 'lastWrite' }, at),
    },
    {
      ...toggle('read-repair', 'Read repair', 'A read updates the old copies that it finds', readRepair),
      place: 'more',
      ...configures({ readRepair: !readRepair }),
    },
    {
      ...toggle('anti-entropy', 'Anti-entropy', 'Servers compare their copies in the background', isComparing),
      place: 'more',
      commands: [
        ...(isComparing ? [] : compareNow(view)),
        { type: 'configure', config: { antiEntropyInterval: isComparing ? 0 : ms(300) } },
      ],
    },
  ]
}

/** The positions per server in a ring that was set up by hand: `2`, or `1–4`. */
function givenTokens({ givenSize, circle }: RingLabView): string | null {
  if (givenSize === undefined || !circle?.owner.length) return null
  const counts = Array.from(new Set(circle.owner), (server) => circle.owner.filter((one) => one === server).length)
  return [...new Set([Math.min(...counts), Math.max(...counts)])].join('–')
}

function placement(view: RingLabView, context: ControlContext): Controls {
  const config = context.world.config as RingConfig
  const { tokens } = config
  const plainPlaces = notePlaces(view, config, context.inputs)
  const disabled = view.givenSize === undefined ? null : 'The positions that you set up decide this.'
  const replay = (to: number) => replayWith({ tokens: to }, context.at, inputsWithTokens(to, plainPlaces))
  // Writing the keys again takes all of them in view, and a network that loses none.
  const canRestock =
    view.keyCount === view.keys.length && context.world.workload === null && context.world.network.loss === 0
  const withTokens = canRestock ? restocker(view, context) : replay
  return [
    view.circle !== null && {
      ...deciding('slider', 'tokens', 'Virtual nodes'),
      title: 'The positions of each server on the ring',
      disabled,
      ...numberChoice([1, 4, 16, 64, 256, 500], tokens, (to) => ({
        label: (to === tokens && givenTokens(view)) || `${to}`,
        ...withTokens(to),
      })),
    },
    view.circle !== null && {
      ...toggle('virtual-nodes', 'Virtual nodes', 'Gives each server 64 positions on the ring', tokens > 1),
      place: 'named',
      disabled,
      ...replay(tokens > 1 ? 1 : 64),
    },
    {
      ...(context.inputs['picture'] === 'copies' ? addServer : addServerAt)(view, context),
      setting: true,
      outlastsStory: true,
    },
  ]
}
