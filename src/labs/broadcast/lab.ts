import {
  constant,
  labWithVariants,
  listSettings,
  ms,
  networkWith,
  serversWithClients,
  uniform,
  variant,
} from '../../kit/index.ts'
import { everyoneDelivers } from './checks/everyone-delivers.ts'
import { mistakes } from './checks/mistakes.ts'
import { orderMonitors } from './checks/order-monitors.ts'
import { snapshotMonitors } from './checks/snapshot-monitors.ts'
import { allOrNone, snapshotEnds } from './checks/standstill-monitors.ts'
import { actionText, hue, label, operationText, outcomeText, requestWords, payload } from './narration/labels.ts'
import { story } from './narration/story.ts'
import { chatServer } from './protocol/broadcast.ts'
import { BankSettings, ChatSettings, CommonSettings, DEFAULT_CONFIG, MOST_SERVERS } from './protocol/config.ts'
import { size } from './protocol/messages.ts'
import { bankServer } from './protocol/snapshots.ts'
import { bankPredicates, chatPredicates, commonPredicates } from './scripting/predicates.ts'
import { pictures, topics } from './scripting/topics.ts'
import { bankVerbs, chatVerbs } from './scripting/verbs.ts'
import { workload } from './scripting/workload.ts'
import type { Broadcast } from './types.ts'
import { controls } from './view-model/controls.ts'
import { lane } from './view-model/lane.ts'
import { observe } from './view-model/observe.ts'

const order = variant<Broadcast, Broadcast>({
  roles: { server: chatServer },
  stateKinds: ['chat'],
  settings: listSettings(ChatSettings),
  monitors: [...orderMonitors, everyoneDelivers, allOrNone],
  predicates: chatPredicates,
  verbs: chatVerbs,
  jumps: [{ id: 'post', label: 'Broadcast', says: 'Somebody writes a message.', notes: ['posted'] }],
})

const snapshots = variant<Broadcast, Broadcast>({
  roles: { server: bankServer },
  stateKinds: ['bank'],
  settings: listSettings(BankSettings),
  monitors: [...snapshotMonitors, snapshotEnds],
  predicates: bankPredicates,
  verbs: bankVerbs,
  jumps: [
    { id: 'recording', label: 'Recording', says: 'A balance or a payment is recorded.', notes: ['recorded', 'caught'] },
  ],
})

const REQUESTS = { post: ['text'], pay: ['amount'], snapshot: [] }

export const lab = labWithVariants<Broadcast>(
  {
    id: 'broadcast',
    version: '2',
    earlier: { '1': {} },
    handling: ms(1),
    about: {
      title: 'Broadcast',
      says: 'Why does the answer come before the question? FIFO, causal and total order, and Chandy–Lamport snapshots.',
      subject: 'Time',
    },
    protocol: { size },
    defaults: {
      servers: 4,
      minServers: 2,
      maxServers: MOST_SERVERS,
      config: DEFAULT_CONFIG,
      network: networkWith(uniform(ms(10), ms(100))),
      disk: { sync: constant(0), lying: false },
      workload: { rate: 8, readShare: 0.15, keys: 1, distribution: 'uniform' },
      opensAt: ms(20),
      speed: 0.05,
    },
    processes: (servers) => serversWithClients(servers, 0),
    workload,
    lane,
    operationText,
    outcomeText,
    requestWords,
    label,
    payload,
    hue,
    facts: (message) => ('post' in message ? { number: message.post.number } : undefined),
    mayReplace: () => 'the links of this lab lose, repeat and delay messages, but never change or invent one',
    observe,
    controls,
    situation: async () => (await import('./narration/situation/situation.ts')).situate,
    results: async () => (await import('./narration/results.ts')).results,
    // Slow links are how the user reorders messages.
    accountsFor: ['down', 'paused', 'cut', 'link'],
    topics,
    pictures,
    settings: listSettings(CommonSettings),
    mistakes,
    predicates: commonPredicates,
    messageTypes: ['Post', 'Submit', 'Payment', 'Marker', 'Ack'],
    timerNames: { server: ['resend SERVER'] },
    requests: {
      actions: REQUESTS,
      operations: REQUESTS,
      fields: { text: 'text', amount: 'number', to: 'process', answer: { orNull: { has: ['by', 'text'] } } },
    },
    story,
    arrival: () => null,
    actionText,
    consistentCuts: {
      applies: ({ topic }) => topic === 'snapshots',
      load: async () => (await import('./view-model/consistent-cuts.ts')).cutModel,
    },
    rulebook: { applies: () => true, load: async () => (await import('./narration/rules/rulebook.ts')).rulebook },
    explain: async () => (await import('./narration/explain.ts')).explainer,
    wire: async () => await import('./wire/schema.ts'),
    glossary: async () => (await import('./narration/glossary.ts')).glossary,
    hunt: async () => (await import('./checks/hunt.ts')).hints,
  },
  { selectedBy: 'topic', variants: { order, snapshots } },
)
