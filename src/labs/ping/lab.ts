import { constant, type Lab, listSettings, ms, networkWith, serversWithClients, uniform } from '../../kit/index.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors.ts'
import { outcomeText, story } from './narration/story.ts'
import { client } from './protocol/client.ts'
import { label, size } from './protocol/messages.ts'
import { server } from './protocol/server.ts'
import { messageTypes, requests, timerNames } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { verbs } from './scripting/verbs.ts'
import { DEFAULT_CONFIG, Settings } from './protocol/config.ts'
import type { Ping } from './types.ts'
import { controls } from './view-model/controls.ts'
import { observe } from './view-model/observe.ts'

export const lab: Lab<Ping> = {
  id: 'ping',
  version: '2',
  earlier: { '1': { handling: 0 } },
  handling: ms(1),
  about: {
    title: 'Ping',
    says: 'Servers in a ring ask each other whether they are there: the smallest whole lab.',
  },
  protocol: { roles: { server, client }, size },
  defaults: {
    servers: 3,
    minServers: 2,
    maxServers: 12,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(20), ms(60)), { loss: 0.02, duplication: 0.02 }),
    disk: { sync: constant(ms(2)), lying: false },
    workload: { rate: 2, readShare: 1, keys: 1, distribution: 'uniform' },
    opensAt: ms(1000),
    speed: 0.1,
  },
  processes: (servers) => serversWithClients(servers, servers, 'a'),
  workload: () => ({ type: 'pingNow' }),
  lane: () => ({ weight: 'thin', hue: null, label: 'running' }),
  operationText: ({ via }) => `ping ${via ?? 'now'}`,
  outcomeText,
  label,
  hue: () => 1,
  observe,
  controls,
  topics: [{ id: 'ping', title: 'Ping', opening: 'intro', includes: () => true }],
  settings: listSettings(Settings),
  presets: PRESETS,
  monitors,
  jumps: [{ id: 'missed', label: 'Missed answer', says: 'A process has no answer in time.', notes: ['missed'] }],
  mistakes,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases: {},
  story,
  situation: async () => (await import('./narration/situation.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  requestWords: () => ({ request: 'ping', success: 'is answered', refusal: 'gets no answer' }),
  // It promises no answer, and looks at both directions of a link.
  accountsFor: ['down', 'paused', 'cut', 'partial-cut', 'loss', 'duplication'],
  rulebook: {
    applies: (_, role) => role === 'server',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  wire: async () => await import('./wire/schema.ts'),
  explain: async () => (await import('./narration/explain.ts')).explainer,
}
