import { memo, useId } from 'react'
import type { ProcessId } from '../../../../kit/index.ts'
import { type DotLook, FaultBadges, Server, SideSign, useShows } from '../../../../ui/index.ts'
import { valueIn } from '../../protocol/stamps.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { beliefColour, litBelief, newestColour } from '../colours.ts'
import { describeServer } from '../describe.ts'
import type { PartProps } from '../picture-props.ts'
import { Light } from './Dusk.tsx'
import { handOf, letterX, letterY } from './layout.ts'
import { marksOf } from './marks.ts'
import { Departed, type Face, Glyph, Seat } from './Seat.tsx'
import { Outbox } from '../state/Mail.tsx'
import { mistakenIn } from '../state/places.ts'

/** A smaller server's plate has no room for a name. */
const LEAST_NAMED = 14
/** A smaller one has room for two digits, but not for the letter before them. */
const LEAST_LETTERED = 17
/** Between smaller ones, the letter of a side has no room. */
const LEAST_SIGNED = 11

const nameOf = (id: ProcessId, r: number): string =>
  r < LEAST_NAMED ? '' : r < LEAST_LETTERED && id.length > 2 ? id.slice(1) : id

function heardBy({ id, knows, news }: ServerView, { view, subject }: PartProps, isLit: boolean): Face['heard'] {
  if (view.newcomer !== null && id !== view.newcomer.id) return isLit ? 'newcomer' : null
  return knows && subject === 'news' ? 'newest' : news !== null || isLit ? 'other' : null
}

/** Each server in the colour of its news. */
export function Servers(props: PartProps) {
  const { view, layout, inquiry } = props
  const belief = litBelief(props)
  const marks = marksOf(props)
  const showsCopies = useShows('copies') && view.newcomer === null && layout.clearing !== null
  const mistaken = mistakenIn(view)
  const light = useId()
  return (
    <>
      <Light id={light} colour={belief ? beliefColour(belief) : newestColour(view)} />
      {view.servers.map((server, i) => {
        const { id, status, phase, news, copiesLeft, reputed } = server
        const { x = 0, r = 0 } = layout.places.get(id) ?? {}
        const mark = marks[i] as DotLook
        const isSuspect = inquiry?.target === id && server.suspectedBy > 0
        const hasOutbox = copiesLeft > 0 || (news !== null && props.subject === 'news' && layout.isGroup)
        return (
          <Robot
            key={id}
            {...{ id, status, phase, reputed, r, light }}
            label={describeServer(view, id)}
            name={nameOf(id, r)}
            news={news === null ? undefined : valueIn(news)}
            {...mark}
            isRobot={layout.isGroup}
            heard={heardBy(server, props, mark.glows)}
            isWorried={isSuspect || mistaken.includes(server)}
            isTelling={copiesLeft > 0}
            glows={mark.glows && (belief !== null || copiesLeft > 0)}
            copies={showsCopies && hasOutbox ? copiesLeft : null}
            mostCopies={view.settings.mostCalls}
            side={layout.hasLetters ? view.sides.findIndex(({ ids }) => ids.includes(id)) : -1}
            hand={handOf(x, layout.field)}
            signX={letterX(layout, id)}
          />
        )
      })}
    </>
  )
}

/** Plain values only, so that a mark is redrawn only when it changes. */
interface RobotProps extends Face, DotLook {
  id: ProcessId
  label: string
  phase: string
  reputed: string
  news: string | undefined
  /** The id of the glow's gradient. */
  light: string
  isRobot: boolean
  /** The copies of its news that it has left to send. Null hides its tray. */
  copies: number | null
  mostCopies: number
  hand: number
  /** The index of its side, if that needs a letter; otherwise −1. */
  side: number
  signX: number
}

const Robot = memo(function Robot(props: RobotProps) {
  const { id, label, phase, reputed, news, glows, light, isRobot, side, signX, ...face } = props
  const { r } = face
  const Figure = phase === 'left' ? Departed : Seat
  return (
    <Server {...{ id, label }} data={{ 'data-believed': reputed, 'data-phase': phase, 'data-news': news }}>
      {glows && <circle r={r * 2.3} fill={`url(#${light})`} pointerEvents="none" />}
      {props.copies !== null && (
        <Outbox left={props.copies} of={props.mostCopies} r={r} colour={face.colour} hand={props.hand} />
      )}
      {isRobot ? <Figure {...face} isSpent={props.copies === 0} /> : <Glyph {...face} />}
      <FaultBadges id={id} size={2 * r} />
      {side >= 0 && r >= LEAST_SIGNED && <SideSign side={side} x={signX} y={letterY(r)} />}
    </Server>
  )
})
