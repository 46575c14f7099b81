import { CAST, constant, type Lab, listSettings, ms, networkWith, serversWithClients } from '../../kit/index.ts'
import { monitors, watches } from './checks/monitors.ts'
import { outcomeText, story } from './narration/story.ts'
import { client } from './protocol/client.ts'
import { DEFAULT_CONFIG, SERVICES, Settings } from './protocol/config.ts'
import { bodyText, isLocal } from './protocol/messages.ts'
import { node } from './protocol/node.ts'
import { service } from './protocol/services.ts'
import { predicates, requests, sampleRequest, verbs } from './scripting/verbs.ts'
import type { Maelstrom } from './types.ts'
import { controls, experiment, suggest } from './view-model/controls.ts'
import { observe } from './view-model/observe.ts'

export const lab: Lab<Maelstrom> = {
  id: 'maelstrom',
  version: '1',
  handling: ms(2),
  about: {
    title: 'Maelstrom',
    says: 'Recordings of programs in any language, made with “netsplit maelstrom”.',
  },
  protocol: { roles: { server: node, client, service }, size: ({ body }) => body.length, isLocal },
  defaults: {
    servers: 5,
    minServers: 1,
    maxServers: 100,
    config: DEFAULT_CONFIG,
    network: networkWith(constant(ms(100))),
    disk: { sync: constant(0), lying: false },
    workload: { rate: 5, readShare: 0.5, keys: 1, distribution: 'uniform' },
    opensAt: ms(100),
    speed: 0.2,
  },
  processes: (servers) => [...serversWithClients(servers), ...SERVICES.map((id) => ({ id, role: 'service' }))],
  workload: (random, n, { readShare }, { workload }) => ({
    type: 'request',
    body: sampleRequest(workload, random, n, random.chance(readShare)),
  }),
  lane: () => ({ weight: 'thin', hue: null, label: 'running' }),
  operationText: ({ body }) => bodyText(body, 60),
  outcomeText,
  label: ({ type }) => type,
  hue: () => 1,
  mayReplace: () => 'messages are what the programs printed',
  observe,
  // A recording's clients may start at c0, so they are named in order.
  nameOf: (id, { processes }) =>
    CAST[processes.filter(({ role }) => role === 'client').findIndex((one) => one.id === id)]?.name ?? id,
  controls,
  suggestions: async () => suggest,
  topics: [{ id: 'maelstrom', title: 'Maelstrom', opening: 'intro', experiment, includes: () => true }],
  settings: listSettings(Settings),
  monitors,
  watches,
  jumps: [
    { id: 'stale', label: 'Stale answer', says: 'seq-kv answers with a value that was replaced.', notes: ['stale'] },
  ],
  mistakes: [],
  predicates,
  timerNames: { server: [], service: [], client: ['timeout NUMBER'] },
  requests,
  verbs,
  aliases: {},
  story,
  actionsAreOutput: true,
  explain: async () => (await import('./narration/explain.ts')).explainer,
}
