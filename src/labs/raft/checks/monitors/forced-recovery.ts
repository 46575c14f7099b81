import { linearizable, monitor } from '../../../../kit/index.ts'
import { clusterIdOf, inherits } from '../../protocol/recovery/cluster.ts'
import type { Raft } from '../../types.ts'
import { history } from '../history-model.ts'
import { actor, isBetweenClusters, newestCluster, startsAfresh } from './memory.ts'

type Monitor = ReturnType<typeof monitor<Raft, unknown>>

/** Raft's properties hold within one cluster. When one is forced, the monitor starts afresh and watches only that. */
export function inNewestCluster(inner: Monitor): Monitor {
  const watchOwn = inner.watch.bind(inner)
  return monitor<Raft, { cluster: number; hasFound: boolean; own: unknown }>({
    ...inner,
    begin: () => ({ cluster: 0, hasFound: false, own: inner.begin() }),
    copy: ({ cluster, hasFound, own }) => ({ cluster, hasFound, own: inner.copy(own) }),
    shows: ({ own }) => inner.shows?.(own),
    upshot: ({ cluster, hasFound }) =>
      cluster === 0 || hasFound ? null : { held: true, text: 'Only the new cluster is checked since it was forced' },
    watch(memory, event, world) {
      const at = actor(event, world)
      if (at !== null && (at.state.cluster !== null || memory.cluster > 0)) {
        const cluster = clusterIdOf(at.state)
        // A wiped server belongs to no cluster yet, and the monitor must know that it begins again.
        const isReset = startsAfresh(event, at)
        if ((cluster < memory.cluster && !isReset) || isBetweenClusters(at, world)) return null
        if (cluster > memory.cluster) Object.assign(memory, { cluster, own: inner.begin() })
      }
      const found = watchOwn(memory.own, event, world)
      memory.hasFound ||= found !== null
      return found
    },
  })
}

const whole = linearizable<Raft>(history)

interface Memory {
  own: unknown
  /** By cluster: the highest index in an answer. Infinity if it has answered after a later cluster. */
  served: Map<number, number>
  isBroken: boolean
}

/**
 * It judges the whole history. If clients have seen something that a forced cluster lacks, a break is no violation, and
 * it `shows` true.
 */
export const linearizableUnlessGivenUp = monitor<Raft, Memory>({
  ...whole,
  begin: () => ({ isBroken: false, served: new Map(), own: whole.begin() }),
  copy: ({ isBroken, served, own }) => ({ isBroken, served: new Map(served), own: whole.copy(own) }),
  key: ({ own }) => whole.key?.(own),
  undecided: ({ own }, isExact) => whole.undecided?.(own, isExact) ?? null,
  shows: ({ isBroken }) => isBroken,
  unpromised: ({ isBroken }) => (isBroken ? 'Forcing a new cluster gives up this promise.' : null),
  upshot: ({ isBroken }) =>
    isBroken ? { held: false, text: 'No order of all operations explains the answers' } : null,
  watch(memory, event, world) {
    const found = whole.watch(memory.own, event, world)
    const { served } = memory
    if (event.type === 'completed' && event.outcome.type === 'ok') {
      const { cluster = 0 } = event.outcome
      const index = Math.max(...served.keys()) > cluster ? Infinity : event.outcome.served.index
      served.set(cluster, Math.max(served.get(cluster) ?? 0, index))
    }
    if (found === null || [...served].every((one) => inherits(newestCluster(world), ...one))) return found
    memory.isBroken = true
    return null
  },
})
