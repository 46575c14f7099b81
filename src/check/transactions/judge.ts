import type { Verdict } from '../linearizability/linearizability.ts'
import { cyclicPart } from './cyclic-part.ts'
import { type Finding, findingOfCycle, findingOfMisread } from './finding.ts'
import { rewrittenFirstValues } from './first-values.ts'
import { type Graph, graphOf, type IsolationLevel, KINDS, LEVELS, nameOf, shortestCycle } from './graph.ts'
import { inferFromLists } from './lists.ts'
import { orderAt, whyNoVerdict } from './no-verdict.ts'
import { overwritesIn } from './overwrites.ts'
import { realTimeCycles } from './real-time.ts'
import { inferFromRegisters } from './registers.ts'
import { sessionCycle } from './sessions.ts'
import { type Dependency, type FirstValues, type Inference, isOverLists, type Transaction } from './transaction.ts'

export interface LevelVerdict {
  level: IsolationLevel
  verdict: Verdict
  /** The index of the first finding that the level excludes, or null. */
  brokenBy: number | null
  /** Why the verdict is `unknown`, or null. */
  why: string | null
}

export interface TransactionVerdict {
  data: 'list-append' | 'rw-register'
  counts: { committed: number; aborted: number; unknown: number }
  /** One example of each kind of anomaly, the worst first. Those that need the order within a process come last. */
  findings: Finding[]
  /** From weak to strong. */
  levels: LevelVerdict[]
  /** Registers whose versions have no known order: from reads alone, with sessions, and with real time. */
  unordered: Record<'serializable' | 'session' | 'strict', Inference['unordered']>
  repeated: Inference['repeated']
  assumed: Inference['assumed']
}

/**
 * Builds the dependency graph of a history of transactions from their reads, and looks for cycles. Every reported
 * anomaly is real. A history with too few reads can hide one.
 */
export function judgeTransactions(all: readonly Transaction[], initial: FirstValues | null = null): TransactionVerdict {
  const verdict = judgeWith(all, initial)
  const inRealTime = verdict.levels.slice(0, -1).every((level) => level.verdict !== 'illegal')
  const possible = initial === null && verdict.findings.length > 0 ? rewrittenFirstValues(all, inRealTime) : null
  const other = possible && judgeWith(all, possible)
  return other && brokenLevels(other) < brokenLevels(verdict) ? other : verdict
}

const brokenLevels = ({ levels }: TransactionVerdict): number =>
  levels.filter(({ verdict }) => verdict === 'illegal').length

function judgeWith(all: readonly Transaction[], initial: FirstValues | null): TransactionVerdict {
  const isLists = isOverLists(all)
  const loose = isLists ? inferFromLists(all, initial) : inferFromRegisters(all, null, initial)
  const strict = isLists ? loose : inferFromRegisters(all, 'realtime', initial)
  const session = isLists ? loose : inferFromRegisters(all, 'session', initial)
  const plain = cyclesIn(graphOf(loose.edges))
  const cycles = isLists ? plain : withDirtyWrite(plain, loose.edges, all)
  const found = [
    ...cycles.map((cycle) => findingOfCycle(cycle, all, null)),
    ...loose.misreads.map((misread) => findingOfMisread(misread, all, null)),
    ...realTimeCycles(strict.edges, all, cycles.length > 0).map((cycle) => findingOfCycle(cycle, all, 'realtime')),
    ...cyclicVersions(strict).map((misread) => findingOfMisread(misread, all, 'realtime')),
  ]
  const findings = [
    ...found.toSorted((a, b) => b.excludedBy.length - a.excludedBy.length),
    ...sessionFindings(all, loose, session, cycles).filter(
      ({ why }) => why === null || found.every((other) => other.why !== why),
    ),
  ]
  const count = (wanted: Transaction['outcome']): number => all.filter(({ outcome }) => outcome === wanted).length
  return {
    data: isLists ? 'list-append' : 'rw-register',
    counts: { committed: count('committed'), aborted: count('aborted'), unknown: count('unknown') },
    findings,
    levels: LEVELS.map((level): LevelVerdict => {
      const place = findings.findIndex(({ excludedBy }) => excludedBy.includes(level))
      if (place !== -1) return { level, verdict: 'illegal', brokenBy: place, why: null }
      const why = whyNoVerdict(all, { serializable: loose, session, strict }[orderAt(level)], level)
      return { level, verdict: why === null ? 'ok' : 'unknown', brokenBy: null, why }
    }),
    unordered: { serializable: loose.unordered, session: session.unordered, strict: strict.unordered },
    repeated: loose.repeated,
    assumed: loose.assumed,
  }
}

/** A `wr` edge stands for the `ww` edge beside it, so a dirty write of registers first shows as G1c. */
function withDirtyWrite(cycles: Dependency[][], edges: readonly Dependency[], all: readonly Transaction[]) {
  const names = new Set(cycles.map((cycle) => nameOf(cycle).name))
  return names.has('G1c') && !names.has('G0') ? [...cyclesIn(graphOf(overwritesIn(edges, all))), ...cycles] : cycles
}

const cyclicVersions = ({ misreads }: Inference): Inference['misreads'] =>
  misreads.filter(({ name }) => name === 'cyclic-versions')

const WORST_FIRST = ['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item'] as const

/** Anomalies that need the order within a process. Only cycles that are worse than the `plain` ones are looked for. */
function sessionFindings(
  all: readonly Transaction[],
  loose: Inference,
  session: Inference,
  plain: readonly Dependency[][],
): Finding[] {
  const worstPlain = WORST_FIRST.findIndex((name) => plain.some((cycle) => nameOf(cycle).name === name))
  const names = WORST_FIRST.slice(0, worstPlain === -1 ? undefined : worstPlain)
  // Read committed forbids G0 and G1c, but does not order versions by session.
  const cycle = sessionCycle(loose.edges, all, names.slice(0, 2)) ?? sessionCycle(session.edges, all, names)
  return [
    ...(cycle === null ? [] : [findingOfCycle(cycle, all, 'session')]),
    ...cyclicVersions(session).map((misread) => findingOfMisread(misread, all, 'session')),
  ]
}

/** The shortest cycle of each kind. */
function cyclesIn(graph: Graph<Dependency>): Dependency[][] {
  const cyclic = cyclicPart(graph, { name: 'G2-item', condition: false, realTime: false })
  if (cyclic.size === 0) return []
  return KINDS.flatMap((kind) => {
    if (kind.realTime || kind.condition) return []
    const edges = shortestCycle(cyclicPart(cyclic, kind), kind)
    return edges !== null && nameOf(edges).name === kind.name ? [edges] : []
  })
}
