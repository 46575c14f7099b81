import { useLayoutEffect, useMemo } from 'react'
import type { CauseDiagram } from '../../../features/cause/diagram.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import { showsAction } from '../../../features/move/drawn.ts'
import { arrivalHandle, type Handle } from '../../../features/move/handle.ts'
import type { Fitted } from '../../../ui/cause/fit.ts'
import { useWhy } from '../../core/answers/ask.ts'
import { useStore } from '../../core/store.ts'
import { Handles } from './Handles.tsx'
import { letGo, useMove } from './move-controller.ts'
import { OutcomeStrip } from './OutcomeStrip.tsx'
import { trackOf } from './track.ts'
import { useActionHandles } from './use-action-handles.ts'

interface CauseHandlesProps {
  /** The drawing of the unmoved run. Its lanes and its scale stand still. */
  fitted: Fitted
  /** The diagram of the moved run, if there is one. */
  moved: CauseDiagram | null
  subject: Subject
  actions: readonly Handle[]
}

/** What *Why?* adds to its figure: the handles, and the diagram of the moved run once one has been moved. */
export function useCauseHandles(diagram: CauseDiagram | null) {
  const actions = useActionHandles()
  const subject = useWhy((s) => s.subject)
  // In a talk, each click adds a step.
  const isPresenting = useStore((s) => s.presenting !== null)
  const moved = useMove(({ picture }) => (picture !== null && 'diagram' in picture ? picture.diagram : null))
  useLayoutEffect(() => () => letGo('why'), [diagram])
  const grip = useMove((s) => s.grip)
  const grips = useMemo(() => {
    const drawn = moved ?? diagram
    const resting = actions?.filter((one) => drawn && showsAction(drawn, one)) ?? []
    return moved && grip ? [...resting, grip] : resting
  }, [actions, diagram, moved, grip])
  if (actions === null || isPresenting) return { moved: null, handles: undefined }
  const handles = (fitted: Fitted) => subject && <CauseHandles {...{ fitted, moved, subject, actions }} />
  return { moved, grips, handles }
}

function CauseHandles({ fitted, moved, subject, actions: all }: CauseHandlesProps) {
  const track = useMemo(() => trackOf(fitted), [fitted])
  const diagram = moved ?? fitted.layout.sheet.diagram
  const { lanes, arrows, marks } = diagram
  const actions = all.filter((one) => showsAction(diagram, one))
  const ids = lanes.map(({ ids: [id = ''] }) => id)
  const arrivals = arrows.flatMap(({ id, label, from, to, sent, ended, fate }) =>
    fate === 'arrived'
      ? arrivalHandle({ id, label, from: ids[from] ?? '', to: ids[to] ?? '', sentAt: sent.at, endedAt: ended.at })
      : [],
  )
  const events = [...arrows.flatMap(({ sent, ended }) => [sent, ended]), ...marks.map(({ when }) => when)]
  const action = actions.findLast(({ on }) => on.some((id) => track.across(id) !== undefined))
  const hint = `Drag ${action ? `the ${action.word.includes(' ') ? 'request' : action.word} or ` : ''}the tip of an arrow to another time.`
  return (
    <>
      <OutcomeStrip
        place="why"
        track={track}
        row={[8, fitted.scale * fitted.layout.width - 8]}
        hint={arrivals.length > 0 && !track.isUpright ? hint : undefined}
      />
      <Handles
        place="why"
        track={track}
        handles={[...actions, ...arrivals]}
        events={events.map(({ at }) => at)}
        drawn={{ subject, lanes: ids, isMoved: moved !== null }}
      />
    </>
  )
}
