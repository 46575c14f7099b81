import {
  clientName,
  constant,
  type Lab,
  listSettings,
  ms,
  networkWith,
  type ProcessSetup,
  randomKey,
  seconds,
  uniform,
} from '../../kit/index.ts'
import { history } from './checks/history.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors.ts'
import { savedWrites } from './checks/saved-writes.ts'
import { requestWords } from './narration/request-words.ts'
import { actionText, story } from './narration/story.ts'
import { arrival, hue, lane, operationText, outcomeText, payload } from './narration/words.ts'
import { client } from './protocol/client/client.ts'
import { DEFAULT_CONFIG, Settings, type ZooConfig } from './protocol/config.ts'
import { size } from './protocol/messages.ts'
import { server } from './protocol/server/server.ts'
import { store } from './protocol/store.ts'
import { aliases, messageTypes, requests, timerNames, topics } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { verbs } from './scripting/verbs.ts'
import type { Zoo } from './types.ts'
import { controls } from './view-model/controls.ts'
import { observe } from './view-model/observe.ts'
import { pictures } from './view-model/pictures.ts'

export const lab: Lab<Zoo> = {
  id: 'zookeeper',
  version: '2',
  earlier: { '1': {} },
  handling: ms(1),
  about: {
    title: 'ZooKeeper',
    says: 'Locks, leader election and service registries, built from znodes, sessions and watches.',
    subject: 'Consensus',
  },
  protocol: { roles: { server, client, store }, size },
  defaults: {
    servers: 3,
    minServers: 1,
    maxServers: 9,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(20), ms(30))),
    disk: { sync: constant(ms(2)), lying: false },
    workload: { rate: 4, readShare: 0.6, keys: 3, distribution: 'uniform' },
    opensAt: seconds(2),
    speed: 0.5,
  },
  processes,
  workload(random, n, settings) {
    const path = `/${randomKey(random, settings)}`
    if (!random.chance(settings.readShare)) return { type: 'write', path, data: String(n) }
    return { type: 'getData', path, watch: random.chance(0.3) }
  },
  mayReplace: () => 'ZooKeeper’s servers trust each other, so this lab does not forge messages',
  lane,
  operationText,
  outcomeText,
  label: ({ type }) => type,
  payload,
  hue,
  observe,
  controls,
  situation: async () => (await import('./narration/situation/index.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  requestWords,
  usesOnlyStreams: () => true,
  // A held link makes a follower lag, and a worker's cut line leaves it the store.
  accountsFor: ({ topic }) => [
    'down',
    'paused',
    'cut',
    'held',
    ...(topic === 'locks' ? (['partial-cut'] as const) : []),
  ],
  rulebook: {
    applies: (_config, role) => role !== 'client',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  arrival,
  nameOf: (id) => (id === 'store' ? 'the file' : clientName(id)),
  pictures,
  topics,
  settings: listSettings(Settings),
  presets: PRESETS,
  history,
  store: () => savedWrites,
  monitors,
  cures: async () => (await import('./checks/cures.ts')).cures,
  whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
  jumps: [
    { id: 'leader', label: 'New leader', says: 'A leader starts to serve.', notes: ['leading'] },
    { id: 'expiry', label: 'Session expiry', says: 'The leader ends a silent session.', notes: ['sessionExpired'] },
    { id: 'watch', label: 'Watch event', says: 'A watch fires at a client.', notes: ['notified'] },
    { id: 'lock', label: 'Lock acquired', says: 'A client is first in the queue.', notes: ['acquired'] },
  ],
  mistakes,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases,
  story,
  actionText,
  studies: { load: async () => (await import('./studies/load.ts')).loadIn(lab) },
  explain: async () => (await import('./narration/explain.ts')).explainer,
  wire: async () => await import('./wire/schema.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  console: async () => {
    const { openConsole } = await import('./scripting/console.ts')
    return (config, servers) => openConsole(lab, config, servers)
  },
  hunt: async () => (await import('./checks/hunt.ts')).hints,
}

function processes(servers: number, { clients, topic }: ZooConfig = DEFAULT_CONFIG): ProcessSetup[] {
  return [
    ...Array.from({ length: servers }, (_, i) => ({ id: `n${i + 1}`, role: 'server' })),
    ...Array.from({ length: clients }, (_, i) => ({
      id: `c${i + 1}`,
      role: 'client',
      beside: `n${(i % servers) + 1}`,
    })),
    ...(topic === 'locks' ? [{ id: 'store', role: 'store' }] : []),
  ]
}
