import { constant, type Lab, listSettings, ms, networkWith, uniform } from '../../kit/index.ts'
import { monitors, watches } from './checks/monitors.ts'
import { operationText, outcomeText, payload } from './narration/labels.ts'
import { story } from './narration/story.ts'
import { client } from './protocol/client.ts'
import { hue, label, size } from './protocol/messages.ts'
import { nextOperation } from './protocol/operations.ts'
import { serverOf } from './protocol/server.ts'
import { predicates } from './scripting/predicates.ts'
import { verbs } from './scripting/verbs.ts'
import { DEFAULT_CONFIG, Settings } from './protocol/config.ts'
import type { Workbench } from './types.ts'
import { controls } from './view-model/controls.ts'
import { lane, observe } from './view-model/observe.ts'
import { WITHOUT_PROGRAMS } from './scripting/without-programs.ts'

/** Even a single server needs several clients, so that requests can overlap. */
const MIN_CLIENTS = 3

export const lab: Lab<Workbench> = {
  id: 'workbench',
  version: '2',
  earlier: { '1': { config: { messageLimit: 0, stateLimit: 0 } } },
  handling: ms(1),
  about: {
    title: 'Programming',
    says: 'Write your own protocol in JavaScript, and test it against crashes, cuts and lost messages.',
  },
  protocol: { roles: { server: serverOf(null), client }, size },
  defaults: {
    servers: 5,
    minServers: 1,
    maxServers: 50,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(10), ms(40))),
    disk: { sync: constant(ms(2)), lying: false },
    workload: { rate: 5, readShare: 0.5, keys: 1, distribution: 'uniform' },
    slowestLatency: ms(1000),
    opensAt: ms(1000),
    speed: 0.1,
  },
  processes: (servers) => [
    ...Array.from({ length: servers }, (_, i) => ({ id: `n${i}`, role: 'server' })),
    ...Array.from({ length: Math.max(servers, MIN_CLIENTS) }, (_, i) => ({
      id: `c${i}`,
      role: 'client',
      beside: `n${i % servers}`,
    })),
  ],
  workload: (random, n, settings, { exercise }) => nextOperation(exercise, random, n, settings),
  lane,
  operationText,
  outcomeText,
  label,
  payload,
  hue,
  observe,
  controls,
  topics: [{ id: 'programs', title: 'Your own protocol', opening: 'intro', includes: () => true }],
  rulebook: {
    applies: (_, role) => role === 'server',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  settings: WITHOUT_PROGRAMS,
  monitors,
  watches,
  jumps: [
    { id: 'failed', label: 'Exception', says: 'A program throws, and its server crashes.', notes: ['failed'] },
    { id: 'said', label: 'Program says', says: 'A program calls say or console.log.', notes: ['said'] },
  ],
  mistakes: [],
  predicates,
  verbs,
  aliases: {
    leader: (world) => observe(world).servers.findLast(({ leads }) => leads)?.id ?? null,
  },
  nameOf(id, { processes }) {
    if (/^c\d+$/.test(id)) return `Client ${id.slice(1)}`
    return id === 'n0' && !processes.some((one) => one.id === 'n1') ? 'Server' : id
  },
  story,
  explain: async () => (await import('./narration/explain.ts')).explainer,
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  search: async () => (await import('./checks/search.ts')).model,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
  withPrograms: (box) => ({
    ...lab,
    protocol: { ...lab.protocol, roles: { ...lab.protocol.roles, server: serverOf(box) } },
    settings: listSettings(Settings),
  }),
}
