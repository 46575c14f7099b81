import { must } from '../src/base/assert.ts'
import { SECOND } from '../src/base/units.ts'
import { freshRun } from '../src/features/definition/setup.ts'
import { explain } from '../src/engine/explain/explain.ts'
import { listQuestions } from '../src/engine/explain/questions/questions.ts'
import { recorders } from '../src/engine/timeline/recorders.ts'
import { Timeline } from '../src/engine/timeline/timeline.ts'
import type { LabTypes } from '../src/kernel/types.ts'
import { lab } from '../src/labs/raft/lab.ts'
import { layOut } from '../src/ui/cause/layout.ts'
import { shippedSetup } from './engine.ts'
import type { Figure } from './figures.ts'

const ROOM = {
  width: 1220,
  height: 400,
  isUpright: false,
  measure: (text: string, size: number) => 0.58 * size * text.length,
}

/** How long *Why?* takes to draw the last election of a Raft run, and to list its questions. The aim is 300 ms. */
export async function whyFigures(): Promise<Figure[]> {
  const ten = await timesOfWhy(0)
  const million = await timesOfWhy(1_000_000)
  return [
    { name: 'why.ten', value: ten.answer, unit: 'ms, after ten actions' },
    { name: 'why.ten.list', value: ten.list, unit: 'ms, after ten actions' },
    { name: 'why.million', value: million.answer, unit: 'ms, after a million events' },
    { name: 'why.million.list', value: million.list, unit: 'ms, after a million events' },
  ]
}

async function timesOfWhy(events: number): Promise<{ answer: number; list: number }> {
  const line = new Timeline(lab, freshRun<LabTypes>(lab, shippedSetup(20)), { recorders })
  const wait = () => line.seek(line.moment.at + SECOND)
  const leader = () => must(lab.aliases['leader']?.(line.world as never), 'a leader')
  do wait()
  while (line.seq < events)
  for (let round = 0; round < 5; round++) {
    const process = leader()
    line.act({ type: 'crash', process })
    wait()
    line.act({ type: 'restart', process })
    wait()
  }
  const begun = performance.now()
  const { diagram } = await explain(line, { type: 'process', process: leader() }, null, { offersSteps: true })
  layOut(must(diagram, 'a diagram'), ROOM)
  const answered = performance.now()
  const { questions } = await listQuestions(line)
  must(questions[0], 'a question')
  return { answer: Math.round(answered - begun), list: Math.round(performance.now() - answered) }
}
