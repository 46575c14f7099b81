import {
  clientName,
  constant,
  labWithVariants,
  listSettings,
  ms,
  networkWith,
  randomKey,
  serversWithClients,
  type Study,
  variant,
} from '../../kit/index.ts'
import { everyoneIsServed, oneAtATime } from './checks/lock-monitors.ts'
import { mistakes } from './checks/mistakes.ts'
import { oneLeader } from './checks/one-leader.ts'
import { savedWrites } from './checks/saved-writes.ts'
import { COUNTED } from './checks/tally.ts'
import { history, operationText, savedWritesStay } from './checks/writes.ts'
import { label, outcomeText, payload, writeIn } from './narration/labels.ts'
import { actionText, story } from './narration/story.ts'
import { bullyServer } from './protocol/bully.ts'
import { centralServer, manager } from './protocol/central.ts'
import {
  BullySettings,
  CentralSettings,
  CommonSettings,
  DEFAULT_CONFIG,
  isLock,
  LockSettings,
  MANAGER,
  MOST_SERVERS,
  RingSettings,
  wordsOf,
} from './protocol/config.ts'
import { size } from './protocol/messages.ts'
import { ricartAgrawalaServer } from './protocol/ricart-agrawala.ts'
import { ringServer } from './protocol/ring.ts'
import { client } from './protocol/store.ts'
import { tokenServer } from './protocol/token.ts'
import { commonPredicates, electionPredicates, lockPredicates, storePredicates } from './scripting/predicates.ts'
import { elect, request, requests, storeVerbs } from './scripting/verbs.ts'
import type { Election } from './types.ts'
import { hueOf } from './view-model/hue.ts'
import { controls } from './view-model/controls.ts'
import { lane, observe } from './view-model/observe.ts'
import { pictures } from './view-model/pictures.ts'
import { leadersIn } from './view-model/states.ts'

const ring = variant<Election, Election>({
  roles: { server: ringServer },
  stateKinds: ['ring'],
  processes: (servers, config) => serversWithClients(wordsOf(config?.ringIds ?? '').length || servers, 0),
  messageTypes: COUNTED.ring,
  settings: listSettings(RingSettings),
  monitors: [oneLeader],
  predicates: electionPredicates,
  verbs: [elect],
})

const bully = variant<Election, Election>({
  roles: { server: bullyServer, client },
  stateKinds: ['bully', 'client'],
  processes: (servers) => serversWithClients(servers),
  messageTypes: [...COUNTED.bully, 'Heartbeat', 'Copy', 'Call', 'Answer'],
  timerNames: { server: ['answer', 'result', 'heartbeat', 'silence'], client: ['giveUp OPERATION'] },
  settings: listSettings(BullySettings),
  monitors: [oneLeader, savedWritesStay],
  predicates: [...electionPredicates, ...storePredicates],
  verbs: [elect, ...storeVerbs],
})

const lock = {
  stateKinds: ['lock'],
  timerNames: { server: ['leave', 'token', 'rest'] },
  settings: listSettings(LockSettings),
  monitors: [oneAtATime, everyoneIsServed],
  predicates: lockPredicates,
  verbs: [request],
}

const central = variant<Election, Election>({
  ...lock,
  roles: { server: centralServer, manager },
  processes: (servers) => [...serversWithClients(servers, 0), { id: MANAGER, role: 'manager' }],
  messageTypes: COUNTED.central,
  settings: listSettings(CentralSettings),
})

const token = variant<Election, Election>({ ...lock, roles: { server: tokenServer }, messageTypes: COUNTED.token })

const ricartAgrawala = variant<Election, Election>({
  ...lock,
  roles: { server: ricartAgrawalaServer },
  messageTypes: COUNTED.ricartAgrawala,
})

export const lab = labWithVariants<Election>(
  {
    id: 'election',
    version: '2',
    earlier: { '1': {} },
    handling: ms(1),
    about: {
      title: 'Elections and locks',
      says: 'The classic ring and bully elections, and three locks. Count their messages, and see what one cut or crash does.',
      subject: 'Consensus',
    },
    protocol: { size },
    defaults: {
      servers: 5,
      minServers: 2,
      maxServers: MOST_SERVERS,
      config: DEFAULT_CONFIG,
      network: networkWith(constant(ms(10))),
      disk: { sync: constant(0), lying: false },
      workload: { rate: 4, readShare: 0.5, keys: 1, distribution: 'uniform' },
      opensAt: ms(1),
      speed: 0.05,
    },
    topics: [
      {
        id: 'ring',
        title: 'Ring',
        opening: 'intro',
        speed: 0.015,
        experiment: { commands: [{ type: 'act', process: 'n1', action: { type: 'elect' } }] },
        includes: ({ config }) => config.algorithm === 'ring',
      },
      {
        id: 'bully',
        title: 'Bully',
        opening: 'intro-bully',
        experiment: { setupOf: 'two-leaders', speed: 0.1, headStart: ms(90) },
        includes: ({ config }) => config.algorithm === 'bully',
      },
      {
        id: 'mutex',
        title: 'Locks',
        opening: 'intro-mutex',
        speed: 0.02,
        experiment: {
          servers: 4,
          commands: ['n1', 'n4'].map((process) => ({ type: 'act', process, action: { type: 'request' } })),
        },
        includes: ({ config }) => isLock(config.algorithm),
      },
    ],
    pictures,
    studies: { turns: async (): Promise<Study> => (await import('./studies/turns.ts')).turns(lab) },
    controls,
    situation: async () => (await import('./narration/situation/situation.ts')).situate,
    results: async () => (await import('./narration/results.ts')).results,
    usesOnlyStreams: () => true,
    processes: (servers) => serversWithClients(servers, 0),
    workload(random, n, workload) {
      const key = randomKey(random, workload)
      return random.chance(workload.readShare) ? { type: 'read', key } : { type: 'write', key, value: String(n) }
    },
    operationText,
    outcomeText,
    label,
    payload,
    written: writeIn,
    hue: (message) => ('id' in message ? hueOf(message.id) : null),
    lane,
    observe,
    settings: listSettings(CommonSettings),
    history,
    store: ({ algorithm }) => (algorithm === 'bully' ? savedWrites : undefined),
    jumps: [
      { id: 'won', label: 'Election won', says: 'A server begins to lead.', notes: ['won'] },
      { id: 'entered', label: 'Entry', says: 'A server enters the critical section.', notes: ['entered'] },
    ],
    mistakes,
    predicates: commonPredicates,
    requests,
    aliases: { leader: (world) => leadersIn(world).at(-1) ?? null },
    nameOf: clientName,
    story,
    actionText,
    rulebook: {
      applies: (_config, role) => role !== 'client',
      load: async () => (await import('./narration/rulebook.ts')).rulebook,
    },
    explain: async () => (await import('./narration/explain.ts')).explainer,
    wire: async () => await import('./wire/schema.ts'),
    glossary: async () => (await import('./narration/glossary.ts')).glossary,
    hunt: async () => (await import('./checks/hunt.ts')).hints,
  },
  { selectedBy: 'algorithm', variants: { ring, bully, central, token, ricartAgrawala } },
)
