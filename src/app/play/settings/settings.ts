import type { Distribution } from '../../../base/random.ts'
import { fail, ok, type Result } from '../../../base/result.ts'
import { MS, ms, type Micros } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, NetworkSettings } from '../../../kernel/types.ts'
import type { Effect } from '../../../features/controls/control.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Preset, Setting } from '../../../features/definition/parts/setting.ts'
import { serverCount, withConfig } from '../../../features/definition/setup.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { distribution } from './settings-distribution.ts'
import {
  BUILT_IN,
  BUILT_IN_SOURCE,
  type Change,
  count,
  type DistributionField,
  duration,
  type Field,
  type FieldGroup,
  type NumberField,
  share,
  type SwitchField,
} from './settings-field.ts'
import { changeRefusal, configured, typedConfig } from '../../../features/definition/config.ts'

/** The editable fields, with their current values. */
export function fieldsOf(
  lab: AnyLab,
  world: Pick<WorldView, 'config' | 'network' | 'disk' | 'sites'>,
  run: { servers: number; seed: number },
): {
  main: readonly Field[]
  rest: readonly FieldGroup[]
} {
  const own = lab.settings.flatMap((setting: Setting<LabTypes>) => {
    if (setting.applies?.(world.config) === false) return []
    if (world.sites && lab.sites?.fixed?.includes(setting.key)) return []
    const field = labField(lab, setting, world.config)
    return field === null ? [] : [{ setting, field }]
  })
  const others = own.slice(AT_HAND)
  const { network, disk } = world
  const rest = [
    {
      id: 'lab',
      title: lab.about.title,
      fields: others.filter(({ setting }) => setting.ofClients !== true).map(({ field }) => field),
    },
    {
      id: 'clients',
      title: 'Clients',
      fields: others.filter(({ setting }) => setting.ofClients === true).map(({ field }) => field),
    },
    { id: 'network', title: 'Network', fields: [duplication(network), order(network), bandwidth(network)] },
    { id: 'disk', title: 'Disk', fields: [lying(disk.lying)] },
    { id: 'run', title: 'Run', fields: [seed(run.seed)] },
  ]
  return {
    main: [
      ...(lab.defaults.minServers < lab.defaults.maxServers && !world.sites
        ? [servers(lab, run.servers, world.config)]
        : []),
      ...own.slice(0, AT_HAND).map(({ field }) => field),
      latency(network.latency),
      loss(network.loss),
      sync(disk.sync),
    ],
    rest: rest.filter(({ fields }) => fields.length > 0),
  }
}

/** Number of lab settings that are always visible, next to the built-in ones. */
const AT_HAND = 3

/** The lab's presets, without those for another variant, which would change nothing, or at odds with the sites. */
export function presetsOf(lab: AnyLab, world: WorldView): Preset<LabTypes>[] {
  const applies = (key: string) => lab.settings.find((one) => one.key === key)?.applies?.(world.config) ?? true
  return ((lab.presets ?? []) as readonly Preset<LabTypes>[]).filter(({ config = {} }) => {
    if (world.sites && changeRefusal(lab, world.config, config) !== null) return false
    const keys = Object.keys(config).filter((key) => key !== lab.variantSetting)
    return keys.length === 0 || keys.some(applies)
  })
}

/** A preset that changes a setting which is not live begins a fresh run. */
export function presetEffect(lab: AnyLab, preset: Preset<LabTypes>, world: WorldView): Effect {
  const { config = {}, network, disk } = preset
  const fixed = Object.entries(config).filter(([key]) => lab.settings.some((one) => one.key === key && !one.live))
  const isFresh =
    network === undefined && disk === undefined && !isPreset({ ...preset, config: Object.fromEntries(fixed) }, world)
  return isFresh ? { begin: { config } } : { commands: presetCommands(preset) }
}

/** A preset as commands, in the order in which they are done. */
export function presetCommands({ config, network, disk }: Preset<LabTypes>): Command<LabTypes>[] {
  const commands: Command<LabTypes>[] = []
  if (config !== undefined) commands.push({ type: 'configure', config })
  if (network !== undefined) commands.push({ type: 'network', settings: network })
  if (disk !== undefined) commands.push({ type: 'disk', ...disk })
  return commands
}

/** Whether the current settings match this preset. */
export function isPreset({ config, network, disk }: Preset<LabTypes>, world: WorldView): boolean {
  const agrees = (wanted: object | undefined, now: object): boolean =>
    Object.entries(wanted ?? {}).every(
      ([key, value]) => JSON.stringify((now as Record<string, unknown>)[key]) === JSON.stringify(value),
    )
  return agrees(config, world.config) && agrees(network, world.network) && agrees(disk, world.disk)
}

