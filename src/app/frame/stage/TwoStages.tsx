import { memo, type ReactNode, useMemo, useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import { latestAnswers } from '../../../check/answers/answers.ts'
import type { StageChoice } from '../../../contract/definition/pictures.ts'
import { markedFaults } from '../../../contract/situation/marked-faults.ts'
import type { AnyRun, Frame } from '../../../engine/messages.ts'
import type { Pair } from '../../../files/comparison/comparison.ts'
import { Segments } from '../../../ui/controls/Segments.tsx'
import type { LabProps } from '../../../ui/lab-view.ts'
import { AnswersContext } from '../../../ui/stage/answers.ts'
import { MarkedFaultsContext } from '../../../ui/stage/figures/FaultBadges.tsx'
import { StageChoiceContext } from '../../../ui/stage/parts.tsx'
import { VerbsContext } from '../../../ui/stage/verbs/armed.ts'
import type { PageState } from '../../core/state.ts'
import { Part } from '../controls/Part.tsx'
import { Loading } from './Loading.tsx'
import './two-stages.css'

/** A run at the instant on screen, with what has happened in it. */
export interface StagedRun extends Pick<PageState, 'stories' | 'operations' | 'violations'> {
  name: string
  value: AnyRun
  frame: Frame | null
  choice?: StageChoice
  /** For a run that has its own clock and engine. */
  own?: Partial<Pick<LabProps<unknown>, 'cursor' | 'setWindow'>>
}

interface Shared extends Pick<LabProps<unknown>, 'cursor' | 'playing' | 'speed' | 'scale' | 'guide'> {
  study?: LabProps<unknown>['study']
  lab: NonNullable<PageState['lab']>
}

interface TwoStagesProps extends Shared {
  runs: Pair<StagedRun>
  /** What stands beside each name, and below each stage. */
  tools?: Pair<ReactNode>
  results?: Pair<ReactNode>
  /** Hides the second stage. */
  cover?: ReactNode
  /** The stage to open with, where only one fits. */
  opensOn?: 0 | 1
}

/** Two runs of one lab on stages of the same size, to look at. Where only one fits, a switch flips between them. */
export function TwoStages({ runs, tools, results, cover, opensOn = 1, ...shared }: TwoStagesProps) {
  const [front, setFront] = useState(`${opensOn}`)
  const options = runs.map(({ name }, i) => ({ value: `${i}`, label: name }))
  return (
    <div className="two-stages">
      <div className="two-stages-switch">
        <Segments label="Stage" options={options} value={front} onChange={(one) => setFront(one)} />
      </div>
      {([0, 1] as const).map((i) => {
        const run = runs[i]
        const over = i === 1 && cover
        return (
          <section key={i} aria-label={run.name} data-front={front === `${i}` || undefined}>
            <h3 title={run.name}>{run.name}</h3>
            <div className="two-stages-tools" data-picture="none">
              {tools?.[i]}
            </div>
            <div className="two-stages-slot">
              {over || (run.frame === null ? <Loading /> : <Stage {...shared} run={run} frame={run.frame} />)}
            </div>
            <div className="two-stages-result">{!over && results?.[i]}</div>
          </section>
        )
      })}
    </div>
  )
}

const nothing = (): void => undefined
const IDLE = {
  selected: null,
  onSelect: nothing,
  onOpenMenu: nothing,
  dispatch: nothing,
  setWindow: nothing,
  study: () => nothing,
}
const NO_VERBS = { crash: false, cut: false, hasMenus: false }
const MOST_DESCRIBED = 12

const Stage = memo(function Stage({ lab, run, frame, ...props }: Shared & { run: StagedRun; frame: Frame }) {
  const {
    view,
    world,
    moment: { at },
  } = frame
  const answers = useMemo(() => latestAnswers(lab.engine, run.operations, frame.seq), [lab, run, frame])
  const servers = props.playing ? [] : world.processes.filter(({ beside }) => beside === null).slice(0, MOST_DESCRIBED)
  return (
    <>
      <div inert>
        <Part name="This stage">
          <AnswersContext value={answers}>
            <VerbsContext value={NO_VERBS}>
              <MarkedFaultsContext value={markedFaults(lab.engine, world, run.value, at)}>
                <StageChoiceContext value={run.choice}>
                  <lab.view.Stage {...{ view, world, at }} {...IDLE} {...props} {...run.own} />
                </StageChoiceContext>
              </MarkedFaultsContext>
            </VerbsContext>
          </AnswersContext>
        </Part>
      </div>
      <ul className="visually-hidden" aria-label={`At ${formatInstant(at)}`}>
        {servers.map(({ id }) => (
          <li key={id}>{lab.view.describe(view, world, id)}</li>
        ))}
      </ul>
    </>
  )
})
