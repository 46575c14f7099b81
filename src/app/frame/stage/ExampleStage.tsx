import { useEffect, useState } from 'react'
import type { Frame, FromEngine } from '../../../engine/messages.ts'
import { readScenario, type Scenario } from '../../../files/scenario/scenario.ts'
import type { LabProps } from '../../../ui/lab-view.ts'
import { actions } from '../../core/actions.ts'
import { type Shown, useLabProps } from '../controls/use-shown.ts'
import { scenarioFile } from '../../core/open/catalogue.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { doNothing, IDLE_PROPS } from './idle-props.ts'
import { Loading } from './Loading.tsx'
import { keyPartOf } from '../../../files/scenario/beats/pause-beats.ts'
import { startJob } from '../../core/worker/job.ts'

type Still = Pick<LabProps<unknown>, 'view' | 'world' | 'at' | 'cursor'>

/** A still picture of another scenario of the same lab, for a lesson's step. */
export function ExampleStage({ shown, name }: { shown: Shown; name: string }) {
  const { Stage } = shown.lab.view
  const own = useLabProps(shown)
  const [still, setStill] = useState<Still | null>(null)
  const id = `${shown.lab.engine.id}/${name}`
  useEffect(() => {
    stillOf(id).then(setStill, (error: unknown) =>
      actions.say({ text: `The step’s picture cannot be shown. ${String(error)}`, tone: 'bad' }),
    )
  }, [id])
  // The lesson's own run would contradict the step's words.
  if (still === null) return <Loading />
  return <Stage key="example" {...own} {...still} {...IDLE_PROPS} playing={false} begin={doNothing} />
}

/** Runs the scenario to its first pause, or else to its end. Messages in flight are left out. */
async function stillOf(id: string): Promise<Still> {
  const file = await scenarioFile(id)
  if (file === null) throw new Error(`There is no scenario called “${id}”.`)
  const read = await readScenario(engineLoaders, file, {})
  if (!read.ok) throw new Error(read.error)
  const { view, world, moment } = await frameOf(read.value.scenario)
  const cursor = { now: () => moment.at, subscribe: () => doNothing }
  return { view, world: { ...world, flights: [], lost: [] }, at: moment.at, cursor }
}

function frameOf({ run: value, script, steps, until: at }: Scenario): Promise<Frame> {
  const pause = keyPartOf({ script, steps })
  const opening = { run: 0, turn: 1, at, window: {}, ...(pause >= 0 && { stopAtPart: pause }) }
  return new Promise((resolve, reject) => {
    const hear = (message: FromEngine) => {
      if (message.type !== 'frame' || (message.arrived === undefined && message.moment.at < at)) return
      engine.close()
      resolve(message)
    }
    const job = { type: 'open', value, script, fired: [], expectations: [], ...opening } as const
    const engine = startJob(job, hear, (why) => reject(new Error(why)))
  })
}
