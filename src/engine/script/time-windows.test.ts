import { expect, it } from 'vitest'
import { ms } from '../../base/units.ts'
import { playScenario, scenarioOf } from '../../tests/labs/support/play-scenario.testing.ts'
import { Timeline } from '../timeline/timeline.ts'

/** The broadcast lab is silent, so these are the only events. */
const SCRIPT = 'script: [{ at: 100ms, do: { crash: n2 } }, { at: 1s, do: { restart: n2 } }]'
const INSTANTS = [0, 99_999, 100_000, 100_001, 500_000, 999_999, 1_000_000, 1_000_001, 3_000_000]
const WINDOWS = INSTANTS.flatMap((from) => INSTANTS.filter((to) => to >= from).map((to) => ({ from, to })))

type Window = (typeof WINDOWS)[number]
const everDown = ({ from, to }: Window): boolean => from < ms(1_000) && to >= ms(100)
const alwaysDown = ({ from, to }: Window): boolean => from >= ms(100) && to < ms(1_000)

it.each<[string, (window: Window) => boolean]>([
  ['n2 is down', everDown],
  ['not always n2 is up', everDown],
  ['always n2 is up', (window) => !everDown(window)],
  ['always n2 is down', alwaysDown],
  ['not eventually n2 is up', alwaysDown],
  ['eventually n2 is up', (window) => !alwaysDown(window)],
])('judges “%s” in every window, with both ends included', async (claim, truth) => {
  const said = WINDOWS.flatMap(({ from, to }) => {
    const after = `${from / 1_000}ms`
    const within = `${(to - from) / 1_000}ms`
    return [
      { expect: claim, after, within },
      { expect: `${claim} within ${within}`, after },
    ]
  })
  const { result } = await playScenario('broadcast', `${SCRIPT}\nexpect: ${JSON.stringify(said)}`)
  expect(result.expectations.map(({ ok }) => ok)).toEqual(WINDOWS.flatMap((window) => [truth(window), truth(window)]))
})

async function timelineOf(fields: string): Promise<Timeline> {
  const { lab, scenario } = await scenarioOf('broadcast', fields)
  return new Timeline(lab, scenario.run, scenario)
}

it.each<[string, (timeline: Timeline) => unknown]>([
  ['one jump', (timeline) => timeline.seek(ms(2_000))],
  ['frames', (timeline) => [300, 700, 200, 2_000].map((at) => timeline.seek(ms(at)))],
  ['single steps', (timeline) => timeline.stepForward() && timeline.stepForward()],
  ['a link to a later moment', (timeline) => timeline.goTo({ at: ms(700), steps: 1 })],
  ['a link to that moment', (timeline) => timeline.goTo({ at: ms(500), steps: 1 })],
])('reports the start of the window when the run is played by %s', async (_name, play) => {
  const timeline = await timelineOf(`${SCRIPT}\nexpect: [{ expect: always n2 is up, after: 500ms }]`)
  play(timeline)
  expect(timeline.expectations?.results()).toMatchObject([{ ok: false, at: ms(500) }])
})

it('tells the page when a window was missed', async () => {
  const timeline = await timelineOf('expect: [n2 is down within 1s]')
  timeline.seek(ms(2_000))
  expect(timeline.expectations?.results()).toMatchObject([{ ok: false, at: null, missedAt: ms(1_000) }])
})

it('judges an action at the last instant of a window, after a rewind', async () => {
  const timeline = await timelineOf('expect: [always n2 is up within 1s, n2 is down within 1s]')
  timeline.seek(ms(2_000))
  timeline.seek(ms(1_000))
  timeline.act({ type: 'crash', process: 'n2' })
  expect(timeline.expectations?.results().map(({ ok }) => ok)).toEqual([false, true])
})

it('fires a part with a time and a condition at that time, if the condition already holds', async () => {
  const script = 'script: [{ at: 100ms, do: { crash: n2 } }, { at: 500ms, when: n2 is down, do: { restart: n2 } }]'
  expect((await playScenario('broadcast', script)).fired.map(({ at }) => at)).toEqual([ms(100), ms(500)])
})
