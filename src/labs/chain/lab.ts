import {
  clientName,
  constant,
  type Lab,
  listSettings,
  ms,
  networkWith,
  seconds,
  serversWithClients,
  uniform,
  who,
} from '../../kit/index.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors.ts'
import { savedPayments } from './checks/saved-payments.ts'
import { actionText, facts, operationText, outcomeText, requestWords, payload, story } from './narration/story.ts'
import { size } from './protocol/messages.ts'
import { node } from './protocol/node.ts'
import { wallet } from './protocol/wallet.ts'
import { messageTypes, requests, timerNames, topics } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { verbs } from './scripting/verbs.ts'
import { DEFAULT_CONFIG, Settings } from './protocol/config.ts'
import type { Chain } from './types.ts'
import { controls } from './view-model/controls.ts'
import { observe } from './view-model/observe.ts'
import { nodeState } from './view-model/states.ts'
import { pictures } from './view-model/pictures.ts'

export const lab: Lab<Chain> = {
  id: 'chain',
  version: '2',
  earlier: { '1': {} },
  handling: ms(10),
  about: {
    title: 'Blockchain',
    says: 'Proof of work, forks and double spending: agreement without members or votes.',
    subject: 'Consensus',
  },
  protocol: { roles: { server: node, client: wallet }, size },
  defaults: {
    servers: 6,
    minServers: 2,
    maxServers: 50,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(200), ms(400))),
    disk: { sync: constant(ms(2)), lying: false },
    workload: { rate: 0.2, readShare: 0, keys: 1, distribution: 'uniform' },
    opensAt: seconds(10),
    speed: 4,
  },
  processes: (servers) => serversWithClients(servers, 2),
  workload: (random) => ({ type: 'pay', amount: 1 + random.int(20), background: true }),
  mayReplace: () => 'a changed block would need new work; a node’s menu can mine an invalid one',
  lane(world, id) {
    const self = nodeState(world, id)
    if (self === null) return { weight: 'thin', hue: null, label: 'running' }
    return self.secret === null
      ? { weight: 'thin', hue: 3, label: 'mining' }
      : { weight: 'dashed', hue: 5, label: 'mining in secret' }
  },
  operationText,
  outcomeText,
  requestWords,
  label: ({ type }) => type,
  payload,
  facts,
  hue: ({ type }) => (type === 'block' ? 3 : null),
  observe,
  controls,
  pictures,
  topics,
  settings: listSettings(Settings),
  presets: PRESETS,
  store: () => savedPayments,
  monitors,
  jumps: [
    { id: 'block', label: 'New block', says: 'A node finds a block.', notes: ['mined'] },
    {
      id: 'reorganisation',
      label: 'Reorganisation',
      says: 'A node changes to another branch.',
      notes: ['reorganised'],
    },
    { id: 'undone', label: 'Undone payment', says: 'A payment loses its confirmations.', notes: ['undone'] },
    { id: 'difficulty', label: 'New difficulty', says: 'A block begins a new window.', notes: ['retargeted'] },
  ],
  mistakes,
  predicates,
  messageTypes,
  timerNames,
  requests,
  verbs,
  aliases: {},
  story,
  nameOf: clientName,
  actionText,
  // Each block reaches every node, so only a wallet's payment is worth a stop.
  arrival: (message, from, to) =>
    message.type === 'tx' && from.startsWith('c') ? `${to} receives the payment of ${who(from)}` : null,
  situation: async () => (await import('./narration/situation/index.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  rulebook: {
    applies: (_config, role) => role === 'server',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  cures: async () => (await import('./checks/cures.ts')).cures,
  whatIf: async () => (await import('./checks/what-if.ts')).whatIf,
  surveys: async () => [(await import('./surveys/double-spend.ts')).doubleSpend],
  studies: { races: async () => (await import('./studies/attacks.ts')).races(lab) },
  explain: async () => (await import('./narration/explain.ts')).explainer,
  wire: async () => await import('./wire/schema.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
}
