import { type Procedure, who } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { entriesText } from '../labels.ts'
import { OFF, oldTerm } from './words.ts'

export const logRules: readonly Procedure<Raft>[] = [
  {
    title: 'On AppendEntries',
    source: '§5.3',
    rules: [
      { ...oldTerm('append.term'), mistake: 'adoptOlderTerm' },
      {
        id: 'append.follow',
        code: 'restart the election timer; if a candidate: step down',
        says: ({ leader, role }) =>
          `${who(leader)} leads my term: restart my election timer${role === 'follower' ? '' : ', and step down'}`,
      },
      {
        id: 'append.prevLog',
        code: 'if log[prevLogIndex].term ≠ prevLogTerm: refuse',
        refuses: true,
        mistake: 'skipConsistencyCheck',
        says({ request: { prevLogIndex: index, prevLogTerm: term }, found }, fired) {
          const lacks = `my log has no entry ${index} of term ${term} (${found === null ? 'it is too short' : `it has term ${found}`})`
          if (fired) return `${lacks}: refuse`
          if (index === 0) return 'prevLogIndex 0 is the start of every log'
          if (found === null) return `entry ${index} is in my snapshot`
          return found === term ? `my entry ${index} has term ${term} too` : `${lacks}, ${OFF}`
        },
      },
      {
        id: 'append.conflict',
        code: 'if an entry’s term differs: delete mine from there on',
        says: ({ from, to, mine, request: { entries } }, fired) =>
          fired
            ? `my entry ${from} has term ${mine}, not ${entries.find(({ index }) => index === from)?.term}: delete ${entriesText(from, to)}`
            : 'none of my entries is in the way',
      },
      {
        id: 'append.store',
        code: 'append the entries that are new',
        says: ({ from, to }) => `I append ${entriesText(from, to)}`,
      },
      {
        id: 'append.commit',
        code: 'commit and apply up to min(leaderCommit, last sent)',
        mistake: 'applyUncommitted',
        says: ({ leaderCommit, checked, commit, mine }, fired) =>
          fired
            ? `min(${leaderCommit}, ${checked}) = ${commit}: commit ${entriesText(mine + 1, commit)}`
            : `my commitIndex stays ${mine}`,
      },
      {
        id: 'append.reply',
        code: 'wait for the disk, and then say yes',
        mistake: 'acknowledgeBeforeSync',
        says: ({ matchIndex, isEarly }) =>
          `my log matches up to index ${matchIndex}: say yes${isEarly ? ', without waiting for my disk' : ''}`,
      },
    ],
  },
  {
    title: 'On a follower’s reply',
    source: '§5.3, §5.4.2',
    rules: [
      {
        id: 'reply.back',
        code: 'if no: lower its nextIndex, and send again',
        says: ({ follower, reply, from, to }, fired) =>
          `${who(follower)} refused prevLogIndex ${reply.conflict?.rejected}: ${fired ? `nextIndex goes from ${from} to ${to}` : 'I have dealt with that already'}`,
      },
      {
        id: 'reply.match',
        code: 'if yes: raise its matchIndex',
        says: ({ follower, match }, fired) => `${who(follower)}’s matchIndex ${fired ? 'rises to' : 'stays'} ${match}`,
      },
      {
        id: 'commit.majority',
        code: 'N = highest index on a majority of disks; if not new: wait',
        mistake: 'countBeforeSync',
        says: ({ matches, index }, fired) =>
          `copies are confirmed up to ${matches.join(', ')}, so N = ${index}${fired ? ': nothing new to commit' : ''}`,
      },
      {
        id: 'commit.ownTerm',
        code: 'if log[N].term ≠ currentTerm: wait',
        refuses: true,
        mistake: 'commitEarlierTerms',
        says: ({ index, term, mine }, fired) =>
          term === mine
            ? `entry ${index} is of my term ${mine}`
            : `entry ${index} is of term ${term}, not of my term ${mine}${fired ? ': wait' : `, ${OFF}`}`,
      },
      {
        id: 'commit.advance',
        code: 'commitIndex = N; apply, and answer the clients',
        says: ({ index }) => `I commit and apply everything up to index ${index}`,
      },
    ],
  },
  {
    title: 'When the log grows long',
    source: '§7',
    rules: [
      {
        id: 'snapshot.take',
        code: 'if enough is applied: save a snapshot, drop its entries',
        says: ({ index, term }) => `I save my data as of index ${index}, term ${term}`,
      },
      {
        id: 'snapshot.send',
        code: 'if log[nextIndex] is gone: send InstallSnapshot',
        says: ({ follower, next, index }) =>
          `${who(follower)} needs entry ${next}, which is gone: send my snapshot up to index ${index}`,
      },
    ],
  },
  {
    title: 'On InstallSnapshot',
    source: '§7',
    rules: [
      oldTerm('snapshot.term'),
      {
        id: 'snapshot.old',
        code: 'if lastIncludedIndex ≤ commitIndex: ignore it',
        mistake: 'installOldSnapshot',
        refuses: true,
        says: ({ chunk, mine }, fired) =>
          `it ends at index ${chunk.lastIncludedIndex}, and my commitIndex is ${mine}${fired ? ': ignore it' : ''}`,
      },
      {
        id: 'snapshot.install',
        code: 'if I lack its last entry: replace my log and my data',
        says: ({ chunk: { lastIncludedIndex: index, lastIncludedTerm: term } }, fired) =>
          fired
            ? `I lack entry ${index} of term ${term}: install the snapshot`
            : `I have entry ${index} of term ${term}: keep my log, and commit up to there`,
      },
    ],
  },
]
