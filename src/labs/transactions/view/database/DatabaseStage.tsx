import { memo } from 'react'
import { hueColor, type LookOf, onDemand, Scene, StagePart, useLayout, usePicture } from '../../../../ui/index.ts'
import { fit } from '../marks.tsx'
import { Arrows } from './Arrows.tsx'
import { Board } from './Board.tsx'
import { Lanes } from './lanes/Lanes.tsx'
import type { DatabaseProps, PartProps } from './props.ts'
import { hueOf, roomLayout } from './room-layout.ts'
import { isWard, onCall } from './Roster.tsx'
import { Session } from './Sessions.tsx'
import { Statements } from './Statements.tsx'
import { Backdrop, Patient } from './Ward.tsx'
import { factsOf } from '../../view-model/message-facts.ts'
import { hasLeft } from './speech.ts'

const least = (narrow: boolean) => (narrow ? { width: 370, height: 390 } : { width: 860, height: 330 })

const Ladder = onDemand(async () => (await import('./Ladder.tsx')).Ladder)
const Precedence = onDemand(async () => (await import('./lanes/Precedence.tsx')).Precedence)

export function DatabaseStage(props: DatabaseProps) {
  const picture = usePicture()
  if (picture === 'conflicts') return <Precedence {...props} />
  return picture === 'ladder' ? <Ladder {...props} /> : <SessionsStage {...props} />
}

/** The sessions as people on both sides of the table, and below them their statements and dependencies. */
function SessionsStage(props: DatabaseProps) {
  const { database, dispatch } = props
  const sessions = [...new Set(database.ring.nodes.map(({ session }) => session))]
  const ward = isWard(database)
  const hasLocks = usePicture() === 'timeline' && database.method === 'locks' && !ward
  const layOut = useLayout(roomLayout, sessions, ward, hasLocks)
  const gone = database.sessions.flatMap(({ id }) => (hasLeft(database, id) ? id : [])).join()
  const state = JSON.stringify(database)
  return (
    <Scene
      {...props}
      label="Sessions, the table between them, and the dependencies of their transactions"
      className="tx-stage"
      layout={layOut}
      least={least}
      cuts="none"
      message={lookOf}
      under={(layout) => <Backdrop layout={layout} gone={gone} isDark={ward && onCall(database).length === 0} />}
    >
      {(layout) => <Picture {...{ database, layout, dispatch, state }} />}
    </Scene>
  )
}

/** Every frame brings a new view, so `state` says whether it has changed. */
const Picture = memo(
  function Picture({ database, layout, dispatch }: PartProps & Pick<DatabaseProps, 'dispatch'> & { state: string }) {
    const props = { database, layout }
    const isRoomy = layout.isWard && !layout.narrow
    const hasLanes = (usePicture() === 'timeline' && !layout.narrow) || isRoomy
    return (
      <>
        <StagePart name="rows">
          <Board {...props} />
        </StagePart>
        {isRoomy && (
          <StagePart name="patient">
            <Patient {...props} />
          </StagePart>
        )}
        {layout.seats.map((seat) => {
          const session = database.sessions.find(({ id }) => id === seat.id)
          return session && <Session key={seat.id} {...{ seat, session }} {...props} />
        })}
        {hasLanes ? (
          <Lanes {...props} dispatch={dispatch} />
        ) : (
          <>
            <Statements {...props} dispatch={dispatch} />
            <StagePart name="arrows">
              <Arrows {...props} />
            </StagePart>
          </>
        )}
      </>
    )
  },
  (a, b) => a.state === b.state && a.layout === b.layout && a.dispatch === b.dispatch,
)

/** A statement shows its first word, and its answer is outlined. */
const lookOf: LookOf = ({ label, facts, from, to }) => {
  const { result } = factsOf({ facts })
  const isAnswer = from === 'db'
  return {
    text: result ? { refused: 'refused', rows: 'answer', ok: 'ok' }[result] : fit(label.split(/[ :]/)[0] ?? '', 10),
    color: hueColor(hueOf(isAnswer ? to : from)),
    hollow: isAnswer,
  }
}
