import { type Lab, listOf, playTrial, type StartFinding, type Trial } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { sharedLength } from '../outlook.ts'
import { campaign, cut, depose, nextTerm, type Question, quiet, reboot, sidesOf, startedServers } from './moves.ts'
import { readServers } from './some-down.ts'

export const lostDisk = (lab: Lab<Raft>): Question => ({
  label: 'What if a follower loses part of its disk?',
  fields: [
    { name: 'servers', label: 'Followers', says: 'The servers that restart with a damaged disk.', example: 'n2' },
  ],
  answer(given, start, context) {
    const field = given.field('servers')
    const servers = startedServers(start, context.servers)
    const damaged = readServers(field, start, context.servers)
    if (damaged.length === 0) field.expected('a server, such as n2')
    const { first, second, near, far } =
      sidesOf(servers, damaged) ?? field.refuse('two other servers must be left to campaign')
    const term = nextTerm(servers)
    const lose = (keeps: number | null) =>
      damaged.flatMap((process) => [
        { type: 'act', process, action: { type: 'damageDisk', keeps } } as const,
        ...reboot(process),
      ])
    const play = (atMs: number, keeps: number | null, rivalTerm: number) =>
      playTrial(
        lab,
        quiet(context),
        {
          0: [...depose(start), cut(near, far), ...campaign(first, term)],
          [atMs]: [cut(near, damaged), ...lose(keeps)],
          [atMs + 40]: campaign(second, rivalTerm),
        },
        atMs + 200,
      )
    const who = listOf(damaged)
    // The first leader may have given them entries of older terms too, which the rival lacks.
    const keeps = sharedLength(first.log, second.log)
    return [
      verdict(
        'its vote',
        play(45, null, term),
        'Election Safety',
        `${first.id} wins term ${term}. After the restart, ${who} can vote again in that term, for ${second.id}.`,
      ),
      verdict(
        'the end of its log',
        play(250, keeps, term + 1),
        'Leader Completeness',
        `${first.id} commits an entry on a majority with ${who}. After the loss, ${second.id} can win without that entry.`,
      ),
    ]
  },
})

function verdict(lost: string, { run, violations }: Trial<Raft>, property: string, story: string): StartFinding<Raft> {
  const broken = violations.find(({ monitor }) => monitor === property)
  return {
    title: `May it rejoin without ${lost}?`,
    text: broken
      ? `No. ${story} That breaks ${property}: ${broken.text}.`
      : `The run that was tried keeps ${property}, which proves nothing. Harm takes two candidates whose majorities share only damaged servers. Try more followers, or equal logs.`,
    trials: [{ label: `Play it without ${lost}`, run }],
  }
}
