import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  ms,
  replays,
  seconds,
  type SettingContext,
  settingsOf,
  toggle,
} from '../../../kit/index.ts'

export const LOOKUPS = ['hardcoded', 'configured', 'balancer', 'dns', 'watch'] as const
export const POLICIES = ['roundRobin', 'random', 'leastRequests', 'twoChoices', 'nearest'] as const
export const MODES = ['default', 'stale', 'consistent'] as const
export const REGISTRATIONS = ['agent', 'lease', 'eureka'] as const
export const CHECKS = ['http', 'script', 'ttl'] as const
export const TAGS = ['any', 'v1', 'v2'] as const
export const LOCALITIES = ['anywhere', 'near', 'failover'] as const
export const DEMOS = ['none', 'token', 'dhcp', 'publishers'] as const
export type Lookup = (typeof LOOKUPS)[number]
export type Mode = (typeof MODES)[number]

export const TITLES: Record<Lookup, string> = {
  hardcoded: 'Hard-coded',
  configured: 'Config file',
  balancer: 'Load balancer',
  dns: 'DNS',
  watch: 'Registry',
}

export const MISTAKES = {
  registerAtCatalog: false,
  deregisterAtCatalog: false,
  keepFallenIndex: false,
  oneIndexForAll: false,
  reloadForgets: false,
  oldLeaderRevokes: false,
  checkOnce: false,
  forgetOnSilence: false,
  trustAddress: false,
  ejectAll: false,
  voteForStaleLog: false,
}

export interface DiscoveryConfig extends ConfigOf<Settings> {
  mistakes: Readonly<typeof MISTAKES>
}

export const USUAL_FALL = 3

/** A saved run may lack this setting. */
export const fallOf = ({ fall = USUAL_FALL }: Partial<DiscoveryConfig>): number => fall

const setting = settingsOf<DiscoveryConfig>()

type Now = SettingContext<DiscoveryConfig>

const OWN = 'this lab'
const HOUR = seconds(3600)
const hasThresholds = ({ registration, check }: DiscoveryConfig) => registration === 'agent' && check !== 'ttl'

/** A demonstration, a challenge and the race have no settings on the stage. */
const isStreet = ({ config, mayBegin, inputs }: Now): boolean =>
  config.demo === 'none' && mayBegin && inputs['race'] !== 'on'

