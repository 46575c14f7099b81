import { armyName } from './view-model/describe.ts'
import {
  clientName,
  constant,
  type FaultKind,
  labWithVariants,
  listSettings,
  ms,
  networkWith,
  type Study,
  type Topic,
  uniform,
  variant,
} from '../../kit/index.ts'
import { history } from './checks/history-model.ts'
import { mistakes } from './checks/mistakes.ts'
import { armyMonitors, generalMonitors, replicaMonitors } from './checks/monitors/index.ts'
import { savedWrites } from './checks/saved-writes.ts'
import { hue, label, outcomeText, requestWords, payload, requestText } from './narration/labels.ts'
import { actionText, arrival, story } from './narration/story.ts'
import { general } from './protocol/byzantine/general.ts'
import { armyClient, pbftClient } from './protocol/client.ts'
import {
  ArmySettings,
  CommonSettings,
  DEFAULT_CONFIG,
  GeneralSettings,
  MonitoringSettings,
  type Problem,
  ReplicaSettings,
} from './protocol/config.ts'
import { digest } from './protocol/digest.ts'
import { size } from './protocol/messages.ts'
import { monitoring } from './protocol/monitoring.ts'
import { replica } from './protocol/pbft/replica.ts'
import { armyProcesses, generalProcesses, monitoringProcesses, replicaProcesses } from './protocol/processes.ts'
import { army } from './protocol/two-generals/army.ts'
import { mayReplace } from './scripting/forgery.ts'
import { armyNames, generalNames, monitoringNames, replicaNames, requests } from './scripting/names.ts'
import {
  armyPredicates,
  generalPredicates,
  monitoringPredicates,
  predicates,
  replicaPredicates,
} from './scripting/predicates.ts'
import { instead } from './scripting/rewording.ts'
import { verbs } from './scripting/verbs.ts'
import type { Byzantine, Generals, Monitoring, Pbft, TwoGenerals } from './types.ts'
import { controls } from './view-model/controls.ts'
import { lane } from './view-model/lane.ts'
import { observeArmies } from './view-model/observe-armies.ts'
import { observeGenerals } from './view-model/observe-generals.ts'
import { observeMonitors } from './view-model/observe-monitors.ts'
import { observeReplicas } from './view-model/observe-replicas.ts'
import { pictures } from './view-model/pictures.ts'

const messengers = variant<Generals, TwoGenerals>({
  roles: { server: army, client: armyClient },
  stateKinds: ['army', 'enemy', 'gone', 'client'],
  processes: armyProcesses,
  ...armyNames,
  settings: listSettings(ArmySettings),
  monitors: armyMonitors,
  predicates: armyPredicates,
  mayReplace: () => 'a sealed letter cannot be changed: messengers are lost, and nobody lies',
  observe: observeArmies,
})

const monitors = variant<Generals, Monitoring>({
  roles: { server: monitoring, client: pbftClient },
  stateKinds: ['machine', 'monitor'],
  processes: monitoringProcesses,
  ...monitoringNames,
  settings: listSettings(MonitoringSettings),
  predicates: monitoringPredicates,
  observe: observeMonitors,
})

const byzantine = (kind: 'oral' | 'signed', usualSize: number) =>
  variant<Generals, Byzantine>({
    roles: { server: general(kind), client: pbftClient },
    stateKinds: [kind],
    processes: (servers) => generalProcesses(servers, usualSize),
    ...generalNames,
    settings: listSettings(GeneralSettings),
    monitors: generalMonitors,
    predicates: generalPredicates,
    observe: observeGenerals,
  })

const replicas = variant<Generals, Pbft>({
  roles: { server: replica, client: pbftClient },
  stateKinds: ['replica'],
  processes: replicaProcesses,
  ...replicaNames,
  settings: listSettings(ReplicaSettings),
  monitors: replicaMonitors,
  predicates: replicaPredicates,
  observe: observeReplicas,
})

const topic = (id: string, title: string, opening: string, ...problems: Problem[]): Topic<Generals> => ({
  id,
  title,
  opening,
  includes: ({ config }) => problems.includes(config.problem),
})

