import { describe, expect, it } from 'vitest'
import { labsOnDisk } from '../cli/loaders.ts'
import { recorders } from '../engine/timeline/recorders.ts'
import { Timeline } from '../engine/timeline/timeline.ts'
import { readCondition } from '../lab/conditions/condition-names.ts'
import type { AnyLab } from '../lab/definition/definition.ts'
import type { SceneAnswer } from '../lab/scenario/answers.ts'
import type { Scenario } from '../lab/scenario/scenario.ts'
import { gestureOf } from '../lab/script/gesture.ts'
import { keyPart } from '../lab/script/script.ts'
import { readScriptCommand } from '../lab/script/script-command.ts'
import { scenariosOf } from './scenarios.testing.ts'

/** The longest wait for an answer, in seconds of playback. */
const PATIENCE = 10

const labs = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))
const scenes = await Promise.all(
  labs.map(async (lab) => {
    const scenarios = await scenariosOf(lab.id)
    return (lab.topics ?? []).flatMap(({ opening }) => {
      const scene = scenarios.get(opening) as Scenario
      return scene.answers.map((answer) => ({ id: `${lab.id}/${opening}`, lab, scene, answer }))
    })
  }),
)

describe.each(scenes.flat())('$id', ({ lab, scene, answer }) => {
  it(`answers “${answer.title}” soon after the suggested action`, () => {
    const timeline = new Timeline(lab, scene.run, { script: scene.script, recorders, spacing: 0 })
    timeline.reach(keyPart(scene.script), scene.until)
    // As on the page, the user acts again at the pause of each earlier answer.
    for (const [i, said] of answer.after.entries()) {
      const read = readScriptCommand(lab, said, timeline.world)
      if (!read.ok) throw new Error(read.error)
      expect(gestureOf(read.value)).toBe(answer.gestures[i])
      timeline.act(read.value)
      const sofar = answer.gestures.slice(0, i + 1).join()
      const next = scene.answers.find(({ gestures }) => gestures.join() === sofar)
      for (const more of next?.also ?? []) {
        const joined = readScriptCommand(lab, more, timeline.world)
        if (!joined.ok) throw new Error(joined.error)
        timeline.act(joined.value)
      }
      if (next !== undefined) expect(secondsUntil(next, timeline, lab, scene), next.when).toBeLessThan(PATIENCE)
    }
    expect(timeline.chronicle.refusals).toEqual([])
  })
})

/** Plays to an answer's pause, and returns the seconds of playback. */
function secondsUntil({ when, delay }: SceneAnswer, timeline: Timeline, lab: AnyLab, scene: Scenario): number {
  const perSecond = (scene.speed ?? lab.defaults.speed) * 1e6
  const from = timeline.moment.at
  const condition = readCondition(when, timeline.known())
  if (!condition.ok) throw new Error(condition.error)
  while (!timeline.holds(condition.value)) if (!timeline.stepForward(from + PATIENCE * perSecond)) return Infinity
  timeline.seek(timeline.moment.at + delay)
  return (timeline.moment.at - from) / perSecond
}
