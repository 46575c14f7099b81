import { expect } from 'vitest'
import { must } from '../../../base/assert.ts'
import { Random, stream } from '../../../base/random.ts'
import { SECOND } from '../../../base/units.ts'
import { loadOutcomeParts, outcomeOf } from '../../../engine/outcome/outcome.ts'
import type { Focus } from '../../../features/cause/question.ts'
import { badNews } from '../../../features/outcome/result.ts'
import { WHAT_HAPPENED } from '../../../features/situation/what-happened.ts'
import { Player, type sandboxesOf } from '../free-play/player.testing.ts'
import { randomMove } from '../free-play/random-move.testing.ts'
import { ask, askHeadline } from './asked.testing.ts'
import { expectGood } from './diagram-laws.testing.ts'
import { brokenLaws, type Claim } from './laws.testing.ts'
import { faultsInList, unexplainedLosses } from './list-laws.testing.ts'

const checks = import.meta.glob<{ check: Parameters<typeof randomMove>[2] }>(
  '../../../labs/*/checks/situation.testing.ts',
  { eager: true },
)

/** Seconds of playback after which a run has settled. */
const SETTLES = 40
/** Seconds of playback between the first questions after a move. */
const FIRST_WAITS = [0, 0.5, 1.5]
/** The list is checked after every so many moves. */
const LIST_EVERY = 4

/** The headline and the bad news, each with the subject that its button asks about. */
async function claimsOf(player: Player): Promise<Claim[]> {
  const { headline, situation } = player.look()
  // A headline that only lists the faults points at them, but claims nothing about them.
  const about = headline.text === situation.text && situation.id !== WHAT_HAPPENED ? (situation.about ?? []) : []
  const results = badNews(outcomeOf(player.timeline, await loadOutcomeParts(player.timeline.lab)))
  const claims = [
    { text: headline.text, about, subject: headline.subject, why: headline.why },
    ...results.filter(({ id }) => id !== 'headline').map(({ subject }) => ({ text: '', about: [], subject })),
  ]
  return claims.flatMap(({ subject, ...claim }) => (subject ? { ...claim, subject } : []))
}

async function faultsIn(player: Player): Promise<string[]> {
  const faults: string[] = []
  for (const claim of await claimsOf(player))
    faults.push(...brokenLaws(player.timeline, claim, await ask(player.timeline, claim.subject)))
  return faults
}

/** Checks the whole list, and the list of one process and of one key. */
async function faultsInLists({ timeline }: Player, random: Random): Promise<string[]> {
  const { processes } = timeline.world
  const { faults, keys } = await faultsInList(timeline, null)
  const narrowed: Focus[] = [{ type: 'process', name: must(processes[random.int(processes.length)], 'a process').id }]
  if (keys.length > 0) narrowed.push({ type: 'key', name: must(keys[random.int(keys.length)], 'a key') })
  for (const focus of narrowed) faults.push(...(await faultsInList(timeline, focus)).faults)
  return [...faults, ...(await unexplainedLosses(timeline))]
}

/** Makes random moves in a topic, and holds the answers to the headline, the bad news and the listed questions to the laws. */
export async function expectLawfulRun(
  { lab, topic }: ReturnType<typeof sandboxesOf>[number],
  seed: number,
  count: number,
): Promise<Player> {
  const player = await Player.open(lab, topic, { seed })
  const random = new Random(stream(seed, `laws of why ${topic.id}`))
  const reader = new Random(stream(seed, 'the reader'))
  const check = checks[`../../../labs/${lab.id}/checks/situation.testing.ts`]?.check
  const moves: string[] = []
  while (moves.length < count) {
    const next = randomMove(player, random, check)
    player.press(next)
    moves.push(next.label)
    for (const wait of [...FIRST_WAITS, random.int(14)]) {
      player.wait(player.speed * SECOND * wait)
      expect(await faultsIn(player), moves.join('; ')).toEqual([])
    }
    const diagram = (await askHeadline(player))?.diagram
    if (diagram) expectGood(player.timeline, diagram)
    if (moves.length % LIST_EVERY === 0) expect(await faultsInLists(player, reader), moves.join('; ')).toEqual([])
  }
  return player
}

/** Lets the run settle, and asks again. */
export async function expectLawfulEnd(player: Player): Promise<void> {
  player.wait(player.speed * SETTLES * SECOND)
  expect(await faultsIn(player), 'settled').toEqual([])
  expect((await faultsInList(player.timeline, null)).faults, 'settled').toEqual([])
  // Whoever has joined, left or been wiped can be asked about.
  for (const { id } of player.timeline.world.processes.slice(-6))
    await ask(player.timeline, { type: 'process', process: id })
}
