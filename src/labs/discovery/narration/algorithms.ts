import { type Algorithm, listing } from '../../../kit/index.ts'
import type { Discovery } from '../types.ts'

export const algorithms: readonly Algorithm<Discovery>[] = [
  {
    id: 'registry',
    title: 'Service registry',
    keywords: ['service discovery', 'health checks', 'Consul', 'blocking query'],
    applies: ({ lookup }) => lookup === 'watch',
    scenario: 'intro-watch',
    lessons: ['where-is-foo'],
    blocks: listing`
      # Agent, registry and caller
      agent: check my instance regularly, and report each change
      registry: commit the change, and raise the service’s index
      caller: ask for the list, naming the last index that I have seen
      registry: answer when the index is higher, or the wait is over
      caller: if no answer comes, keep my list and ask another server
    `,
    assumes: {
      faults:
        'Instances and machines may crash. A majority of the registry’s servers is up. A health check fails when its instance does.',
      network: 'Messages may be late or lost, and callers may lose the registry.',
      clocks: 'Timers for checks and queries. The clocks need not agree.',
    },
    guarantees:
      'Callers learn of a change in the end, while they can reach the registry. Until a check has failed and the news has arrived, they may call a dead address. Without the registry they keep their last list.',
    checks: ['Registered Is Found', 'Watchers Are Told', 'Silence Is No Answer', 'Fresh Addresses'],
    why: 'The agent keeps comparing its instance with the catalogue, so a lost report is repaired. Each change raises the service’s index. A query names the last index that its caller has seen, so a change between two queries is not missed.',
    source: 'Consul’s documentation of health checks, anti-entropy and blocking queries',
    breaks: [
      { text: 'An instance passes its check and fails its requests', scenario: 'grey-failure' },
      {
        text: 'A caller empties its list when the registry is silent',
        scenario: 'forget-on-silence',
        mistake: 'forgetOnSilence',
      },
      { text: 'An instance bypasses its agent', scenario: 'register-at-catalog', mistake: 'registerAtCatalog' },
    ],
  },
  {
    id: 'dns',
    title: 'Discovery by DNS',
    keywords: ['DNS caching', 'TTL'],
    applies: ({ lookup }) => lookup === 'dns',
    scenario: 'intro-dns',
    lessons: ['dns'],
    blocks: listing`
      # Name server and caller
      DNS: answer with addresses that are not critical, and a TTL
      caller: use the cached answer until its TTL is over; then ask again
    `,
    assumes: {
      faults: 'Instances may crash. Health checks remove them from the answers.',
      network: 'Callers can reach a DNS server that has current data. If none answers, they keep an expired list.',
      clocks: 'Each caller times the TTL on its own clock.',
    },
    guarantees:
      'A caller stops using a dead address about one TTL after DNS has dropped it, at the latest. Until then its calls may fail. A shorter TTL costs more queries.',
    checks: ['Fresh Addresses', 'Silence Is No Answer'],
    why: 'Nobody tells a cache of a change. At worst a caller asks just before the change, and keeps that answer for a whole TTL. The time that the checks need to notice the death comes on top.',
    source: 'RFC 1034, Domain Names: Concepts and Facilities, §3.6; RFC 8767, for expired answers',
    breaks: [{ text: 'A caller empties its list when nobody answers', mistake: 'forgetOnSilence' }],
  },
  {
    id: 'load-balancer',
    title: 'Load balancer with health checks',
    keywords: ['load balancing', 'HAProxy'],
    applies: ({ lookup }) => lookup === 'balancer',
    scenario: 'intro-balancer',
    lessons: ['load-balancer'],
    blocks: listing`
      # At the load balancer
      check each instance regularly
      after several failures in a row: mark it down
      after two successes in a row: mark it up
      send each request to an instance that is up
    `,
    assumes: {
      faults: 'Instances may crash, but a load balancer stays up. A health check fails when its instance does.',
      network: 'Callers reach the load balancer at a fixed address.',
      clocks: 'A timer for the checks.',
    },
    guarantees:
      'Callers need no list of instances. A dead instance gets no more requests after a set number of failed checks in a row. Until then, its share of the requests fails.',
    checks: ['Fresh Addresses'],
    why: 'Every request passes the load balancer, so only its list must be current. It checks each instance itself, and so waits for no cache. Requiring several failures keeps one lost check from removing a healthy instance, but makes detection that much slower.',
    source: 'HAProxy’s documentation of the options inter, fall and rise',
    breaks: [{ text: 'The only load balancer crashes', scenario: 'balancer-down' }],
  },
]
