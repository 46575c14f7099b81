import { nounOf, stageName } from './narration/names.ts'
import {
  constant,
  labWithVariants,
  listSettings,
  ms,
  networkWith,
  type SearchModel,
  uniform,
  variant,
} from '../../kit/index.ts'
import { mistakes as databaseMistakes } from './checks/database/mistakes.ts'
import { monitors as databaseMonitors } from './checks/database/monitors.ts'
import { savedRows } from './checks/database/saved-rows.ts'
import { mistakes as shopMistakes } from './checks/shop/mistakes.ts'
import { monitors as shopMonitors } from './checks/shop/monitors.ts'
import { savedOrders } from './checks/shop/saved-orders.ts'
import { acceptingOperations } from './legacy/server-operations.ts'
import { story as databaseStory } from './narration/database/story.ts'
import { actionText, hue, label, operationText, outcomeText, requestWords } from './narration/labels.ts'
import { story as shopStory } from './narration/shop/story.ts'
import { database as databaseServer } from './protocol/database/database.ts'
import { session } from './protocol/database/session.ts'
import { workload as databaseWorkload } from './protocol/database/workload.ts'
import { size } from './protocol/messages.ts'
import { DRINKS, ShopSettings } from './protocol/shop/config.ts'
import { customer } from './protocol/shop/customer.ts'
import { processes as shopProcesses, server as shopServer } from './protocol/shop/processes.ts'
import * as databaseNames from './scripting/database/names.ts'
import { predicates as databasePredicates } from './scripting/database/predicates.ts'
import { verbs as databaseVerbs } from './scripting/database/verbs.ts'
import { predicates } from './scripting/predicates.ts'
import { requests } from './scripting/requests.ts'
import * as shopNames from './scripting/shop/names.ts'
import { predicates as shopPredicates } from './scripting/shop/predicates.ts'
import { verbs as shopVerbs } from './scripting/shop/verbs.ts'
import { topics } from './scripting/topics.ts'
import { CommonSettings, DatabaseSettings, DEFAULT_CONFIG } from './protocol/config.ts'
import type { Database, Shop, Transactions } from './types.ts'
import { controls } from './view-model/controls.ts'
import { observe as observeDatabase } from './view-model/database/observe.ts'
import { lane as shopLane, observe as observeShop } from './view-model/shop/observe.ts'
import { pictures } from './view-model/pictures.ts'
import { facts } from './view-model/message-facts.ts'

const database = variant<Transactions, Database>({
  roles: { server: acceptingOperations(databaseServer), client: session },
  stateKinds: ['database', 'session'],
  processes: (_servers, config = DEFAULT_CONFIG) => [
    { id: 'db', role: 'server' },
    ...Array.from({ length: config.sessions }, (_, i) => ({ id: `T${i + 1}`, role: 'client', beside: 'db' })),
  ],
  workload: databaseWorkload,
  observe: observeDatabase,
  lane: () => ({ weight: 'thin', hue: null, label: '' }),
  story: databaseStory,
  settings: listSettings(DatabaseSettings),
  monitors: databaseMonitors,
  mistakes: databaseMistakes,
  predicates: databasePredicates,
  verbs: databaseVerbs,
  messageTypes: databaseNames.messageTypes,
  jumps: [
    { id: 'wait', label: 'Wait', says: 'A statement has to wait for another transaction.', notes: ['waits'] },
    { id: 'abort', label: 'Abort', says: 'The database aborts a transaction.', notes: ['aborts'] },
  ],
  explain: async () => await import('./narration/database/explain.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
})

const shop = variant<Transactions, Shop>({
  roles: { server: acceptingOperations(shopServer), client: customer },
  stateKinds: ['desk', 'service', 'barista', 'customer'],
  processes: shopProcesses,
  workload: (random) => ({ type: 'order', drink: random.pick(DRINKS) }),
  observe: observeShop,
  lane: shopLane,
  story: shopStory,
  settings: listSettings(ShopSettings),
  monitors: shopMonitors,
  mistakes: shopMistakes,
  predicates: shopPredicates,
  verbs: shopVerbs,
  messageTypes: shopNames.messageTypes,
  timerNames: shopNames.timerNames,
  jumps: [
    { id: 'doubt', label: 'Doubt', says: 'Somebody has voted yes and hears no decision.', notes: ['inDoubt'] },
    { id: 'undo', label: 'Undo', says: 'A step of an order is undone.', notes: ['stepUndone'] },
  ],
  explain: async () => await import('./narration/shop/explain.ts'),
  glossary: async () => (await import('./narration/shop/glossary.ts')).glossary,
})

export const lab = labWithVariants<Transactions>(
  {
    id: 'transactions',
    version: '3',
    earlier: { '1': {}, '2': {} },
    handling: ms(1),
    about: {
      title: 'Transactions',
      says: 'Interleave statements at each isolation level, or run a coffee shop with two-phase commit or sagas.',
      subject: 'Data',
    },
    protocol: { size },
    defaults: {
      servers: 1,
      minServers: 1,
      maxServers: 1,
      config: DEFAULT_CONFIG,
      network: networkWith(uniform(ms(3), ms(5))),
      disk: { sync: constant(ms(1)), lying: false },
      workload: { rate: 10, readShare: 0.5, keys: 2, distribution: 'uniform' },
      slowestLatency: ms(100),
      opensAt: ms(5),
      speed: 0.05,
    },
    wire: async () => await import('./wire/schema.ts'),
    controls,
    situation: async () => (await import('./narration/situation/situation.ts')).situate,
    results: async () => (await import('./narration/results.ts')).results,
    whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
    // The headlines judge each link by itself.
    accountsFor: ['down', 'paused', 'cut', 'partial-cut'],
    usesOnlyStreams: ({ layout }) => layout === 'database',
    rulebook: {
      applies: (_config, role) => role === 'server',
      load: async () => (await import('./narration/rulebook.ts')).rulebook,
    },
    store: ({ layout }) => (layout === 'database' ? savedRows : savedOrders),
    cures: async () => (await import('./checks/cures.ts')).cures,
    pictures,
    topics,
    settings: listSettings(CommonSettings),
    nameOf: stageName,
    nounOf,
    operationText,
    outcomeText,
    requestWords,
    actionText,
    label,
    facts,
    hue,
    mayReplace: () => 'messages cannot be edited in this lab',
    predicates,
    requests,
    studies: { sql: async () => (await import('./studies/sql/sql-plan.ts')).sqlPlan },
    scripts: async () => (await import('./studies/sql/script-reader.ts')).scriptReader,
    // The model refuses every run that is not the shop's.
    search: async () => (await import('./checks/shop/search.ts')).model as SearchModel as SearchModel<Transactions>,
    hunt: async () => (await import('./checks/hunt.ts')).hints,
  },
  { selectedBy: 'layout', variants: { database, shop } },
)
