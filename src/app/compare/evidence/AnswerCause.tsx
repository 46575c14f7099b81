import { type ReactNode, useCallback, useState } from 'react'
import type { CauseDiagram } from '../../../features/cause/diagram.ts'
import type { AnswerCause as Cause, Still } from '../../../files/scenario/answer-fields.ts'
import { CauseFigure } from '../../../ui/cause/CauseFigure.tsx'
import { keepsIds } from '../../core/names.ts'
import { useStore } from '../../core/store.ts'
import { client } from '../../core/time/playback.ts'
import { Loading } from '../../frame/stage/Loading.tsx'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useLate } from '../../../ui/later.ts'
import './answer-cause.css'

interface AnswerCauseProps {
  cause: Cause
  stills: readonly Still[] | undefined
  /** The stage or the two pictures. They show on request, or if the run has no diagram. */
  children: ReactNode
}

/** On a phone's stage, the diagram's result would lie below the edge. There *Why?* opens it on the whole screen. */
const LEAST_WIDTH = 760

/** A scenario's answer, drawn as the diagram of its cause. */
export function AnswerCause({ cause, stills, children }: AnswerCauseProps) {
  const diagram = useDiagram(cause)
  const [showsStage, setShowsStage] = useState(false)
  if (innerWidth < LEAST_WIDTH) return children
  if (diagram === undefined) return <Loading />
  if (diagram === null) return children
  return (
    <>
      {showsStage ? (
        children
      ) : (
        <div className="answer-cause">
          <CauseFigure diagram={diagram} />
        </div>
      )}
      <Button className="small answer-switch" data-picture="none" onClick={() => setShowsStage(!showsStage)}>
        {showsStage ? 'Show the cause' : stills ? 'Compare the results' : 'Show the stage'}
      </Button>
    </>
  )
}

/** Undefined until the engine has answered. */
function useDiagram({ at, of }: Cause): CauseDiagram | null | undefined {
  const ask = useCallback(async () => {
    const subject = { type: 'moment', at: at ?? useStore.getState().frame?.moment.at ?? 0, of } as const
    const answer = await client.ask({ type: 'why', subject, keepsIds: keepsIds() })
    return { diagram: answer.type === 'why' ? answer.explanation.diagram : null }
  }, [at, of])
  return useLate(ask, true)?.diagram
}