/** Null for text settings, which the lab's own tools edit. */
function labField(lab: AnyLab, setting: Setting<LabTypes>, config: object): Field | null {
  const { label, says, source, live, kind } = setting
  const key: string = setting.key
  const now = typedConfig(lab, config)[key]
  const common = { id: `config-${key}`, label, says, source, live }
  const change = (value: unknown): Result<Change> => {
    const why = setting.refusal?.(configured(lab, config, { [key]: value })) ?? null
    if (why !== null) return fail(why)
    if (live) return ok({ command: { type: 'configure', config: { [key]: value } } })
    return ok({ setup: (setup) => withConfig(lab, setup, { ...setup.config, [key]: value }) })
  }
  const choice = (among: readonly string[]) =>
    ({
      ...common,
      kind: 'choice',
      value: now as string,
      among: among.map((value) => ({ value, label: value })),
      change,
    }) as const
  if (setting.words && typeof now === 'string') return choice(setting.words.among)
  switch (kind.type) {
    case 'duration':
      return {
        ...common,
        ...duration(now as Micros, kind.min, kind.max),
        slider: { min: kind.min / MS, max: kind.max / MS, byRatio: true },
        change: (value: number) => change(ms(value)),
      }
    case 'count':
      return {
        ...common,
        ...count(now as number, kind.min, kind.max),
        slider: { min: kind.min, max: kind.max, byRatio: kind.min > 0 && kind.max / kind.min > 50 },
        change,
      }
    case 'switch':
      return { ...common, kind: 'switch', value: now as boolean, change }
    case 'choice':
      return choice(kind.among)
    case 'text':
      return null
  }
}

const setNetwork = (settings: Partial<NetworkSettings>): Result<Change> =>
  ok({ command: { type: 'network', settings } })

function loss(value: number): NumberField {
  return {
    id: 'loss',
    label: 'Message loss',
    says: 'The chance that a datagram is lost.',
    ...BUILT_IN,
    ...share(value),
    change: (percent) => setNetwork({ loss: percent / 100 }),
  }
}

function duplication(network: NetworkSettings): NumberField {
  return {
    id: 'duplication',
    label: 'Duplication',
    says: 'The chance that a datagram arrives twice.',
    ...BUILT_IN,
    ...share(network.duplication),
    change: (percent) => setNetwork({ duplication: percent / 100 }),
  }
}

function order({ fifo }: NetworkSettings): SwitchField {
  return {
    id: 'fifo',
    kind: 'switch',
    label: 'Order kept',
    says: 'On a link no datagram overtakes another. Switch it off to allow reordering.',
    ...BUILT_IN,
    value: fifo,
    change: (value) => setNetwork({ fifo: value }),
  }
}

/** Bytes in a kilobyte. */
const KB = 1_000

function bandwidth(network: NetworkSettings): NumberField {
  return {
    id: 'bandwidth',
    label: 'Bandwidth of a link',
    says: 'Messages queue behind each other. 0 stands for no limit.',
    ...BUILT_IN,
    ...count(network.bandwidth / KB, 0, 1_000_000, 'kB/s'),
    whole: false,
    change: (value) => setNetwork({ bandwidth: Math.round(value * KB) }),
  }
}

function lying(value: boolean): SwitchField {
  return {
    id: 'lying',
    kind: 'switch',
    label: 'Lying disk',
    says: 'The disk confirms writes before they are safe, so a crash can lose them.',
    ...BUILT_IN,
    value,
    change: (on) => ok({ command: { type: 'disk', lying: on } }),
  }
}

function servers(lab: AnyLab, value: number, config: object): NumberField {
  const { minServers, maxServers: most } = lab.defaults
  // A variant may have room for fewer, as Chord has only so many ids.
  const [least, full] = [minServers, most].map((n) => serverCount(lab.processes(n, config))) as [number, number]
  const maxServers = least === minServers && full > least ? Math.min(most, full) : most
  return {
    id: 'servers',
    label: 'Number of servers',
    says: 'With a client beside each.',
    source: BUILT_IN_SOURCE,
    live: false,
    ...count(value, minServers, maxServers),
    slider: { min: minServers, max: maxServers, byRatio: false },
    change: (n) => ok({ setup: (setup) => ({ ...setup, processes: lab.processes(n, setup.config) }) }),
  }
}

function seed(value: number): NumberField {
  return {
    id: 'seed',
    label: 'Seed',
    says: 'Two runs with one seed and the same commands are the same, to the bit.',
    source: BUILT_IN_SOURCE,
    live: false,
    ...count(value, 0, 2 ** 32 - 1),
    change: (next) => ok({ setup: (setup) => ({ ...setup, seed: next }) }),
  }
}

function latency(of: Distribution): DistributionField {
  return distribution('latency', of, {
    label: 'Network latency',
    says: 'One way, from a server or client to another; drawn anew for each message.',
    change: (value) => setNetwork({ latency: value }),
  })
}

function sync(of: Distribution): DistributionField {
  return distribution('sync', of, {
    label: 'Disk sync',
    says: 'Time until a write is safe on disk. The server’s replies wait for it.',
    change: (value) => ok({ command: { type: 'disk', sync: value } }),
  })
}
