import { expect } from 'vitest'
import { must } from '../../../base/assert.ts'
import { Random, stream } from '../../../base/random.ts'
import { type Micros, SECOND } from '../../../base/units.ts'
import { LaneReplay } from '../../../engine/diagram/lane-replay.ts'
import type { AnyRun } from '../../../engine/messages.ts'
import { findingsOf } from '../../../engine/move/findings.ts'
import { loadOutcomeParts } from '../../../engine/outcome/outcome.ts'
import { pageRecorders } from '../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { actionHandles, arrivalHandle, type Handle } from '../../../features/move/handle.ts'
import { clauseOf, positionsOf } from '../../../features/move/strip.ts'
import { sharedCommands } from '../../../features/run/branch.ts'
import { Player } from '../free-play/player.testing.ts'
import { randomMove } from '../free-play/random-move.testing.ts'
import type { SANDBOXES } from '../what-if/rough-run.testing.ts'
import { choose, finish } from './moves.testing.ts'

const ACTIONS = 4
/** In seconds of playback. */
const GAPS = [0.1, 1, 3]
const MOVES = 3
const POSITIONS = 4

/** Moves random handles of a random run, one after the other, and holds each move to the laws. Returns how many moved. */
export async function checkMoves({ id, lab, topic, check }: (typeof SANDBOXES)[number], seed: number): Promise<number> {
  const player = await Player.open(lab, topic)
  const random = new Random(stream(seed, `moves ${id}`))
  for (let i = 0; i < ACTIONS; i++) {
    player.press(randomMove(player, random, check))
    player.wait(random.pick(GAPS) * SECOND * player.speed)
  }
  const { timeline } = player
  const reach = Math.round(2 * SECOND * player.speed)
  let moved = 0
  for (let i = 0; i < MOVES; i++) {
    const handles = i % 2 === 0 ? arrivalsIn(timeline) : actionHandles(lab, timeline.run())
    if (handles.length > 0 && (await checkMove(timeline, random.pick(handles), reach, random))) moved++
  }
  return moved
}

function arrivalsIn(timeline: Timeline): Handle[] {
  const from = actionHandles(timeline.lab, timeline.run())[0]?.at ?? 0
  const { messages } = must(new LaneReplay(timeline, from, timeline.reached).goOn(Infinity), 'the lanes')
  return messages.filter(({ fate }) => fate === 'arrived').map(arrivalHandle)
}

function afresh({ lab }: Timeline, run: AnyRun, at: Micros): Timeline {
  const timeline = new Timeline(lab, run, { recorders: pageRecorders, spacing: 0 })
  timeline.seek(at)
  return timeline
}

async function checkMove(shown: Timeline, handle: Handle, reach: Micros, random: Random): Promise<boolean> {
  const run = shown.run()
  const { moment } = shown
  const fingerprint = shown.fingerprint()
  const mover = await choose(shown, handle.movable, Math.max(0, handle.at - reach), handle.at + reach, POSITIONS)
  const { strip } = mover
  const about = `${handle.name} at ${handle.at} µs`
  expect([shown.moment, shown.fingerprint()], `choosing ${about} leaves the run alone`).toEqual([moment, fingerprint])
  expect(positionsOf(strip), about).toContain(handle.at)

  const parts = await loadOutcomeParts(shown.lab)
  const played = strip.stretches.map((stretch) => {
    const at = random.pick(stretch.positions)
    const { commands } = finish(mover.commandsAt(at))
    return { stretch, at, commands, findings: findingsOf(afresh(shown, { ...run, commands }, strip.end), parts) }
  })
  const isBroken = ({ findings }: (typeof played)[number]) =>
    findings.some((one) => one.grade === 'broken' && !one.isRepeat)
  for (const one of played) {
    const { stretch, at, findings } = one
    if (isBroken(one) && !played.every(isBroken)) expect(stretch.tone, `${about}, moved to ${at}`).toBe('broken')
    // The other words are about the moved message, or about a result that this run lacks.
    const wordings = played.flatMap((other) => other.findings).flatMap(({ says, generally }) => [says, generally])
    const own = findings.flatMap(({ says, generally }) => [says, generally])
    for (const clause of clauseOf(strip, stretch)
      .split('; ')
      .filter((words) => wordings.includes(words)))
      expect(own, `${about}, moved to ${at}`).toContain(clause)
  }

  const { at, commands } = random.pick(played)
  const shared = sharedCommands(run.commands, commands)
  const changedAt = Math.min(run.commands[shared]?.at ?? Infinity, commands[shared]?.at ?? Infinity)
  if (at === handle.at) expect(commands).toEqual(run.commands)
  if (at === handle.at) return false
  if (handle.movable.type === 'action') expect(changedAt, about).toBe(Math.min(at, handle.at))
  else expect(changedAt, about).toBeGreaterThanOrEqual(handle.movable.sentAt)
  if (changedAt > 0) {
    const before = [run, { ...run, commands }].map((one) => afresh(shown, one, changedAt - 1).fingerprint())
    expect(before[1], `what came before ${about}`).toBe(before[0])
  }

  const end = Math.max(at, moment.at)
  const rewritten = () => {
    shown.rewrite(commands)
    shown.seek(end)
    return shown.fingerprint()
  }
  expect(rewritten(), `${about}, moved to ${at}`).toBe(afresh(shown, { ...run, commands }, end).fingerprint())
  shown.undo()
  expect([shown.run(), shown.fingerprint()], `undoing ${about}`).toEqual([run, fingerprint])
  expect(shown.branches.tree.branches).toEqual([])
  rewritten()
  return true
}
