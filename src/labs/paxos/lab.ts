import {
  clientName,
  labWithVariants,
  listSettings,
  ms,
  networkWith,
  serversWithClients,
  type StartModel,
  type Study,
  type Topic,
  uniform,
  variant,
} from '../../kit/index.ts'
import { history } from './checks/history-model.ts'
import { mistakes } from './checks/mistakes.ts'
import { keysMonitors, logMonitors, valueMonitors } from './checks/monitors/index.ts'
import { savedWrites } from './checks/saved-writes.ts'
import { logServerOfAnyVersion, valueServerOfAnyVersion } from './legacy/v1.ts'
import { hue, label, operationText, outcomeText, payload } from './narration/labels.ts'
import { requestWords } from './narration/request-words.ts'
import { actionText, keysStory, logStory, valueStory } from './narration/story.ts'
import { keyClient, logClient, valueClient } from './protocol/client.ts'
import { DEFAULT_CONFIG, type Mode, Settings } from './protocol/config.ts'
import { replica } from './protocol/keys/replica.ts'
import { size } from './protocol/messages.ts'
import { aliases } from './scripting/aliases.ts'
import { clientNames, keysNames, logNames, requests, valueNames } from './scripting/names.ts'
import { logPredicates, predicates, valuePredicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { verbs } from './scripting/verbs.ts'
import { keysWorkload, logWorkload, valueWorkload } from './scripting/workload.ts'
import type { Keys, MultiPaxos, Paxos, SingleDecree } from './types.ts'
import { controls } from './view-model/controls.ts'
import { lane } from './view-model/lane.ts'
import { pictures } from './view-model/pictures.ts'
import { observeKeys, observeLog, observeValue } from './view-model/observe.ts'

const value = variant<Paxos, SingleDecree>({
  roles: { server: valueServerOfAnyVersion, client: valueClient },
  stateKinds: ['value', 'client'],
  ...valueNames,
  monitors: valueMonitors,
  predicates: valuePredicates,
  workload: valueWorkload,
  observe: observeValue,
  story: valueStory,
})

const log = variant<Paxos, MultiPaxos>({
  roles: { server: logServerOfAnyVersion, client: logClient },
  stateKinds: ['log', 'client'],
  ...logNames,
  monitors: logMonitors,
  predicates: logPredicates,
  workload: logWorkload,
  observe: observeLog,
  story: logStory,
})

const keys = variant<Paxos, Keys>({
  roles: { server: replica, client: keyClient },
  stateKinds: ['replica', 'client'],
  ...keysNames,
  monitors: keysMonitors,
  workload: keysWorkload,
  observe: observeKeys,
  story: keysStory,
})

const topic = (
  id: Mode,
  title: string,
  opening: string,
  experiment: NonNullable<Topic<Paxos>['experiment']>,
): Topic<Paxos> => ({
  id,
  title,
  opening,
  experiment,
  includes: ({ config }) => config.mode === id,
})

export const lab = labWithVariants<Paxos>(
  {
    id: 'paxos',
    version: '3',
    earlier: { '1': {}, '2': {} },
    handling: ms(1),
    about: {
      title: 'Paxos',
      says: 'Servers agree on one value, on a log or on a register per key, without a leader that everybody must trust (Lamport 1998).',
      subject: 'Consensus',
    },
    protocol: { size },
    defaults: {
      servers: 3,
      minServers: 3,
      maxServers: 9,
      config: DEFAULT_CONFIG,
      network: networkWith(uniform(ms(20), ms(30)), { fifo: true }),
      disk: { sync: uniform(ms(2), ms(6)), lying: false },
      workload: { rate: 10, readShare: 0.4, keys: 3, distribution: 'uniform' },
      // Two proposers have just begun.
      opensAt: ms(12),
      speed: 0.02,
    },
    processes: (servers) => serversWithClients(servers),
    controls,
    situation: async () => (await import('./narration/situation/situation.ts')).situate,
    results: async () => (await import('./narration/results.ts')).results,
    requestWords,
    // The user may deliver each message by hand.
    accountsFor: ['down', 'paused', 'cut', 'held'],
    pictures,
    topics: [
      topic('value', 'One value', 'intro', { config: { clientTimeout: ms(600) }, speed: 0.04 }),
      topic('log', 'Log', 'intro-log', {
        config: {
          electionTimeoutMin: ms(150),
          electionTimeoutMax: ms(300),
          heartbeatInterval: ms(60),
          clientRetry: ms(200),
          clientTimeout: ms(600),
        },
        commands: [{ type: 'fire', process: 'n1', timer: 'election' }],
        speed: 0.05,
      }),
      topic('keys', 'Keys', 'intro-keys', { config: { casTimeout: ms(400), clientTimeout: ms(500) }, speed: 0.04 }),
    ],
    lane,
    // People claim the keys under their own names, so a client there has only a number.
    nameOf: (id, { config }) => (config.mode === 'keys' ? id.replace(/^c/, 'Client ') : clientName(id)),
    operationText,
    outcomeText,
    label,
    payload,
    facts: (message) => message,
    hue,
    settings: listSettings(Settings),
    presets: PRESETS,
    history,
    store: ({ mode }) => savedWrites[mode],
    jumps: [
      { id: 'ballot', label: 'Ballot', says: 'A server begins a ballot.', notes: ['began'] },
      { id: 'chosen', label: 'Learned', says: 'A server learns that a value is chosen.', notes: ['learned'] },
      { id: 'leader', label: 'New leader', says: 'A server has won the promises of a quorum.', notes: ['leads'] },
    ],
    mistakes,
    predicates,
    ...clientNames,
    requests,
    verbs,
    aliases,
    actionText,
    explain: async () => await import('./narration/explain.ts'),
    studies: { roles: async (): Promise<Study> => (await import('./narration/roles.ts')).rolesOf(lab) },
    decide: (last, [rule, , values]) => (rule === 'prepare.low' || rule === 'accept.low' ? values : last),
    rulebook: {
      applies: (_config, role) => role === 'server',
      load: async () => (await import('./narration/rules/rulebook.ts')).rulebook,
    },
    start: {
      applies: ({ mode }) => mode === 'value',
      load: async (): Promise<StartModel<Paxos>> => (await import('./scripting/start.ts')).startModel(lab),
    },
    wire: async () => await import('./wire/schema.ts'),
    glossary: async () => (await import('./narration/glossary.ts')).glossary,
    search: async () => (await import('./checks/search.ts')).model,
    hunt: async () => (await import('./checks/hunt.ts')).hints,
  },
  { selectedBy: 'mode', variants: { value, log, keys } },
)
