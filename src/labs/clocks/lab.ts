import { constant, type Lab, listSettings, ms, networkWith, uniform, who } from '../../kit/index.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors/index.ts'
import { savedDecisions } from './checks/saved-decisions.ts'
import { label, nameOf, operationText, outcomeText, requestWords, roughly } from './narration/labels.ts'
import { arrival, spell, story } from './narration/story.ts'
import { client } from './protocol/client.ts'
import { digest } from './protocol/digest.ts'
import { friend } from './protocol/friend.ts'
import { size } from './protocol/messages.ts'
import { timeServer } from './protocol/ntp/time-server.ts'
import { messageTypes, requests, timerNames } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { FRIENDS, pictures, topicOf, topics } from './scripting/topics.ts'
import { verbs } from './scripting/verbs.ts'
import { workload } from './scripting/workload.ts'
import { DEFAULT_CONFIG, Settings } from './protocol/config.ts'
import type { Clocks } from './types.ts'
import { controls } from './view-model/controls.ts'
import { laneLabel, observe, watchAhead } from './view-model/observe.ts'
import { laneId } from './protocol/diagram.ts'

export const lab: Lab<Clocks> = {
  id: 'clocks',
  version: '3',
  earlier: { '1': {}, '2': {} },
  handling: ms(1),
  about: {
    title: 'Clocks',
    says: 'Which came first? Wall, Lamport, vector and hybrid clocks on the same events, NTP, and last-write-wins.',
    subject: 'Time',
  },
  protocol: { roles: { server: friend, time: timeServer, client }, size, digest },
  defaults: {
    servers: 4,
    minServers: 1,
    maxServers: FRIENDS.length,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(20), ms(30))),
    disk: { sync: constant(ms(1)), lying: false },
    clocks: { offset: ms(100), driftPpm: 15 },
    workload: { rate: 4, readShare: 0.1, keys: 1, distribution: 'uniform' },
    slowestLatency: ms(10_000),
    opensAt: ms(300),
    speed: 0.1,
  },
  processes(servers, { timeServers, start } = DEFAULT_CONFIG) {
    const ids = FRIENDS.slice(0, servers).map((friend, lane) => (start ? laneId(lane) : friend))
    return [
      ...ids.map((id) => ({ id, role: 'server' })),
      ...ids.map((beside, i) => ({ id: `c${i + 1}`, role: 'client', beside })),
      ...Array.from({ length: timeServers }, (_, i) => ({ id: `ntp${i + 1}`, role: 'time' })),
    ]
  },
  workload,
  lane: (world, process) => ({ weight: 'thin', hue: null, label: laneLabel(world, process) }),
  operationText,
  outcomeText,
  requestWords,
  label,
  facts: (message) => (message.type === 'Ask' ? message.what : undefined),
  hue: () => null,
  observe,
  controls,
  situation: async () => (await import('./narration/situation/situation.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  // The headlines give the clocks' errors and the messages' times as measured.
  accountsFor: ['down', 'paused', 'cut', 'clock', 'link', 'delay'],
  topics,
  pictures,
  settings: listSettings(Settings),
  presets: PRESETS,
  // A given diagram refuses all requests.
  store: ({ start }) => (start ? undefined : savedDecisions),
  monitors,
  jumps: [
    { id: 'decision', label: 'Decision', says: 'A friend decides.', notes: ['decided'] },
    {
      id: 'lostDecision',
      label: 'Lost decision',
      says: 'The last write wins, and another is gone.',
      notes: ['overruled'],
    },
    { id: 'watchSet', label: 'Watch set', says: 'A friend sets its watch by the time servers.', notes: ['corrected'] },
  ],
  mistakes,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases: {},
  nameOf,
  nounOf: (id, run) => nameOf(id, run).replace('Time server', 'the time server'),
  story,
  arrival,
  spell,
  clockError: (world, id) => roughly(watchAhead(world, id)),
  consistentCuts: {
    applies: (config) => topicOf(config) !== 'ntp',
    load: async () => (await import('./view-model/consistent-cuts.ts')).cutModel,
  },
  start: { load: async () => (await import('./scripting/start/model.ts')).startModel },
  rulebook: {
    applies: (_config, role) => role !== 'client',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  cures: async () => (await import('./checks/cures.ts')).cures,
  explain: async () => (await import('./narration/explain.ts')).explainer,
  wire: async () => await import('./wire/schema.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
  actionText: (_action, process) => `let ${who(process)} ask for the time`,
}
