import type { Algorithm } from '../../../kit/index.ts'
import { isChained, isLastWrite, showsVectors } from '../protocol/config.ts'
import type { Clocks } from '../types.ts'
import { lamportBlocks, lastWriteBlocks, ntpBlocks, vectorBlocks } from './blocks.ts'
import { lamportProof, vectorProof } from './proofs.ts'

export const algorithms: readonly Algorithm<Clocks>[] = [
  {
    id: 'lamport',
    title: 'Lamport clocks',
    keywords: ['logical clocks', 'happened-before'],
    scenario: 'intro',
    lessons: ['what-came-first'],
    rules: ['own.lamport', 'receive.lamport'],
    blocks: lamportBlocks,
    isExact: true,
    assumes: {
      faults: 'Processes may crash. Their counters survive on disk.',
      network: 'Messages may take any time, or be lost. Every cause travels in a message of the system.',
      clocks: 'No physical clock is used.',
    },
    guarantees:
      'Safety: if event x happened before event y, then L(x) < L(y). The reverse does not hold: a lower number may belong to a concurrent event. Progress: a process stamps an event without waiting for any other process.',
    checks: ['Clock Condition', 'Stamps Rise'],
    why: lamportProof,
    source: 'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System (1978)',
    breaks: [{ text: 'A cause travels outside the system', scenario: 'the-telephone' }],
  },
  {
    id: 'vector',
    title: 'Vector clocks',
    keywords: ['vector timestamps', 'concurrent events'],
    applies: showsVectors,
    scenario: 'a-given-diagram',
    lessons: ['vector-clocks'],
    rules: ['own.vector', 'receive.vector'],
    blocks: vectorBlocks,
    isExact: true,
    assumes: {
      faults: 'Processes may crash. Their counters survive on disk. Each process has its own entry.',
      network: 'Messages may take any time, or be lost. Every cause travels in a message of the system.',
      clocks: 'No physical clock is used.',
    },
    guarantees:
      'Safety: event x happened before event y exactly if V(x) < V(y), which means that no entry is higher, and one is lower. If neither vector is below the other, the events are concurrent. Progress: a process stamps an event without waiting for any other process.',
    checks: ['Exact Order'],
    why: vectorProof,
    source: 'Fidge (1988); Mattern, Virtual Time and Global States of Distributed Systems (1989)',
  },
  {
    id: 'version-vectors',
    title: 'Version vectors',
    keywords: ['conflict detection'],
    applies: (config) => config.start === '' && !isLastWrite(config),
    scenario: 'dinner',
    rules: ['merge.known', 'merge.after', 'merge.concurrent'],
    assumes: {
      faults: 'Writers may crash, and keep their counters. Each has its own entry, and no entry is dropped.',
      network: 'Versions may arrive late, twice or in any order.',
      clocks: 'No physical clock is used.',
    },
    guarantees:
      'A version is replaced only by one that descends from it. Concurrent versions are both kept, until somebody who has seen both writes again.',
    checks: ['Decisions Survive', 'Conflicts End'],
    why: 'A writer takes the highest entries of the versions that it holds, and raises its own. So a vector covers exactly the writes that its version descends from. If neither of two vectors covers the other, each has a write that the other has not seen.',
    source: 'Parker and others, Detection of Mutual Inconsistency in Distributed Systems (1983)',
    breaks: [{ text: 'Vectors are cut short', scenario: 'pruned-vectors', mistake: 'prunedVectors' }],
  },
  {
    id: 'last-write-wins',
    title: 'Last write wins',
    keywords: ['LWW', 'timestamps'],
    applies: isLastWrite,
    scenario: 'intro-conflicts',
    lessons: ['last-write-wins'],
    rules: ['merge.last'],
    blocks: lastWriteBlocks,
    isExact: true,
    assumes: {
      faults: 'Replicas may crash, and keep their disks.',
      network: 'Versions may arrive late, twice or in any order.',
      clocks:
        'To keep the really last write, wall clocks must differ by less than the time between two writes, minus one tick.',
    },
    guarantees:
      'Safety: replicas that have received the same writes keep the same one. All other writes are dropped, even acknowledged ones, and the one that stays need not be the latest. Progress: if writes stop, all replicas that stay up and keep exchanging copies end with the same value.',
    checks: [],
    why: 'Stamps, with a rule for ties, put all writes in one order. The highest of a set does not depend on the order of arrival. But a stamp does not say what its writer had seen, so a conflict looks like an ordinary overwrite.',
    source: 'Johnson and Thomas, RFC 677, The Maintenance of Duplicate Databases (1975)',
    breaks: [
      { text: 'A fast clock beats a later write', scenario: 'last-write-loses-the-dinner' },
      { text: 'One of two concurrent writes is dropped', scenario: 'last-write-taken-for-safe' },
    ],
  },
  {
    id: 'hybrid',
    title: 'Hybrid logical clocks',
    keywords: ['HLC'],
    applies: ({ start }) => start === '',
    scenario: 'hybrid-stamps-keep-the-last-word',
    rules: ['own.hybrid', 'receive.hybrid', 'receive.far'],
    assumes: {
      faults: 'Processes may crash. Their counters survive on disk.',
      network: 'Messages may take any time, or be lost. Every cause travels in a message of the system.',
      clocks: 'Wall clocks differ by at most maxOffset. A stamp that is further ahead is refused.',
    },
    guarantees:
      'If event a happened before event b, a has the lower stamp. A stamp’s time is never behind its process’s clock, and at most maxOffset ahead of what that clock has shown.',
    checks: ['Stamps Rise', 'Stamps Stay Near'],
    why: 'The time part is the highest clock reading that the process has heard of. If that does not rise, the counter does, so stamps rise along every chain of causes. The time part is always some clock’s real reading, so it leads by no more than the clocks differ.',
    source: 'Kulkarni and others, Logical Physical Clocks (2014), §3.3',
    breaks: [
      { text: 'A stamp that is a day ahead is believed', scenario: 'any-stamp-believed', mistake: 'anyStampBelieved' },
    ],
  },
  {
    id: 'ntp',
    title: 'NTP',
    keywords: ['clock synchronisation', 'Cristian', 'Marzullo', 'Network Time Protocol'],
    applies: (config) => config.sync !== 'none' || isChained(config),
    scenario: 'intro-ntp',
    lessons: ['time-servers', 'strata'],
    rules: ['time.'],
    blocks: ntpBlocks,
    isExact: true,
    assumes: {
      faults: 'Most of the time servers that answer are right.',
      network: 'Delays are unknown. The estimate is exact only if both directions take equally long.',
      clocks: 'Clocks drift at a small, bounded rate.',
    },
    guarantees:
      'Safety: a right server’s answer is off by at most r, which is half the round trip, plus its own error bound, plus the drift since. If most of the servers in a selection are right, its result is off by at most twice their largest r. Progress: a poll corrects the clock if its intervals pass the selection. Otherwise the clock runs on, and its error may grow.',
    checks: ['Truth Inside', 'Liars Are Outvoted'],
    why: 'The four timestamps give the sum of the two delays, but not how it is split. The formula assumes halves. At worst one direction took all of it, which is an error of half the round trip. So each answer gives an interval. Those of right servers all contain the true time, and so they form a majority that overlaps.',
    source: 'RFC 5905, Network Time Protocol Version 4, §8, §10 and §11.2',
    breaks: [
      { text: 'One direction is slower', scenario: 'a-crooked-way' },
      { text: 'The reply’s delay is ignored', scenario: 'way-back-ignored', mistake: 'wayBackIgnored' },
      { text: 'One wrong server is believed', scenario: 'first-server-believed', mistake: 'firstServerBelieved' },
    ],
  },
  {
    id: 'commit-wait',
    title: 'Commit wait',
    keywords: ['Spanner', 'TrueTime', 'external consistency'],
    applies: ({ commitWait }) => commitWait,
    scenario: 'wait-out-the-doubt',
    lessons: ['commit-wait'],
    rules: ['commit.'],
    assumes: {
      faults: 'No clock is wrong by more than its error bound.',
      network: 'Nothing is assumed. A cause may even travel outside the system.',
      clocks: 'Each clock gives an interval that contains the true time.',
    },
    guarantees:
      'If one write is answered before another is asked for, the first has the lower stamp (external consistency). The price is a wait of about twice the error bound.',
    checks: ['External Consistency'],
    why: 'A write is stamped with the latest time that it could be, so its stamp is not before its true start. Its answer waits until even the earliest possible time is past that stamp. A write that starts after the answer therefore starts after the stamp, and its own stamp is later still.',
    source: 'Corbett and others, Spanner (2012), §4.1.2',
    breaks: [
      { text: 'A write is answered without waiting', scenario: 'answered-without-waiting', mistake: 'noCommitWait' },
    ],
  },
]
