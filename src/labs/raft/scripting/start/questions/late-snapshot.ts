import { type Lab, playTrial } from '../../../../../kit/index.ts'
import { noMistakes } from '../../../protocol/config.ts'
import type { ServerState } from '../../../protocol/state.ts'
import type { Raft } from '../../../types.ts'
import { readServer } from '../read.ts'
import { campaign, delay, depose, nextTerm, type Question, quiet, sidesOf, startedServers, write } from './moves.ts'

export const lateSnapshot = (lab: Lab<Raft>): Question => ({
  label: 'What if an old snapshot arrives late?',
  fields: [
    {
      name: 'follower',
      label: 'Follower',
      says: 'It misses a write, and the first snapshot for it is delayed.',
      example: 'n2',
    },
  ],
  answer(given, start, context) {
    const field = given.field('follower')
    const servers = startedServers(start, context.servers)
    const process = readServer(field, start, context.servers)
    const { first } = sidesOf(servers, [process]) ?? field.refuse('this takes at least three servers')
    const play = (installOldSnapshot: boolean) =>
      playTrial(
        lab,
        quiet(context, { snapshotThreshold: 1, mistakes: { ...noMistakes, installOldSnapshot } }),
        {
          0: [...depose(start), { type: 'crash', process }, ...campaign(first, nextTerm(servers))],
          45: [write(first.id, 1)],
          205: [{ type: 'restart', process }, delay(first.id, process, 400)],
          285: [delay(first.id, process, 20)],
          405: [write(first.id, 2)],
        },
        750,
      )
    const naive = play(true)
    const correct = play(false)
    const broken = naive.violations.find(({ monitor }) => monitor === 'Monotonic State')
    const { lastApplied } = correct.end.state(process) as ServerState
    return [
      {
        title: `Can a snapshot turn back the state of ${process}?`,
        text: broken
          ? `Yes, if it installs an old snapshot after it has gone further and compacted its log: ${broken.text}. So a follower must ignore a snapshot that covers no more than it has committed. With that rule, ${process} stays at index ${lastApplied}.`
          : 'Not in the run that was tried, which proves nothing. Try equal logs.',
        trials: [
          { label: 'Play it without the rule', run: naive.run },
          { label: 'Play it with the rule', run: correct.run },
        ],
      },
    ]
  },
})