/** To the generals who vote, any missing letter is a traitor's silence, whatever kept it. */
const MISSING_LETTERS: FaultKind[] = ['message', 'loss', 'delay', 'partial-cut']
/** The faults that are a problem's subject. */
const OWN_FAULTS: Partial<Record<string, FaultKind[]>> = {
  messengers: ['message', 'loss'],
  monitors: ['partial-cut'],
  oral: MISSING_LETTERS,
  signed: MISSING_LETTERS,
}

export const lab = labWithVariants<Generals>(
  {
    id: 'generals',
    version: '2',
    earlier: { '1': {} },
    handling: ms(1),
    about: {
      title: 'Generals',
      says: 'Two generals whose messengers get lost, Byzantine generals some of whom lie, and PBFT, which withstands liars.',
      subject: 'Consensus',
    },
    protocol: { size, digest },
    defaults: {
      servers: 4,
      minServers: 2,
      maxServers: 13,
      config: DEFAULT_CONFIG,
      network: networkWith(uniform(ms(20), ms(30))),
      disk: { sync: constant(ms(1)), lying: false },
      workload: { rate: 4, readShare: 0.3, keys: 3, distribution: 'uniform' },
      opensAt: ms(105),
      speed: 0.03,
    },
    controls,
    situation: async () => (await import('./narration/situation/index.ts')).situate,
    results: async () => (await import('./narration/results.ts')).results,
    surveys: async () => [(await import('./surveys/timeout.ts')).timeout],
    whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
    usesOnlyStreams: ({ problem, transport }) =>
      problem === 'replicas' ? transport === 'stream' : problem !== 'messengers',
    accountsFor: ({ problem }) => ['down', 'paused', 'cut', ...(OWN_FAULTS[problem] ?? [])],
    rulebook: {
      applies: (_config, role) => role === 'server',
      load: async () => (await import('./narration/rulebook.ts')).rulebook,
    },
    pictures,
    studies: {
      calls: async (): Promise<Study> => (await import('./studies/side-by-side.ts')).calls(lab),
      nights: async (): Promise<Study> => (await import('./studies/side-by-side.ts')).nights(lab),
      sale: async (): Promise<Study> => (await import('./studies/side-by-side.ts')).sale(lab),
    },
    topics: [
      topic('two-generals', 'Two Generals', 'intro', 'messengers'),
      topic('monitors', 'Two monitors', 'intro-monitors', 'monitors'),
      topic('byzantine', 'Byzantine generals', 'intro-byzantine', 'oral', 'signed'),
      { ...topic('pbft', 'PBFT', 'intro-pbft', 'replicas'), experiment: { speed: 0.04 } },
    ],
    workload(random, n, { keys, readShare }) {
      const key = 'xyzuvw'[random.int(Math.min(6, keys))] as string
      return random.chance(readShare) ? { type: 'read', key } : { type: 'write', key, value: String(n) }
    },
    operationText: requestText,
    outcomeText,
    requestWords,
    label,
    payload,
    hue,
    mayReplace,
    instead,
    lane,
    settings: listSettings(CommonSettings),
    history,
    store: ({ problem }) => (problem === 'replicas' ? savedWrites : undefined),
    jumps: [
      { id: 'decision', label: 'Decision', says: 'A general decides, or dawn comes.', notes: ['decided', 'dawned'] },
      {
        id: 'view',
        label: 'New view',
        says: 'A replica asks for another primary, or one begins.',
        notes: ['suspects', 'entered'],
      },
    ],
    mistakes,
    predicates,
    requests,
    verbs,
    nameOf: (id) => (/^A[12]$/.test(id) ? armyName(id) : id === 'B' ? 'Enemy' : clientName(id)),
    nounOf: (id) =>
      /^A[12]$/.test(id) ? `the ${armyName(id)} army` : /^m\d$/.test(id) ? `monitor ${id}` : { B: 'the enemy' }[id],
    story,
    arrival,
    actionText,
    explain: async () => (await import('./narration/explain.ts')).explainer,
    wire: async () => await import('./wire/schema.ts'),
    glossary: async () => (await import('./narration/glossary.ts')).glossary,
    hunt: async () => (await import('./checks/hunt.ts')).hints,
  },
  {
    selectedBy: 'problem',
    variants: { messengers, monitors, oral: byzantine('oral', 4), signed: byzantine('signed', 3), replicas },
  },
)
