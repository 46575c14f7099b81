import { constant, type Lab, listSettings, ms, networkWith, uniform } from '../../kit/index.ts'
import { metrics } from './checks/metrics.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors/index.ts'
import { savedNews } from './checks/saved-news.ts'
import { arrival } from './narration/arrival.ts'
import { contents } from './narration/contents.ts'
import { facts, payload } from './narration/payload.ts'
import { routineText } from './narration/routine-words.ts'
import { actionText, isTold, story } from './narration/story.ts'
import { admit } from './protocol/admission.ts'
import { givenLatency } from './protocol/heartbeats.ts'
import { digest, hue, label, size } from './protocol/messages.ts'
import { server } from './protocol/server.ts'
import { messageTypes, requests, timerNames } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { presets } from './scripting/presets.ts'
import { OPENS_AT, pictures, topics } from './scripting/topics.ts'
import { verbs } from './scripting/verbs.ts'
import { DEFAULT_CONFIG, Settings } from './protocol/config.ts'
import type { Gossip } from './types.ts'
import { controls } from './view-model/controls.ts'
import { lane } from './view-model/lane.ts'
import { observe } from './view-model/observe.ts'

export const lab: Lab<Gossip> = {
  id: 'gossip',
  version: '7',
  earlier: { '2': { handling: 0 }, '3': {}, '4': {}, '5': {}, '6': {} },
  handling: ms(1),
  about: {
    title: 'Gossip',
    says: 'Servers pass news to a few others at random, and ping each other to detect crashes (the SWIM protocol).',
    subject: 'Membership and placement',
  },
  protocol: { roles: { server }, size, digest, latency: givenLatency, admit },
  defaults: {
    servers: 12,
    minServers: 1,
    maxServers: 10_000,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(20), ms(60))),
    disk: { sync: constant(0), lying: false },
    workload: { rate: 0.5, readShare: 0, keys: 1, distribution: 'uniform' },
    opensAt: OPENS_AT,
    speed: 0.25,
  },
  processes: (servers) => Array.from({ length: servers }, (_, i) => ({ id: `g${i + 1}`, role: 'server' })),
  workload: (_random, n) => ({ type: 'tell', rumour: `e${n + 1}` }),
  lane,
  operationText: ({ rumour }) => `tell ${rumour}`,
  outcomeText: ({ type }) => ({ text: type === 'told' ? 'spreading' : 'known already', verdict: 'ok' }),
  label,
  payload,
  contents,
  facts,
  hue,
  observe,
  controls,
  situation: async () => (await import('./narration/situation/situation.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  // A repeated message changes nothing, and the disk only says that a server has left.
  accountsFor: ['down', 'paused', 'cut', 'duplication', 'wipe', 'lying-disk'],
  drawsPartialCuts: true,
  topics,
  pictures,
  settings: listSettings(Settings),
  presets,
  store: () => savedNews,
  monitors,
  metrics,
  jumps: [
    { id: 'suspicion', label: 'Suspicion', says: 'A member suspects another.', notes: ['suspects'] },
    { id: 'death', label: 'Declared dead', says: 'A member declares another dead.', notes: ['declares', 'misses'] },
    { id: 'refutation', label: 'Refutation', says: 'A member refutes what is said of it.', notes: ['refutes'] },
  ],
  mistakes,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases: {},
  story,
  isTold,
  arrival,
  routineText,
  surveys: async () => (await import('./surveys/index.ts')).surveys,
  whatIf: async () => (await import('./surveys/what-if.ts')).whatIf,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
  tests: async () => await import('./checks/findings.ts'),
  explain: async () => (await import('./narration/explain.ts')).explainer,
  studies: { roles: async () => (await import('./narration/roles.ts')).rolesOf(lab) },
  rulebook: { applies: () => true, load: async () => (await import('./narration/rulebook.ts')).rulebook },
  start: { load: async () => (await import('./scripting/start.ts')).startModel },
  wire: async () => await import('./wire/adapter.ts'),
  speech: async () => await import('./narration/speech.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  actionText,
}
