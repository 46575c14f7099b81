import { constant, type Lab, listSettings, ms, networkWith, serversWithClients, uniform } from '../../kit/index.ts'
import { history } from './checks/history-model.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors, watches } from './checks/monitors.ts'
import { savedUpdates } from './checks/saved-updates.ts'
import { savedBy } from './checks/values.ts'
import { story } from './narration/story.ts'
import { actionText, label, nameOf, outcomeText, requestWords, payload, requestText } from './narration/words.ts'
import { client, isLocal, sharesDevice } from './protocol/client.ts'
import { digest, size } from './protocol/messages.ts'
import { replica } from './protocol/replica.ts'
import { messageTypes, requests, timerNames } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { pictures, topics } from './scripting/topics.ts'
import { verbs } from './scripting/verbs.ts'
import { workload } from './scripting/workload.ts'
import { DEFAULT_CONFIG, Settings } from './protocol/config.ts'
import type { Crdt } from './types.ts'
import { controls, MAX_DEVICES } from './view-model/controls.ts'
import { observe } from './view-model/observe.ts'

export const lab: Lab<Crdt> = {
  id: 'crdt',
  version: '2',
  earlier: { '1': {} },
  handling: ms(1),
  about: {
    title: 'CRDTs',
    says: 'Edit offline and merge later, with nobody in charge: a shared text, a counter, a set and a map.',
    subject: 'Replication',
  },
  protocol: { roles: { server: replica, client }, size, digest, isLocal, sharesDevice },
  defaults: {
    servers: 3,
    minServers: 2,
    maxServers: MAX_DEVICES,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(140), ms(180))),
    disk: { sync: constant(ms(1)), lying: false },
    workload: { rate: 6, readShare: 0.5, keys: 2, distribution: 'uniform' },
    opensAt: ms(100),
    speed: 0.3,
  },
  processes: (servers) => serversWithClients(servers),
  workload,
  lane(world, id) {
    const isOffline = world.ids('server').includes(id) && savedBy(world, id).offline
    return { weight: isOffline ? 'dashed' : 'thin', hue: null, label: isOffline ? 'offline' : 'online' }
  },
  operationText: requestText,
  outcomeText,
  requestWords,
  label,
  payload,
  hue: () => null,
  observe,
  controls,
  situation: async () => (await import('./narration/situation.ts')).situate,
  whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
  results: async () => (await import('./narration/results.ts')).results,
  // The headlines compare the laptops' states, which repeated merges bring together.
  accountsFor: ['down', 'paused', 'cut', 'loss', 'duplication', 'delay'],
  topics,
  pictures,
  settings: listSettings(Settings),
  history,
  store: () => savedUpdates,
  monitors,
  watches,
  jumps: [
    { id: 'merge', label: 'Merge', says: 'A device applies updates of another.', notes: ['merged'] },
    { id: 'heldBack', label: 'Early update', says: 'An operation arrives before its cause.', notes: ['heldBack'] },
  ],
  mistakes,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases: {},
  nameOf,
  story,
  actionText,
  rulebook: {
    applies: (_config, role) => role === 'server',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  explain: async () => (await import('./narration/explain.ts')).explainer,
  wire: async () => await import('./wire/schema.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  tests: async () => await import('./checks/outcomes.ts'),
  hunt: async () => (await import('./checks/hunt.ts')).hints,
}
