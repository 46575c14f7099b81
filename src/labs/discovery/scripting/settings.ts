import { ms, seconds } from '../../../base/units.ts'
import { choice, count, duration, toggle } from '../../../kit/settings.ts'
import type { Preset, Setting } from '../../../lab/definition/definition.ts'
import { DEMOS, LOOKUPS, POLICIES, REGISTRATIONS } from '../protocol/config.ts'
import type { Discovery } from '../types.ts'

const OWN = 'this lab'
const HOUR = seconds(3600)

export const SETTINGS: readonly Setting<Discovery>[] = [
  {
    key: 'checkInterval',
    label: 'Health check every',
    says: 'An agent checks its instance this long after the last check ended.',
    source: 'the examples in Consul’s documentation',
    kind: duration(ms(500), seconds(300)),
    live: true,
    applies: ({ registration }) => registration === 'agent',
  },
  {
    key: 'dnsTtl',
    label: 'DNS TTL',
    says: 'A caller keeps a DNS answer this long. Consul’s own default is 0.',
    source: OWN,
    kind: duration(0, HOUR),
    live: true,
    applies: ({ lookup }) => lookup === 'dns',
  },
  {
    key: 'ejection',
    label: 'Eject failing addresses',
    says: 'Five errors in a row put an address aside for 30 s, and for longer each time.',
    source: 'Envoy, outlier detection',
    kind: toggle,
    live: true,
  },
  {
    key: 'fileEvery',
    label: 'Rewrite the file every',
    says: 'Configuration management rewrites each caller’s file this often.',
    source: 'Puppet’s runinterval',
    kind: duration(seconds(1), HOUR),
    live: true,
    applies: ({ lookup }) => lookup === 'configured',
  },
  {
    key: 'policy',
    label: 'Choose an address by',
    says: 'How a caller or a load balancer picks from its list. nearest prefers its own zone.',
    source: 'Envoy’s load balancers',
    kind: choice(POLICIES),
    live: true,
  },
  {
    key: 'requestEvery',
    label: 'A request every',
    says: 'Each caller sends foo a request this often.',
    source: OWN,
    kind: duration(ms(20), seconds(60)),
    live: true,
  },
  {
    key: 'registration',
    label: 'Registration',
    says: 'By a Consul agent with health checks, under an etcd lease, or with Eureka’s heartbeats and self-preservation.',
    source: 'Consul',
    kind: choice(REGISTRATIONS),
    live: false,
  },
  {
    key: 'leaseTtl',
    label: 'Lease TTL',
    says: 'An instance renews its lease at a third of this. Less than 2 s is granted as 2 s.',
    source: 'etcd’s minimum; the value is this lab’s',
    kind: duration(seconds(1), seconds(300)),
    live: false,
    applies: ({ registration }) => registration === 'lease',
  },
  {
    key: 'deregisterAfter',
    label: 'Deregister when critical for',
    says: 'An agent removes an instance that stays critical this long, but at least 60 s. 0 is never.',
    source: 'Consul’s deregister_critical_service_after',
    kind: duration(0, HOUR),
    live: true,
    applies: ({ registration }) => registration === 'agent',
  },
  { key: 'lookup', label: 'Lookup', says: 'How callers find foo.', source: OWN, kind: choice(LOOKUPS), live: false },
  {
    key: 'instances',
    label: 'Instances',
    says: 'The instances of foo, each on a machine of its own.',
    source: OWN,
    kind: count(1, 6),
    live: false,
  },
  {
    key: 'callers',
    label: 'Callers',
    says: 'The processes that call foo.',
    source: OWN,
    kind: count(1, 3),
    live: false,
  },
  {
    key: 'balancers',
    label: 'Load balancers',
    says: 'Callers know all of them from the start.',
    source: OWN,
    kind: count(1, 2),
    live: false,
    applies: ({ lookup }) => lookup === 'balancer',
  },
  {
    key: 'coldStart',
    label: 'Cold start',
    says: 'Begins with an empty catalogue and empty address lists.',
    source: OWN,
    kind: toggle,
    live: false,
    applies: ({ registration }) => registration === 'agent',
  },
  {
    key: 'demo',
    label: 'Demonstration',
    says: 'Shows etcd’s discovery token, DHCP, or two publishers of a DNS zone instead of the callers.',
    source: OWN,
    kind: choice(DEMOS),
    live: false,
  },
]

export const PRESETS: readonly Preset<Discovery>[] = [
  {
    name: 'lecture',
    label: 'Lecture',
    says: 'Few and slow messages that are easy to follow, and quick health checks.',
    config: { requestEvery: ms(400), checkInterval: seconds(3) },
    network: { latency: { type: 'uniform', min: ms(180), max: ms(200) } },
  },
  {
    name: 'production',
    label: 'Production',
    says: 'A fast network, and a health check every 10 s.',
    config: { requestEvery: ms(200), checkInterval: seconds(10) },
    network: { latency: { type: 'uniform', min: ms(1), max: ms(2) } },
  },
]
