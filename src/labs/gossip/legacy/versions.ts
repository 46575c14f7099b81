import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 3 introduced. A run keeps the version it was created with. */
export const since3 = {
  /** The first push/pull comes a whole interval after a random stagger (memberlist `state.go`, pushPullTrigger). */
  staggersPushPull: fromVersion(3),
  /** Serf reconnects with probability lost / alive, counting forgotten members as lost (`serf.go`, reconnect). */
  reconnectsByAliveCount: fromVersion(3),
  /** A tick gives up after skipping as many positions as there are members (memberlist `state.go`, probe). */
  limitsSkips: fromVersion(3),
  /** A failed probe accuses the incarnation that was known when it began (memberlist `state.go`, probeNode). */
  accusesProbedIncarnation: fromVersion(3),
  /** The beliefs of paused and stalled servers count in scenario conditions, as they do on the page. */
  countsPausedBelievers: fromVersion(3),
}

export const since4 = {
  /** A server that has left ends its process, so a restart brings it back. Before, it stayed up and ignored everything. */
  exitsAfterLeaving: fromVersion(4),
}

export const since5 = {
  /** Links have the delays that a given state names. Before, those only set the timeouts. */
  usesGivenDelays: fromVersion(5),
}

export const since6 = {
  /** All servers have the same seeds. Before, a seed took the next server in place of itself. */
  sharesSeeds: fromVersion(6),
  /** `nobody repeats` also knows written news, which travels with a timestamp. */
  repeatsWrittenNews: fromVersion(6),
}

export const since7 = {
  /** With local health switched off, the score returns to 0. Before, it kept its value, and slowed every probe for good. */
  resetsHealth: fromVersion(7),
  /** A joining server follows `joinRetry` when that changes, and stops asking once it leaves. */
  followsJoinRetry: fromVersion(7),
  /** A server that is added at 0 s joins like any other. Before, it took itself for a member that all know. */
  joinsUnlessFounder: fromVersion(7),
  /** A new server is refused where members are fixed, and stands on one side of a partition. Before, it bridged the cut. */
  admitsNewcomers: fromVersion(7),
  /** A starting server gossips that it is alive (memberlist `memberlist.go`, setAlive). Before, only its seeds did. */
  announcesItself: fromVersion(7),
  /** After a switch to pull, servers ask from the next round on. Before, each waited for its next probe. */
  pullsAtOnce: fromVersion(7),
}
