import type { PracticeKind } from '../../../kit/index.ts'

export const kinds: readonly PracticeKind[] = [
  {
    id: 'raft-repair',
    title: 'Repair this follower',
    scenery: 'desk',
    lessons: ['raft/log-repair'],
    step: 'Each AppendEntries asks about the entry just before',
    partSteps: { deleted: ['raft/log-repair', 'deletes its first conflicting entry'] },
    versions: [() => import('./repair.ts')],
  },
  {
    id: 'raft-election',
    title: 'Who can win with these logs?',
    scenery: 'desk',
    lessons: ['raft/safety'],
    step: 'Compare the terms of the last entries first',
    versions: [() => import('./election.ts')],
  },
  {
    id: 'raft-commit',
    title: 'What is committed?',
    scenery: 'desk',
    lessons: ['raft/old-terms', 'raft/replication'],
    step: 'only if the entry is of its own term',
    partSteps: { majority: ['raft/replication', 'Any majority will do'] },
    versions: [() => import('./commit.ts')],
  },
  {
    id: 'raft-logs',
    title: 'Can these logs occur?',
    scenery: 'desk',
    lessons: ['raft/guarantees'],
    step: 'No log ever has a hole',
    versions: [() => import('./possible-logs.ts')],
  },
  {
    id: 'raft-joint',
    title: 'What commits during this change?',
    scenery: 'desk',
    lessons: ['raft/membership'],
    step: 'needs a majority of the old list',
    versions: [() => import('./joint.ts'), () => import('./joint.ts')],
  },
  {
    id: 'protobuf-size',
    title: 'How many bytes is this message?',
    scenery: 'desk',
    lessons: ['raft/messages-as-bytes'],
    step: 'Two bytes hold every number below',
    versions: [() => import('./bytes.ts')],
  },
]
