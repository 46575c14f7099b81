import {
  clientName,
  constant,
  type Lab,
  listSettings,
  ms,
  networkWith,
  type ProcessSetup,
  seconds,
  uniform,
} from '../../kit/index.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors.ts'
import { savedKeys } from './checks/saved-keys.ts'
import { requestWords } from './narration/request-words.ts'
import { actionText, arrival, label, lane, operationText, payload, story } from './narration/story.ts'
import { agent } from './protocol/consul/agent.ts'
import { balancer } from './protocol/callers/balancer.ts'
import { caller } from './protocol/callers/caller.ts'
import { DEFAULT_CONFIG, type DiscoveryConfig, Settings } from './protocol/config.ts'
import { host, hostsOf } from './protocol/hosts/host.ts'
import { instance } from './protocol/instance.ts'
import { size } from './protocol/messages.ts'
import { server } from './protocol/registry/server.ts'
import { aliases, messageTypes, requests, timerNames, topics } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { verbs } from './scripting/verbs.ts'
import type { Discovery } from './types.ts'
import { controls } from './view-model/controls.ts'
import { hueOf } from './view-model/hue.ts'
import { observe } from './view-model/observe.ts'
import { pictures } from './view-model/pictures.ts'

export const lab: Lab<Discovery> = {
  id: 'discovery',
  version: '6',
  earlier: { '1': {}, '2': {}, '3': {}, '4': {}, '5': {} },
  handling: ms(1),
  about: {
    title: 'Discovery',
    says: 'Five ways to find a service, and how long each keeps calling an instance that has died.',
    subject: 'Services',
  },
  protocol: { roles: { server, agent, instance, client: caller, balancer, host }, size },
  defaults: {
    servers: 3,
    minServers: 3,
    maxServers: 5,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(20), ms(30))),
    disk: { sync: constant(ms(2)), lying: false },
    workload: { rate: 2, readShare: 0.8, keys: 3, distribution: 'uniform' },
    slowestLatency: ms(400),
    opensAt: seconds(1),
    speed: 0.5,
  },
  processes,
  workload(random, n, { readShare, keys }) {
    if (random.chance(readShare)) return { type: random.pick(['ask', 'where', 'health', 'config'] as const) }
    return { type: 'write', changes: [{ type: 'put', key: `foo/k${random.int(keys)}`, value: String(n) }] }
  },
  mayReplace: () => 'the processes of this lab trust each other, so it does not forge messages',
  lane,
  operationText,
  outcomeText: (outcome) => outcome,
  nameOf: clientName,
  nounOf(id) {
    const noun = { r: 'registry server', m: 'machine', f: 'instance', lb: 'load balancer' }[id.replace(/\d+$/, '')]
    return noun && `${noun} ${id}`
  },
  label,
  payload,
  hue: (message) => (message.type === 'Request' || message.type === 'Reply' ? hueOf(message.address) : null),
  observe,
  controls,
  situation: async () => (await import('./narration/situation.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
  requestWords,
  rulebook: {
    applies: (_config, role) => role !== 'host',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  arrival,
  topics,
  pictures,
  settings: listSettings(Settings),
  presets: PRESETS,
  store: () => savedKeys,
  monitors,
  jumps: [
    { id: 'failed', label: 'Failed request', says: 'A request to foo fails.', notes: ['failed'] },
    { id: 'list', label: 'Address list', says: 'An address list changes.', notes: ['list'] },
    { id: 'health', label: 'Health change', says: 'A health check changes its verdict.', notes: ['health'] },
  ],
  mistakes,
  cures: async () => (await import('./checks/cures.ts')).cures,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases,
  story,
  actionText,
  studies: {
    compare: async () => (await import('./studies/race.ts')).raceIn(lab),
    waits: async () => (await import('./studies/race.ts')).waitsIn(lab),
  },
  explain: async () => (await import('./narration/explain.ts')).explainer,
  wire: async () => await import('./wire/schema.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
}

function processes(servers: number, config: DiscoveryConfig = DEFAULT_CONFIG): ProcessSetup[] {
  const some = (length: number, prefix: string, role: string) =>
    Array.from({ length }, (_, i) => ({ id: `${prefix}${i + 1}`, role }))
  return [
    ...some(servers, 'r', 'server'),
    ...some(config.instances, 'm', 'agent'),
    ...some(config.instances, 'f', 'instance').map((one, i) => ({ ...one, beside: `m${i + 1}` })),
    ...some(config.lookup === 'balancer' ? config.balancers : 0, 'lb', 'balancer'),
    ...some(config.callers, 'c', 'client'),
    ...hostsOf(config.demo).map((id) => ({ id, role: 'host' })),
  ]
}
