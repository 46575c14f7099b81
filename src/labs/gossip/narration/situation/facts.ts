import {
  capitalize,
  casesOver,
  type Fault,
  faultKindsText,
  headlines,
  joinSentences,
  listOf,
  plural,
  type ProcessId,
  type SuggestionContext,
} from '../../../../kit/index.ts'
import type { GossipConfig } from '../../protocol/config.ts'
import type { Action } from '../../types.ts'
import type { GossipView, Inquiry, RumourView, ServerView } from '../../view-model/view-types.ts'
import { followedIn, stoppedIn, type Subject, subjectOf } from '../../view-model/subject.ts'

/** All that the cases may read. */
export interface Facts extends Omit<GossipView, 'news'>, Pick<SuggestionContext, 'at' | 'actedAt' | 'last' | 'events'> {
  config: GossipConfig
  /** The user's last command, if that is an action on a server. */
  action: Action | undefined
  hasWritten: boolean
  running: readonly ServerView[]
  /** Crashed, paused or stalled. */
  stopped: readonly ServerView[]
  /** Running servers that another suspects, believes gone or does not know. */
  doubted: readonly ProcessId[]
  /** The newest rumour, and whether it has reached a server since the user's last action. */
  news: RumourView | undefined
  isNewsRecent: boolean
  subject: Subject
  probe: Inquiry | null
  /** The server that the user has just restarted or added, while it and another run. */
  joiner: ServerView | undefined
  hasCut: boolean
  /** Whether the network has several sides, and every link between them is cut. */
  isPartitioned: boolean
  /** Whether there is a fault beyond crashes, pauses and partitions. */
  hasOtherFault: boolean
  /** That fault as a clause, if there is no second one of any kind. In a headline, it reads as the cause. */
  onlyFault: Fault | undefined
  hasSlowServer: boolean
  /** Message loss, as a clause. */
  loss: string | undefined
}

export const headlineCase: ReturnType<typeof casesOver<Facts>> = casesOver<Facts>()

export const lastAction = ({ last }: SuggestionContext): Action | undefined =>
  last?.type === 'act' ? (last.action as Action) : undefined

export function factsOf(view: GossipView, context: SuggestionContext): Facts {
  const { servers, matrix, sides, isPicked, rumours } = view
  const { at, actedAt, last, events, world, faults, unaccounted } = context
  const running = servers.filter(({ status, phase }) => status === 'up' && phase !== 'left')
  const isMissing = (i: number) => matrix?.some((row) => row[i] === 'u' || row[i] === 'l')
  const isDoubted = ({ status, phase, deadTo, suspectedBy }: ServerView, i: number) =>
    status === 'up' && phase !== 'leaving' && (phase === 'joining' || deadTo + suspectedBy > 0 || isMissing(i))
  const started = last?.type === 'restart' ? last.process : last?.type === 'join' && last.process.id
  const hasWritten = ['write', 'tell'].includes(lastAction(context)?.type ?? '')
  const isPartitioned = sides.length > 1 && !sides.some(({ isHeard }) => isHeard)
  const others = faults.filter((one) => unaccounted.includes(one) && !(isPartitioned && one.kind === 'partial-cut'))
  return {
    ...view,
    at,
    actedAt,
    last,
    events,
    running,
    isPartitioned,
    hasWritten,
    config: world.config as GossipConfig,
    action: lastAction(context),
    stopped: stoppedIn(view),
    doubted: servers.filter(isDoubted).map(({ id }) => id),
    news: rumours[0],
    isNewsRecent: (rumours[0]?.at.at(-1) ?? -1) >= actedAt,
    subject: subjectOf(view),
    probe: followedIn(view),
    joiner: running.length > 1 && !isPicked ? running.find(({ id }) => id === started) : undefined,
    hasCut: world.cuts.length > 0,
    hasOtherFault: others.length > 0,
    onlyFault: faults.length === 1 ? others[0] : undefined,
    hasSlowServer: faults.some(({ kind }) => kind === 'slow'),
    loss: faults.find(({ kind }) => kind === 'loss')?.clause,
  }
}

/** `g1 is`, `g1 and g2 are`, `9 servers are`. */
export const serversThat = (some: readonly ServerView[], one: string, many: string): string =>
  `${some.length > 3 ? plural(some.length, 'server') : listOf(some.map(({ id }) => id))} ${some.length === 1 ? one : many}`

/** Adds a second sentence if the headline has room for it. */
export const withRemark = (fact: string, remark: string | false | undefined): string =>
  remark && fact.length + remark.length < 108 ? `${fact} ${remark}` : fact

/** The only fault, as a sentence and in short. An id such as `g1` keeps its small letter. */
export const faultWordings = ({ onlyFault }: Facts): string[] | false =>
  onlyFault !== undefined && [`${onlyFault.clause.replace(/^[a-z]+ /, capitalize)}.`, faultKindsText([onlyFault])]

export const afterFault = (facts: Facts, fact: string): string => joinSentences(faultWordings(facts), fact)

export const seedsText = ({ seeds }: { seeds: readonly ProcessId[] }): string =>
  seeds.length > 3 ? `its ${seeds.length} seeds` : `its ${seeds.length === 1 ? 'seed' : 'seeds'} ${listOf(seeds)}`

/** About this server, or else the first, if a partition keeps it from all its seeds. */
export function strandedText({ isPartitioned, sides }: Facts, id?: ProcessId): string | undefined {
  const one = sides.flatMap(({ stranded }) => stranded).find((server) => server.id === (id ?? server.id))
  return isPartitioned && one ? `${one.id} waits for ${seedsText(one)}, beyond the cut.` : undefined
}

/** What the sides of a partition have concluded. Undefined until all have. */
export function verdictText({ sides }: Facts): string | undefined {
  const live = sides.filter(({ running }) => running > 0)
  if (live.every(({ forgotten, others }) => forgotten === others)) return 'The sides have forgotten each other.'
  const isFinal = live.every(({ dead, others }) => dead === others)
  return isFinal ? `Each side believes the other${live.length > 2 ? 's' : ''} dead.` : undefined
}

/** The answer to *Why?* in a crowd whose probes are too many to be searched. */
export const PROBING =
  'Each server pings one other at a time. If no ack comes, not even through helpers, it suspects that server, and declares it dead unless it refutes in time. Gossip tells the others.'

export const { busy, calm, good, stuck, warning } = headlines
