import { who } from '../../../../kit/index.ts'
import {
  answerBubble,
  Bubble,
  type BubbleProps,
  Countdown,
  type Face,
  Label,
  Machine,
  Mark,
  memoByValue,
  Person,
  type Point,
  Server,
  useAnswer,
  useIsFreePlay,
  useScene,
} from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'

/** A smaller robot has no room for its name. */
const NAMED = 30

/** In a close row of robots, the stopwatch would cover a name. */
const watchAt = (r: number, isInRow: boolean): Point =>
  isInRow ? { x: 0, y: -r - 34 } : { x: Math.max(r * 0.8, 25), y: r * 0.55 }

const Figure = memoByValue(Machine)

interface RobotProps {
  view: FlowView
  id: string
  /** Defaults to its spot in the plan. */
  at?: (Point & { r: number }) | undefined
  color?: string | undefined
  face?: Face | undefined
  /** Written below it. */
  title?: string | undefined
  /** The machine is drawn elsewhere too, for another of its tasks. */
  isRepeat?: boolean
}

export function Robot({ view, id, at, color = 'var(--blue)', face = 'calm', title, isRepeat = false }: RobotProps) {
  const { layout, room, open } = useScene()
  const isFreePlay = useIsFreePlay()
  const machine = view.machines.find((one) => one.id === id)
  const spot = at ?? layout.spots.get(id)
  if (machine === undefined || spot === undefined || !('r' in spot)) return null
  const { status, isKilled, timeout } = machine
  const [size, label] = [2 * spot.r, describe(view, id)]
  const isInRow = !room.narrow && (view.system === 'lambda' || (view.system === 'stream' && spot.r < 20))
  const figure = (
    <>
      <Figure
        {...{ size, color, status }}
        face={isKilled ? 'asleep' : face}
        text={size < NAMED ? '' : id === 'l1' ? 'log' : id}
        {...(id === 'm1' && { crowned: true })}
      />
      {isFreePlay && !isRepeat && <Countdown timer={timeout ?? undefined} {...watchAt(spot.r, isInRow)} />}
      {title !== undefined && <Label text={title} y={spot.r + 14} size={14} color="var(--dim)" />}
    </>
  )
  const openMenu = (element: Element) => {
    const { right, top } = element.getBoundingClientRect()
    open(id, { x: right, y: top })
  }
  return isRepeat ? (
    <Mark id={id} label={label} at={spot} onPress={openMenu}>
      {figure}
    </Mark>
  ) : (
    <Server {...{ id, status, label, spot }}>{figure}</Server>
  )
}

/** The client, with her latest answer. Without one, she says `idle`. */
export function Ada({ side = 'above', idle }: Pick<BubbleProps, 'side'> & { idle?: string | undefined }) {
  const { layout, room } = useScene()
  const answer = useAnswer('c1')
  const spot = layout.spots.get('c1')
  if (spot === undefined || !('height' in spot)) return null
  const { x, y, width, height } = spot
  const beside = { x: x + (side === 'left' ? -width : width) / 2, y: y - height / 4 }
  return (
    <>
      <Server id="c1" status="up" label={`${who('c1')}, client`}>
        <Person
          who="c1"
          y={height / 2}
          size={height}
          mood={answer === null ? 'calm' : answer.promise === 'kept' ? 'happy' : 'worried'}
        />
        <Label text={who('c1')} y={height / 2 + 14} size={14} weight={640} />
      </Server>
      {(answer !== null || idle !== undefined) && (
        <Bubble
          {...(answer === null ? { text: idle } : answerBubble(answer))}
          to={side === 'above' ? { x, y: y - height / 2 } : beside}
          side={side}
          size={14}
          maxWidth={260}
          within={{ x: 12, y: 4, width: room.width - 24, height: room.height - 8 }}
        />
      )}
    </>
  )
}

/** The spot of a person of this height who stands on `ground`. */
export const standing = (x: number, ground: number, height: number) => ({
  x,
  y: ground - height / 2,
  width: height / 2,
  height,
})
