import {
  clientName,
  type CommonParts,
  isInSite,
  labWithVariants,
  listSettings,
  ms,
  networkWith,
  serversWithClients,
  uniform,
  variant,
} from '../../kit/index.ts'
import { savedWrites } from './checks/saved-writes.ts'
import { history } from './checks/history-model.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors/index.ts'
import { arrival } from './narration/arrival.ts'
import { label, operationText, outcomeText, payload, writeIn } from './narration/labels.ts'
import { actionText, story } from './narration/story.ts'
import { client } from './protocol/client.ts'
import { size } from './protocol/encoding.ts'
import { configure } from './protocol/levels.ts'
import { server } from './protocol/server.ts'
import { messageTypes, requests, timerNames } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { PRESETS } from './scripting/presets.ts'
import { topics } from './scripting/topics.ts'
import { verbs } from './scripting/verbs.ts'
import { workload } from './scripting/workload.ts'
import { ChordSettings, CommonSettings, DEFAULT_CONFIG, StoreSettings } from './protocol/config.ts'
import type { Ring } from './types.ts'
import { controls } from './view-model/controls.ts'
import { lane } from './view-model/lane.ts'
import { observe } from './view-model/observe.ts'
import { pictures } from './view-model/pictures.ts'
import { lookupsFindSuccessor } from './checks/monitors/lookups.ts'
import { chordStory } from './narration/chord-story.ts'
import { firstIds, nameOf } from './protocol/chord/ids.ts'
import { node } from './protocol/chord/node.ts'
import * as chordScripting from './scripting/chord.ts'
import { chordControls } from './view-model/chord/controls.ts'
import { observeChord } from './view-model/chord/observe.ts'
import { contents } from './narration/contents.ts'
import { facts } from './view-model/facts.ts'
import { sites } from './scripting/sites.ts'

const common: CommonParts<Ring> = {
  id: 'ring',
  version: '9',
  earlier: { '3': { handling: 0 }, '4': {}, '5': {}, '6': {}, '7': {}, '8': {} },
  handling: ms(1),
  exitIsShutdown: true,
  about: {
    title: 'Hash ring',
    says: 'Which servers store a key? Consistent hashing, quorums and eventual consistency.',
    subject: 'Membership and placement',
  },
  protocol: { size, configure },
  defaults: {
    servers: 6,
    minServers: 1,
    maxServers: 100,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(15), ms(35))),
    disk: { sync: uniform(ms(1), ms(3)), lying: false },
    workload: { rate: 4, readShare: 0.5, keys: 12, distribution: 'uniform' },
    opensAt: ms(1500),
    speed: 0.1,
  },
  workload,
  operationText,
  outcomeText,
  label,
  payload,
  contents,
  written: writeIn,
  facts,
  hue: () => null,
  controls: (view, context) => (view.layout === 'chord' ? chordControls(view, context) : controls(view, context)),
  situation: async () => (await import('./narration/situation/index.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  // It reads what the disks hold.
  accountsFor: ['down', 'paused', 'cut', 'wipe'],
  drawsPartialCuts: true,
  arrival,
  pictures,
  topics,
  settings: listSettings(CommonSettings),
  presets: PRESETS,
  sites,
  history,
  store: (config) => (config.protocol === 'chord' ? undefined : savedWrites),
  jumps: [
    { id: 'repair', label: 'Repair', says: 'Replicas are made alike.', notes: ['repaired', 'healed', 'handedBack'] },
    {
      id: 'membership',
      label: 'Membership',
      says: 'A server joins, leaves or is removed.',
      notes: ['joined', 'left', 'removed'],
    },
    {
      id: 'lostUpdate',
      label: 'Overruled version',
      says: 'One version of a key gives way to another.',
      notes: ['overruled'],
    },
  ],
  mistakes,
  messageTypes,
  timerNames,
  requests,
  studies: { compare: async () => (await import('./studies/compare/compare.ts')).compare },
  aliases: {
    /** The first server that is down. */
    crashed: (world) => world.ids('server').find((id) => world.status(id) === 'down') ?? null,
  },
  nameOf: clientName,
  requestWords(what, outcome) {
    if (what.type === 'delete') return { request: `deletion of “${what.key}”` }
    const isLate = what.type === 'get' && outcome?.type === 'failed' && !outcome.unavailable
    return isLate ? { request: `read of “${what.key}”`, refusal: 'times out' } : null
  },
  actionText,
  surveys: async () => (await import('./surveys/index.ts')).surveys,
  whatIf: async () => (await import('./surveys/what-if.ts')).whatIf,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
  tests: async () => await import('./checks/findings.ts'),
  cures: async () => (await import('./checks/cures.ts')).cures,
  explain: async () => (await import('./narration/explain.ts')).explainer,
  rulebook: {
    applies: (_config, role) => role === 'server',
    load: async () => (await import('./narration/rulebook.ts')).rulebook,
  },
  start: { load: async () => (await import('./scripting/start/model.ts')).model },
  wire: async () => await import('./wire/schema.ts'),
  speech: async () => await import('./narration/speech.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
}

const dynamo = variant<Ring, Ring>({
  roles: { server, client },
  stateKinds: ['server', 'client'],
  processes: (servers) => serversWithClients(servers, 3),
  settings: listSettings(StoreSettings),
  monitors,
  predicates: [...predicates, isInSite()],
  verbs,
  observe,
  lane,
  story,
})

const chord = variant<Ring, Ring>({
  roles: { server: node },
  stateKinds: ['chord'],
  processes: (servers, config = DEFAULT_CONFIG) =>
    firstIds(servers, config).map((id) => ({ id: nameOf(id), role: 'server' })),
  ...chordScripting,
  settings: listSettings(ChordSettings),
  monitors: [lookupsFindSuccessor],
  observe: observeChord,
  lane: () => ({ weight: 'thin', hue: null, label: 'node' }),
  story: chordStory,
})

export const lab = labWithVariants<Ring>(common, { selectedBy: 'protocol', variants: { dynamo, chord } })
