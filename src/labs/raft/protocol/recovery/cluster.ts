import type { ProcessId } from '../../../../kit/index.ts'
import type { Identity } from '../membership/identity.ts'
import type { Message } from '../messages.ts'

/** A cluster that an operator has forced. Null stands for the original one. Immutable. */
export interface ForcedCluster {
  /** Rises with the founder's clock, so it orders the clusters unless clocks drift. The original one has 0. */
  readonly id: number
  readonly founder: ProcessId
  /** The index of the entry that made the founder its only voter. The earlier entries are those of `parent`. */
  readonly since: number
  readonly parent: ForcedCluster | null
}

/** A server's memory or disk, or a message. */
interface InCluster {
  readonly cluster?: ForcedCluster | null
}

export const clusterIdOf = (of: InCluster | null): number => of?.cluster?.id ?? 0

/** What travels in headers of the transport, so that the messages' schema does not have it. */
export interface Header extends InCluster {
  /** The sender started with a wiped disk, and has stored no entry since. */
  readonly isWiped?: boolean
  /** The sender's, if it has taken the name of a removed member. */
  readonly identity?: Identity | null
  /** The first members that the sender does not know to have run in its cluster. */
  readonly notYetRun?: readonly ProcessId[]
  /** The sender refuses a request because it is a learner. */
  readonly isLearner?: boolean
}

export const headerOf = (message: Message): Header => message as Header

export function withHeader(message: Message, { cluster, isWiped, identity, notYetRun, isLearner }: Header): Message {
  if (!cluster && !isWiped && !identity && !notYetRun?.length && !isLearner) return message
  return Object.assign(
    {
      ...(cluster && { cluster }),
      ...(isWiped && { isWiped }),
      ...(identity && { identity }),
      ...(notYetRun?.length && { notYetRun }),
      ...(isLearner && { isLearner }),
    },
    message,
  )
}

/** Whether a cluster has the entry that the cluster with the id `from` committed at this index. */
export function inherits(cluster: ForcedCluster | null, from: number, index: number): boolean {
  if (from === (cluster?.id ?? 0)) return true
  return cluster !== null && index < cluster.since && inherits(cluster.parent, from, index)
}
