import {
  clientName,
  constant,
  type Lab,
  listSettings,
  ms,
  networkWith,
  type ProcessSetup,
  seconds,
  type Topic,
  uniform,
} from '../../kit/index.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors, watches } from './checks/monitors.ts'
import { actionText, label, outcomeText, requestWords, payload, story } from './narration/story.ts'
import { client } from './protocol/client.ts'
import { type Config, DEFAULT_CONFIG, hasStream, LOG, MASTER, Settings, STORE, type System } from './protocol/config.ts'
import { master } from './protocol/master.ts'
import { size } from './protocol/messages.ts'
import { log, store } from './protocol/stream/store.ts'
import { corpusOf } from './protocol/text/corpus.ts'
import { worker } from './protocol/worker.ts'
import { messageTypes } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { verbs } from './scripting/verbs.ts'
import type { Flow } from './types.ts'
import { controls } from './view-model/controls.ts'
import { observe } from './view-model/observe.ts'
import { pictures } from './view-model/pictures.ts'
import { slowWorkers } from './view-model/slow-workers.ts'
import { facts } from './view-model/message-facts.ts'

/** The lines of the streams' stories, repeated so that an experiment lasts. */
const FEW_WORDS = 'This ebony raven\nMy raven sat\nThis bird sat\nMy ebony raven\n'.repeat(15)
const RAVENS = 'In stepped a stately raven\nQuoth the Raven\nAbove my chamber door\nThis ebony Raven\n'.repeat(25)

const topic = (id: string, title: string, system: System, experiment: Topic<Flow>['experiment'] & {}): Topic<Flow> => ({
  id,
  title,
  opening: system === 'mapreduce' ? 'intro' : `intro-${id}`,
  experiment,
  includes: ({ config }) => config.system === system,
})

export const lab: Lab<Flow> = {
  id: 'dataflow',
  version: '4',
  earlier: { '1': {}, '2': {}, '3': {} },
  handling: 100,
  about: {
    title: 'Data processing',
    says: 'MapReduce, Spark, Storm and Lambda count the words of a poem, lose a machine, and recover.',
    subject: 'Data processing',
  },
  protocol: { roles: { master, server: worker, store, log, client }, size },
  defaults: {
    servers: 6,
    minServers: 4,
    maxServers: 10,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(40), ms(60))),
    disk: { sync: constant(ms(2)), lying: false },
    workload: { rate: 1, readShare: 1, keys: 3, distribution: 'uniform' },
    slowestLatency: ms(1000),
    opensAt: seconds(1),
    speed: 0.5,
  },
  processes,
  workload: (random, _n, { keys }, config, labVersion = Infinity) => ({
    type: 'find',
    word: corpusOf({ config, labVersion }).commonest[random.int(keys)]?.[0] ?? 'raven',
  }),
  mayReplace: () => 'the machines of a cluster trust each other, so this lab does not forge messages',
  lane: () => ({ weight: 'thin', hue: null, label: 'running' }),
  operationText: ({ word }) => `find ${word}`,
  outcomeText,
  requestWords,
  label,
  facts,
  payload,
  hue: (message) => (message.type === 'Part' ? message.source : message.type === 'Word' ? message.place : null),
  observe,
  controls,
  situation: async () => (await import('./narration/situation/situation.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  // Dropping a word is Storm's subject.
  ownFaults: slowWorkers,
  accountsFor: ({ system }) => ['down', 'paused', 'cut', ...(system === 'stream' ? (['message'] as const) : [])],
  cures: async () => (await import('./checks/cures.ts')).cures,
  whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
  nameOf: (id) => (id === LOG ? 'log' : clientName(id)),
  nounOf: (id, { config }) =>
    ({ [MASTER]: config.system === 'stream' ? 'Nimbus' : 'the master', [STORE]: 'the store', [LOG]: 'the log' })[id],
  pictures,
  topics: [
    topic('mapreduce', 'MapReduce', 'mapreduce', { speed: 1 }),
    topic('spark', 'Spark', 'rdd', { config: { submitAt: ms(1100) }, speed: 1 }),
    topic('storm', 'Storm', 'stream', { servers: 10, config: { text: FEW_WORDS, lineEvery: seconds(4) }, speed: 1 }),
    topic('lambda', 'Lambda', 'lambda', {
      config: { text: RAVENS, lineEvery: seconds(2), batchEvery: seconds(10) },
      speed: 1,
    }),
  ],
  settings: listSettings(Settings),
  presets: PRESETS,
  monitors,
  watches,
  jumps: [
    { id: 'lost', label: 'Lost output', says: 'Finished maps must run again.', notes: ['outputLost'] },
    { id: 'replay', label: 'Replay', says: 'The spout sends a line again.', notes: ['replayed'] },
    { id: 'result', label: 'Result', says: 'A job or a stream finishes.', notes: ['jobDone', 'streamDone'] },
  ],
  mistakes,
  predicates,
  messageTypes,
  timerNames: {
    master: ['tick', 'submit', 'replicate'],
    server: ['heartbeat', 'emit', 'rotate', 'report', 'supervise', 'reply NUMBER', 'task NUMBER'],
    store: ['flush'],
    log: ['append'],
  },
  requests: {
    actions: { run: ['program'], throttle: ['factor'], killWorker: [], failTuple: [], clear: [], replay: [] },
    operations: { find: ['word'] },
    fields: { factor: 'number', word: 'text' },
  },
  verbs,
  aliases: {},
  story,
  actionText,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
  explain: async () => (await import('./narration/explain.ts')).explainer,
  rulebook: {
    applies: (_config, role) => role !== 'client',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  wire: async () => await import('./wire/schema.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
}

function processes(servers: number, config: Config = DEFAULT_CONFIG): ProcessSetup[] {
  return [
    { id: MASTER, role: 'master' },
    ...Array.from({ length: servers }, (_, i) => ({ id: `w${i + 1}`, role: 'server' })),
    ...(hasStream(config) ? [{ id: STORE, role: 'store' }] : []),
    ...(config.system === 'lambda' ? [{ id: LOG, role: 'log' }] : []),
    { id: 'c1', role: 'client' },
  ]
}
