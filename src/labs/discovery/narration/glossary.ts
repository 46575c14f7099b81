import { glossaryOf } from '../../../kit/index.ts'

const CONSUL = 'Consul’s documentation'

export const glossary = glossaryOf({
  instance: {
    forms: ['instances'],
    says: 'One running copy of a service, with an address of its own.',
    source: CONSUL,
  },
  'stale address': { says: 'A copy of an address at which the service no longer runs.', source: 'this lab' },
  'health check': {
    forms: ['health checks'],
    says: 'A regular test of whether an instance can serve. Its result is passing, warning or critical.',
    source: CONSUL,
  },
  'load balancer': {
    says: 'A proxy that spreads requests over instances. Callers need only its address.',
    source: 'HAProxy’s documentation',
  },
  DNS: { says: 'The Domain Name System, which turns a name into addresses.', source: 'RFC 1035' },
  TTL: {
    says: 'Time to live: how long a DNS answer may be reused, or how long a lease lasts without renewal.',
    source: 'RFC 1035',
  },
  registry: {
    says: 'A small replicated store that says where each service runs and whether it is healthy.',
    source: CONSUL,
  },
  catalogue: { says: 'The registry’s table of instances.', source: CONSUL },
  agent: {
    says: 'A process on each machine that checks the instances there and reports them to the registry.',
    source: CONSUL,
  },
  'anti-entropy': {
    says: 'An agent’s regular full sync, which makes the catalogue agree with what the agent knows.',
    source: CONSUL,
  },
  'blocking query': {
    says: 'A read that the server answers only when the result has changed, or after a long wait.',
    source: CONSUL,
  },
  lease: {
    says: 'A promise that ends unless it is renewed. The keys attached to it are then deleted.',
    source: 'etcd’s documentation',
  },
  'self-preservation': {
    says: 'Eureka evicts nobody while too few renewals arrive, because the network may be at fault.',
    source: 'Eureka’s documentation',
  },
  ejection: {
    says: 'A caller stops using an address for a while after several errors in a row.',
    source: 'Envoy’s documentation',
  },
  capacity: {
    says: 'The most requests that a server can finish in a second.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
  },
  'retry storm': {
    says: 'Failed requests are repeated, and the extra load makes more of them fail.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
  },
  'load shedding': {
    says: 'A server refuses some requests at once, so that it can answer the others in time.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
  },
  'exponential backoff': {
    says: 'A caller multiplies its wait after each failed attempt.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
  },
  jitter: {
    says: 'A random part of a wait, which spreads retries over time.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 22',
  },
  DHCP: {
    says: 'A machine without an address broadcasts on its own network, and a server offers it an address and settings.',
    source: 'RFC 2131',
  },
})
