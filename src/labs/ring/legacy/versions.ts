import { fromVersion } from '../../../kit/index.ts'

/** Behaviour that version 4 introduced. A run keeps the version it was created with, so that it replays identically. */
export const since4 = {
  /** At equal timestamps a tombstone wins, then the greater value (Cassandra, `Cells.resolveRegular`). */
  breaksTiesByValue: fromVersion(4),
  /** A coordinator’s timestamps increase even if its clock is set back (Cassandra, `ClientState.getTimestamp`). */
  hasMonotonicStamps: fromVersion(4),
  /** A note reports a write that loses to a later timestamp at its own coordinator. */
  notesLostWrites: fromVersion(4),
  /** If no stand-in is left, the coordinator keeps the hint. */
  keepsHintWithoutStandIn: fromVersion(4),
  /** If a stand-in does not answer, the coordinator asks the next one, until the request ends (Dynamo §4.6). */
  triesNextStandIn: fromVersion(4),
  /** With fewer racks than copies, the preference list stays in ring order (Cassandra, `NetworkTopologyStrategy`). */
  keepsRingOrder: fromVersion(4),
  /** If two entries for a server have the same version, the one closer to `left` wins. */
  prefersLaterStatus: fromVersion(4),
  /** A server that has joined reports all keys it holds, not only those that streaming changed. */
  reportsAllKeysOnJoin: fromVersion(4),
  /** An action without effect is refused, such as moving another server’s token or removing a server twice. */
  refusesPointlessActions: fromVersion(4),
}

/** Behaviour that version 5 introduced. */
export const since5 = {
  /** A token moves only after its keys have been streamed, as in a join (Cassandra, `nodetool move`). */
  streamsOnMove: fromVersion(5),
  /** A server that is added at the first instant joins, and does not take itself for one of the first servers. */
  joinsAtFirstInstant: fromVersion(5),
  /** A newcomer also gets the copies of servers that have stopped owning them. */
  streamsStrayCopies: fromVersion(5),
  /** A note names the further owners that an open write goes to after a change of the ring. */
  notesReplannedWrites: fromVersion(5),
}

/** Behaviour that version 6 introduced. */
export const since6 = {
  /** A given version on a server that does not own its key is a hint for the owners. */
  hintsGivenVersions: fromVersion(6),
  /** A server that knows only other newcomers still gossips with all servers, so that no two rings form. */
  keepsSeeds: fromVersion(6),
}

/** Behaviour that version 7 introduced. */
export const since7 = {
  /** If an owner does not accept a forwarded write, the next one is tried (Riak, `riak_kv_put_fsm`). */
  triesNextCoordinator: fromVersion(7),
  /** If a stand-in does not answer, the suspected owner is asked after all. */
  asksSuspectedOwner: fromVersion(7),
  /** The note of a transfer says what it was for. */
  notesWhyStreamed: fromVersion(7),
}

/** Behaviour that version 8 introduced. */
export const since8 = {
  /** A leave ends only when its hints are with other members (Cassandra, `UnbootstrapStreams`). */
  passesHintsOn: fromVersion(8),
  /** A hint for a departed server goes to all owners of its key, not only to one. */
  readdressesHints: fromVersion(8),
  /** A server that gets a hint for a key that is no longer its own passes it on (CASSANDRA-5902). */
  forwardsStrayHints: fromVersion(8),
  /** A join stops waiting for a server that has departed, and asks the others again. */
  skipsDeparted: fromVersion(8),
  /** A removed server stays out, and exchanges no data with the ring (Cassandra, `handleStateRemoving`). */
  shutsOutRemoved: fromVersion(8),
  /** The monitors ignore the hints of departed servers, and count a removal as a lost disk. */
  ignoresDepartedDisks: fromVersion(8),
  /** A disk that was lost before a write began does not excuse the loss of that write. */
  ignoresEarlierLosses: fromVersion(8),
}

/** Behaviour that version 9 introduced. All of it needs one of Cassandra's levels. */
export const since9 = {
  /** A wiped member refuses to start, and a server that starts counts its peers as down until it hears from them. */
  checksAtStartup: fromVersion(9),
  /** Gossip passes heartbeats on, so a server that others hear from does not count as down. */
  relaysHeartbeats: fromVersion(9),
  /** A read repairs before it answers, and not after its answer or its timeout (`BlockingReadRepair`). */
  repairsFirst: fromVersion(9),
  /** A write needs one more confirmation for each future owner (`ConsistencyLevel.blockForWrite`), unless evicted. */
  countsPendingOwners: fromVersion(9),
}