export class Settings {
  checkInterval = setting(duration(ms(500), seconds(300))).with({
    default: seconds(10),
    label: 'Health check every',
    says: 'An agent checks its instance this long after the last check ended. For a TTL check, this is the TTL.',
    source: 'the examples in Consul’s documentation',
    live: true,
    applies: ({ registration }) => registration === 'agent',
  })
  dnsTtl = setting(duration(0, HOUR)).with({
    default: seconds(30),
    label: 'DNS TTL',
    says: 'A caller keeps a DNS answer this long. Consul’s own default is 0.',
    source: OWN,
    live: true,
    applies: ({ lookup }) => lookup === 'dns',
  })
  ejection = setting(toggle).with({
    default: false,
    label: 'Eject failing addresses',
    says: 'Five errors in a row put an address aside for 30 s, and for longer each time.',
    source: 'Envoy, outlier detection',
    live: true,
    control: {
      type: 'switch',
      label: 'Ejection',
      title: 'A caller puts an address aside after five errors in a row',
      shown: (now) => isStreet(now) && now.config.lookup === 'hardcoded',
    },
    random: { chance: 0.5 },
  })
  fileEvery = setting(duration(seconds(1), HOUR)).with({
    default: seconds(1800),
    label: 'Rewrite the file every',
    says: 'Configuration management rewrites each caller’s file this often.',
    source: 'Puppet’s runinterval',
    live: true,
    applies: ({ lookup }) => lookup === 'configured',
  })
  policy = setting(choice(POLICIES)).with({
    default: 'roundRobin',
    label: 'Choose an address by',
    says: 'How a caller or a load balancer picks from its list. nearest prefers its own zone.',
    source: 'Envoy’s load balancers',
    live: true,
    random: { start: POLICIES },
  })
  requestEvery = setting(duration(ms(20), seconds(60))).with({
    default: ms(200),
    label: 'A request every',
    says: 'Each caller sends foo a request this often.',
    source: OWN,
    live: true,
  })
  retry = setting(toggle).with({
    default: false,
    label: 'Retry refused requests',
    says: 'A caller sends a refused request once more, to the next address in its list.',
    source: 'nginx’s proxy_next_upstream',
    live: true,
    applies: ({ lookup }) => lookup !== 'balancer',
  })
  fall = setting(count(1, 5)).with({
    default: USUAL_FALL,
    label: 'Failed checks before a drop',
    says: 'A load balancer drops an instance after this many failed checks in a row.',
    source: 'HAProxy’s fall',
    live: true,
    applies: ({ lookup }) => lookup === 'balancer',
  })
  workTime = setting(duration(0, seconds(10))).with({
    default: 0,
    label: 'Work for a request',
    says: 'An instance serves one request at a time, and the others wait in its queue. With 0 it answers at once.',
    source: OWN,
    live: true,
  })
  queueLimit = setting(count(0, 1000)).with({
    default: 0,
    label: 'Longest queue',
    says: 'An instance refuses a request while it holds this many. 0 is no limit.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
    live: true,
    applies: ({ workTime }) => workTime > 0,
  })
  retries = setting(count(0, 5)).with({
    default: 0,
    label: 'Retries after any failure',
    says: 'A caller repeats each of its regular requests up to this often if it fails. Only the last failure counts.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
    live: true,
  })
  backoff = setting(duration(0, seconds(60))).with({
    default: 0,
    label: 'Wait before a retry',
    says: 'The first retry waits between this time and twice as long. Each further retry doubles both.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
    live: true,
    applies: ({ retries }) => retries > 0,
  })
  check = setting(choice(CHECKS)).with({
    default: 'http',
    label: 'Kind of check',
    says: 'An HTTP check gives up after 10 s and a script after 30 s. With ttl, the instance reports by itself.',
    source: 'Consul’s health checks',
    applies: ({ registration }) => registration === 'agent',
    random: { start: CHECKS },
  })
  failuresBeforeCritical = setting(count(0, 10)).with({
    default: 0,
    label: 'Failures before critical',
    says: 'A check turns critical after this many failures in a row. 0 and 1 both mean the first.',
    source: 'Consul’s failures_before_critical',
    live: true,
    applies: hasThresholds,
    random: { start: [0, 2] },
  })
  successBeforePassing = setting(count(0, 10)).with({
    default: 0,
    label: 'Successes before passing',
    says: 'A check passes again after this many successes in a row. A new check’s first result counts at once.',
    source: 'Consul’s success_before_passing',
    live: true,
    applies: hasThresholds,
    random: { start: [0, 2] },
  })
  watchEvery = setting(duration(0, seconds(300))).with({
    default: seconds(15),
    label: 'Rate limit of watchers',
    says: 'After a burst of two, a watcher starts one blocking query in this time. 0 is no limit.',
    source: 'the advice in Consul’s documentation of blocking queries',
    live: true,
    applies: ({ lookup, registration }) => registration === 'agent' && (lookup === 'watch' || lookup === 'balancer'),
    random: { start: [0, seconds(4)] },
  })
  tag = setting(choice(TAGS)).with({
    default: 'any',
    label: 'Ask for the tag',
    says: 'Lookups return only instances with this tag. An instance’s first start is v1, and its replacements are v2.',
    source: 'Consul’s service tags',
    applies: ({ lookup }) => lookup !== 'hardcoded',
  })
  locality = setting(choice(LOCALITIES)).with({
    default: 'anywhere',
    label: 'Locality',
    says: 'near puts the nearest instances first. failover names only the caller’s zone, or else the nearest with an instance.',
    source: 'Consul’s prepared queries',
    live: true,
    applies: ({ lookup }) => lookup === 'dns',
  })
  registration = setting(choice(REGISTRATIONS)).with({
    default: 'agent',
    label: 'Registration',
    says: 'By a Consul agent with health checks, under an etcd lease, or with Eureka’s heartbeats and self-preservation.',
    source: 'Consul',
    random: { start: ['agent', 'agent', 'lease'] },
  })
  leaseTtl = setting(duration(seconds(1), seconds(300))).with({
    default: seconds(10),
    label: 'Lease TTL',
    says: 'An instance renews its lease at a third of this. Less than 2 s is granted as 2 s.',
    source: 'etcd’s minimum; the value is this lab’s',
    applies: ({ registration }) => registration === 'lease',
  })
  selfPreservation = setting(toggle).with({
    default: true,
    label: 'Self-preservation',
    says: 'Eureka evicts nobody while it gets at most 85 % of the renewals that it expects.',
    source: 'Eureka’s enableSelfPreservation',
    live: true,
    applies: ({ registration }) => registration === 'eureka',
  })
  deregisterAfter = setting(duration(0, HOUR)).with({
    default: 0,
    label: 'Deregister when critical for',
    says: 'An agent removes an instance that stays critical this long, but at least 60 s. 0 is never.',
    source: 'Consul’s deregister_critical_service_after',
    live: true,
    applies: ({ registration }) => registration === 'agent',
  })
  lookup = setting(choice(LOOKUPS)).with({
    default: 'watch',
    label: 'Lookup',
    says: 'How callers find foo.',
    source: OWN,
    random: { start: LOOKUPS },
  })
  instances = setting(count(1, 6)).with({
    default: 3,
    label: 'Instances',
    says: 'The instances of foo, each on a machine of its own.',
    source: OWN,
  })
  callers = setting(count(1, 3)).with({
    default: 2,
    label: 'Callers',
    says: 'The processes that call foo.',
    source: OWN,
  })
  balancers = setting(count(1, 2)).with({
    default: 1,
    label: 'Load balancers',
    says: 'Callers know all of them from the start.',
    source: OWN,
    applies: ({ lookup }) => lookup === 'balancer',
    control: { type: 'select', short: 'Balancers', shown: isStreet, effect: replays },
  })
  coldStart = setting(toggle).with({
    default: false,
    label: 'Cold start',
    says: 'Begins with an empty catalogue and empty address lists.',
    source: OWN,
  })
  demo = setting(choice(DEMOS)).with({
    default: 'none',
    label: 'Demonstration',
    says: 'Shows etcd’s discovery token, DHCP, or two publishers of a DNS zone instead of the callers.',
    source: OWN,
  })
}

export const DEFAULT_CONFIG: DiscoveryConfig = { ...defaultsOf(Settings), mistakes: MISTAKES }
