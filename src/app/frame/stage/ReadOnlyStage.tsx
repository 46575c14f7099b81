import { memo, useMemo } from 'react'
import { formatInstant } from '../../../base/units.ts'
import { latestAnswers } from '../../../check/answers/answers.ts'
import type { StageChoice } from '../../../features/definition/pictures.ts'
import { markedFaults } from '../../../features/situation/marked-faults.ts'
import type { AnyRun, Frame } from '../../../engine/messages.ts'
import type { LabProps } from '../../../ui/lab-view.ts'
import { AnswersContext } from '../../../ui/stage/answers.ts'
import { MarkedFaultsContext } from '../../../ui/stage/figures/FaultBadges.tsx'
import { StageChoiceContext } from '../../../ui/stage/parts.tsx'
import { VerbsContext } from '../../../ui/stage/verbs/armed.ts'
import type { PageState } from '../../core/state.ts'
import { Part } from '../controls/Part.tsx'
import { doNothing, IDLE_PROPS } from './idle-props.ts'
import './read-only-stage.css'

/** A run at the instant on screen, with what has happened in it. */
export interface StagedRun extends Pick<PageState, 'stories' | 'operations' | 'violations'> {
  name: string
  value: AnyRun
  frame: Frame | null
  choice?: StageChoice
  /** For a run that has its own clock and engine. */
  own?: Partial<Pick<LabProps<unknown>, 'cursor' | 'setWindow'>>
}

export interface Shared extends Pick<LabProps<unknown>, 'cursor' | 'playing' | 'speed' | 'scale' | 'guide'> {
  study?: LabProps<unknown>['study']
  lab: NonNullable<PageState['lab']>
}

type StageProps = Shared & { run: StagedRun; frame: Frame }

const IDLE = { ...IDLE_PROPS, setWindow: doNothing, study: () => doNothing }
const NO_VERBS = { crash: false, cut: false, hasMenus: false }
const MOST_DESCRIBED = 12

/** A lab's picture of a run, only to look at. It fills the element around it. */
export const ReadOnlyStage = memo(function ReadOnlyStage({ lab, run, frame, ...props }: StageProps) {
  const { view, world } = frame
  const { at } = frame.moment
  const answers = useMemo(() => latestAnswers(lab.engine, run.operations, frame.seq), [lab, run, frame])
  const servers = props.playing ? [] : world.processes.filter(({ beside }) => beside === null).slice(0, MOST_DESCRIBED)
  return (
    <>
      <div inert className="read-only-stage">
        <Part name="This stage">
          <AnswersContext value={answers}>
            <VerbsContext value={NO_VERBS}>
              <MarkedFaultsContext value={markedFaults(lab.engine, frame, run.value, at)}>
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
