import { nameIn } from './narration/names.ts'
import {
  hasSites,
  isInSite,
  type Lab,
  listSettings,
  ms,
  networkWith,
  serversWithClients,
  uniform,
} from '../../kit/index.ts'
import { savedWrites } from './checks/saved-writes.ts'
import { history } from './checks/history-model.ts'
import { metrics } from './checks/metrics.ts'
import { mistakes } from './checks/mistakes.ts'
import { monitors } from './checks/monitors/index.ts'
import { arrival } from './narration/arrival.ts'
import { contents } from './narration/contents.ts'
import { label, operationText, outcomeText, payload, writeIn } from './narration/labels.ts'
import { actionText, isTold, jointAction, story } from './narration/story.ts'
import { client } from './protocol/client.ts'
import { digest, size } from './protocol/encoding.ts'
import type { Message } from './protocol/messages.ts'
import { server } from './protocol/server.ts'
import { aliases } from './scripting/aliases.ts'
import { atOnce } from './scripting/align-timers.ts'
import { whyFutile } from './scripting/futile.ts'
import { messageTypes, requests, timerNames } from './scripting/names.ts'
import { predicates } from './scripting/predicates.ts'
import { timingPredicates } from './scripting/timing-predicates.ts'
import { timingVerbs } from './scripting/timing-verbs.ts'
import { presets } from './scripting/presets.ts'
import { verbs } from './scripting/verbs.ts'
import { workload } from './scripting/workload.ts'
import { DEFAULT_CONFIG, Settings } from './protocol/config.ts'
import type { Raft } from './types.ts'
import { pictures } from './view-model/pictures.ts'
import { controls } from './view-model/controls.ts'
import { lane } from './view-model/lane.ts'
import { facts } from './view-model/message-facts.ts'
import { decide } from './view-model/decide.ts'
import { observe } from './view-model/observe.ts'
import { termHue } from './view-model/term-hue.ts'
import { upgradePredicates, upgradeVerbs } from './wire/scripting.ts'
import { read, restartText, transit } from './wire/versions.ts'
import { sites } from './scripting/sites.ts'

const FIRST_ELECTION = { type: 'fire', process: 'n1', timer: 'election' } as const

/** Moves to servers that are not there are left out. */
const BEN_TO_THE_END = [5, 6, 7, 8, 9].map((n) => ({ type: 'move', process: 'c4', beside: `n${n}` }) as const)

export const lab: Lab<Raft> = {
  id: 'raft',
  version: '9',
  earlier: { '3': { handling: 0 }, '4': {}, '5': {}, '6': {}, '7': {}, '8': {} },
  handling: ms(1),
  about: {
    title: 'Raft',
    says: 'Servers elect a leader, which copies every write to a majority of their logs.',
    subject: 'Consensus',
  },
  protocol: { roles: { server, client }, size, digest, read },
  defaults: {
    servers: 5,
    minServers: 1,
    maxServers: 9,
    config: DEFAULT_CONFIG,
    network: networkWith(uniform(ms(20), ms(30)), { fifo: true }),
    disk: { sync: uniform(ms(2), ms(6)), lying: false },
    workload: { rate: 15, readShare: 0.4, keys: 3, distribution: 'uniform' },
    opensAt: ms(450),
    speed: 0.05,
  },
  processes: (servers) => serversWithClients(servers),
  workload,
  lane,
  operationText,
  outcomeText,
  label,
  payload,
  written: writeIn,
  facts,
  hue: (message: Message) => ('term' in message ? termHue(message.term) : null),
  observe,
  decide,
  exitIsShutdown: true,
  controls,
  situation: async () => (await import('./narration/situation/situation.ts')).situate,
  results: async () => (await import('./narration/results.ts')).results,
  accountsFor: ['down', 'paused', 'cut', 'duplication'],
  drawsPartialCuts: true,
  pictures,
  topics: [
    {
      id: 'consensus',
      title: 'Consensus',
      opening: 'intro',
      includes: (setup) => !hasSites(setup),
      experiment: { commands: [FIRST_ELECTION], headStart: ms(100) },
      // Split votes are rare, and a request has time to outlast an election and try other servers.
      sandbox: {
        config: { electionTimeoutMax: ms(450), clientRetry: ms(160), clientTimeout: ms(700) },
        speed: 0.08,
        commands: [...BEN_TO_THE_END, FIRST_ELECTION],
        headStart: ms(100),
      },
    },
    { id: 'sites', title: 'Data centres', opening: 'intro-sites', includes: hasSites },
  ],
  settings: listSettings(Settings),
  presets,
  atOnce,
  contents,
  sites,
  history,
  store: () => savedWrites,
  monitors,
  metrics,
  jumps: [
    { id: 'election', label: 'Election', says: 'A server has won its term.', notes: ['becameLeader'] },
    { id: 'candidacy', label: 'Candidacy', says: 'A server asks for votes.', notes: ['becameCandidate'] },
    { id: 'commit', label: 'Commit', says: 'A leader has committed entries.', notes: ['committed'] },
  ],
  mistakes,
  predicates: [...predicates, ...timingPredicates, ...upgradePredicates, isInSite()],
  messageTypes,
  timerNames,
  requests,
  verbs: [...verbs, ...timingVerbs, ...upgradeVerbs],
  aliases,
  nameOf: nameIn,
  story,
  isTold,
  arrival,
  actionText,
  jointAction,
  serversWithData: ({ servers }) => servers.flatMap(({ id, lastIndex }) => (lastIndex > 0 ? id : [])),
  whyFutile,
  restartText,
  transit,
  studies: {
    roles: async () => (await import('./narration/rules/roles.ts')).rolesOf(lab),
    async upgrade() {
      const { measureUpgrade } = await import('./wire/study.ts')
      return (request) => measureUpgrade(lab, request)
    },
  },
  search: async () => (await import('./checks/search.ts')).model,
  surveys: async () => [(await import('./surveys/failover.ts')).failover],
  whatIf: async () => (await import('./surveys/what-if.ts')).whatIf,
  hunt: async () => (await import('./checks/hunt.ts')).hints,
  tests: async () => await import('./checks/findings.ts'),
  cures: async () => (await import('./checks/cures.ts')).cures,
  rulebook: {
    applies: (_config, role) => role === 'server',
    load: async () => (await import('./narration/rules/rulebook.ts')).rulebook,
  },
  start: { load: async () => (await import('./scripting/start/model.ts')).startModel(lab) },
  explain: async () => (await import('./narration/explain.ts')).explainer,
  wire: async () => await import('./wire/adapter.ts'),
  speech: async () => await import('./narration/speech.ts'),
  glossary: async () => (await import('./narration/glossary.ts')).glossary,
}
