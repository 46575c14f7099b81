import { stageName } from './view-model/names.ts'
import { constant, type Lab, listSettings, ms, networkWith, type ProcessSetup, uniform } from '../../kit/index.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors/index.ts'
import { savedWrites } from './checks/saved-writes.ts'
import { arrival, hue, label, operationText, outcomeText, payload } from './narration/labels.ts'
import { requestWords } from './narration/request-words.ts'
import { actionText, story } from './narration/story.ts'
import { broker } from './protocol/broker/broker.ts'
import { DEFAULT_CONFIG, type KafkaConfig, Settings } from './protocol/config.ts'
import { consumer } from './protocol/consumer/consumer.ts'
import { controller } from './protocol/controller/controller.ts'
import { size } from './protocol/messages.ts'
import { producer } from './protocol/producer/producer.ts'
import { workload } from './protocol/producer/workload.ts'
import { messageTypes, requests, timerNames } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { topics } from './scripting/topics.ts'
import { verbs } from './scripting/verbs.ts'
import type { Kafka } from './types.ts'
import { controls } from './view-model/controls.ts'
import { lane } from './view-model/lane.ts'
import { observe } from './view-model/observe.ts'
import { pictures } from './view-model/pictures.ts'
import { metadataOf } from './view-model/world.ts'

export const lab: Lab<Kafka> = {
  id: 'kafka',
  version: '4',
  earlier: { 1: { config: { preferredLeaders: false } }, 2: {}, 3: {} },
  handling: ms(1),
  about: {
    title: 'Kafka',
    says: 'Replicated logs, consumer groups and transactions: which records survive a crash, and who gets to read them.',
    subject: 'Data',
  },
  protocol: { roles: { server: broker, controller, client: producer, consumer }, size },
  defaults: {
    servers: 3,
    minServers: 1,
    maxServers: 6,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(20), ms(30)), { fifo: true }),
    // Writes reach the page cache at once. The setting `crash` decides whether they survive.
    disk: { sync: constant(0), lying: false },
    workload: { rate: 10, readShare: 0, keys: 3, distribution: 'uniform' },
    opensAt: ms(700),
    speed: 0.1,
  },
  processes: (servers, config = DEFAULT_CONFIG) => processesOf(servers, config),
  workload,
  lane,
  operationText,
  outcomeText,
  label,
  payload,
  arrival,
  hue,
  observe,
  settings: listSettings(Settings),
  presets: PRESETS,
  controls,
  situation: async () => (await import('./narration/situation/situation.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
  requestWords,
  // *Stop copying* cuts single links, and the headlines judge each link by itself.
  accountsFor: ['down', 'paused', 'cut', 'partial-cut'],
  cures: async () => (await import('./checks/cures.ts')).cures,
  topics,
  pictures,
  monitors,
  store: () => savedWrites,
  watches: (monitor, { transactions, group }) =>
    (monitor !== 'All or Nothing' || transactions) &&
    ((monitor !== 'One Owner' && monitor !== 'Processed Once') || group !== 'none'),
  mistakes,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases: { leader: (world) => metadataOf(world).partitions[0]?.leader ?? null },
  nameOf: stageName,
  nounOf: (id, { config }) => ({ k1: 'the controller', w1: config.producers === 1 ? 'the producer' : undefined })[id],
  story,
  explain: async () => (await import('./narration/explain.ts')).explainer,
  rulebook: { applies: () => true, load: async () => (await import('./narration/rules/rulebook.ts')).rulebook },
  wire: async () => await import('./wire/schema.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  actionText,
  tests: async () => await import('./checks/outcomes.ts'),
  hunt: async () => (await import('./checks/hunt.ts')).hints,
}

/** The controller, brokers, producers (w1 writes) and consumers; each client is in the rack of a broker. */
function processesOf(servers: number, { producers, consumers }: KafkaConfig): ProcessSetup[] {
  const numbers = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1)
  const rackOf = (i: number): string => `b${((i - 1) % servers) + 1}`
  return [
    ...numbers(servers).map((i) => ({ id: `b${i}`, role: 'server' })),
    { id: 'k1', role: 'controller' },
    ...numbers(producers).map((i) => ({ id: `w${i}`, role: 'client', beside: rackOf(i) })),
    ...numbers(consumers).map((i) => ({ id: `c${i}`, role: 'consumer', beside: rackOf(i) })),
  ]
}
