import { must } from '../../base/assert.ts'
import { withNames } from '../../base/names.ts'
import type { Micros } from '../../base/units.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import type { MoveAnswer, MovedPicture, MoveQuestion } from '../../features/move/strip.ts'
import { namerOf } from '../../features/narration/namer.ts'
import { LaneReplay } from '../diagram/lane-replay.ts'
import type { Draft } from '../explain/diagram/draft.ts'
import { sketchOf } from '../explain/explain.ts'
import type { Answer } from '../messages.ts'
import { loadOutcomeParts } from '../outcome/outcome.ts'
import { inSlices, type Work } from '../pace/work.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { Mover } from './mover.ts'
import { redraw } from './redraw.ts'

/** The page gets the unfinished strip after so many slices of work, so it can draw it, and knows that the engine is alive. */
const SLICES_PER_ANSWER = 12
const SLICE = 1_000

interface Chosen {
  mover: Mover
  playing: Work<void>
  /** The lab's sketch for the diagram of *Why?*. It is made for the first picture, while the run is still unmoved. */
  sketch?: { draft: Draft | undefined } | undefined
}

/** Answers the page's questions about the handle that it chose last. */
export async function loadMoves(lab: AnyLab) {
  const [model, parts, explainer] = await Promise.all([lab.whatIf?.(), loadOutcomeParts(lab), lab.explain?.()])
  let chosen: Chosen | undefined

  function* answer(shown: Timeline, question: MoveQuestion): Work<MoveAnswer> {
    if (question.wants === 'strip' && question.choice !== undefined) {
      const sketch = question.choice.drawn?.isMoved ? chosen?.sketch : undefined
      chosen = undefined
      const mover = new Mover(shown, { lab: shown.lab, model, parts }, question.choice)
      chosen = { mover, playing: mover.playPositions(), sketch }
    }
    const now = must(chosen, 'a chosen handle')
    const { mover, playing } = now
    if (question.wants === 'commands') return { moved: yield* mover.commandsAt(question.at) }
    if (question.wants === 'picture') return { picture: yield* pictureOf(shown, now, question.at) }
    for (let i = 0; i < SLICES_PER_ANSWER; i++) {
      const { done, value } = playing.next()
      if (done === true) break
      yield value
    }
    return { strip: mover.strip }
  }

  function* pictureOf(shown: Timeline, now: Chosen, at: Micros): Work<MovedPicture> {
    const { from, to, drawn } = now.mover.choice
    const named = <T>(write: () => T): T => withNames(namerOf(shown.lab, shown.world), write)
    if (drawn)
      now.sketch ??= { draft: named(() => sketchOf(shown, drawn.subject, { explainer, ...parts })).sketched?.draft }
    const moved = yield* now.mover.playDrawn(at)
    if (drawn) return { diagram: named(() => redraw(moved, { lanes: drawn.lanes, from, to }, now.sketch?.draft)) }
    const replay = new LaneReplay(moved, from, to)
    for (;;) {
      const lanes = replay.goOn(SLICE)
      if (lanes !== null) return { lanes, lines: moved.chronicle.stories.filter((line) => line.at >= from) }
      yield SLICE
    }
  }

  return (shown: Timeline, question: MoveQuestion) => {
    const goOn = inSlices(answer(shown, question))
    return (steps: number): Answer | null => {
      try {
        const found = goOn(steps)
        return found && { type: 'move', ...found }
      } catch (error) {
        // A moved run that fails must not take the user's run with it.
        return { type: 'error', text: error instanceof Error ? error.message : String(error) }
      }
    }
  }
}
