import { who } from '../../../../kit/index.ts'
import {
  type BubbleProps,
  Countdown,
  type Face,
  Label,
  Machine,
  Person,
  type Point,
  Server,
  type Speech,
  SpeechBubble,
  type Spot,
  useIsFreePlay,
  useScene,
  useSpeeches,
} from '../../../../ui/index.ts'
import type { FlowView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'

/** A smaller robot has no room for its name. */
const NAMED = 30

interface RobotProps {
  view: FlowView
  id: string
  /** Defaults to its spot in the plan. */
  at?: (Point & { r: number }) | undefined
  color?: string | undefined
  face?: Face | undefined
  /** Written below it. */
  title?: string | undefined
}

export function Robot({ view, id, at, color = 'var(--blue)', face = 'calm', title }: RobotProps) {
  const { layout } = useScene()
  const isFreePlay = useIsFreePlay()
  const machine = view.machines.find((one) => one.id === id)
  const spot = at ?? layout.spots.get(id)
  if (machine === undefined || spot === undefined || !('r' in spot)) return null
  const { isKilled, timeout } = machine
  const size = 2 * spot.r
  const label = describe(view, id)
  const text = size < NAMED ? '' : id === 'l1' ? 'log' : id
  const clock = { x: Math.max(spot.r * 0.8, 25) * (view.system === 'lambda' ? -1 : 1), y: spot.r * 0.55 }
  return (
    <Server {...{ id, label, spot }}>
      <Machine {...{ size, color, text }} face={isKilled ? 'asleep' : face} {...(id === 'm1' && { crowned: true })} />
      {isFreePlay && <Countdown timer={timeout ?? undefined} {...clock} />}
      {title !== undefined && <Label text={title} y={spot.r + 14} size={14} color="var(--dim)" />}
    </Server>
  )
}

type AdaProps = Pick<BubbleProps, 'side'> & { idle?: string | undefined; brief?: string }

/** The client, with her latest answer, or with `brief` in its place. Without one, she says `idle`. */
export function Ada({ side = 'above', idle, brief }: AdaProps) {
  const { layout, room } = useScene()
  const speech = useSpeeches().speechOf({ id: 'c1' })
  const plain = speech === null ? idle && (brief ?? idle) : brief
  const said: Speech | null = plain ? { title: [], text: [plain], mood: 'calm' } : speech
  const spot = layout.spots.get('c1')
  if (spot === undefined || !('height' in spot)) return null
  const { x, y, width, height } = spot
  const beside = { x: x + (side === 'left' ? -width : width) / 2, y: y - height / 4 }
  const to = side === 'above' ? { x, y: y - height / 2 } : beside
  const within = { x: 12, y: 4, width: room.width - 24, height: room.height - 8 }
  return (
    <>
      <Server id="c1" status="up" label={`${who('c1')}, client`}>
        <Person who="c1" y={height / 2} size={height} mood={speech?.mood ?? 'calm'} />
        <Label text={who('c1')} y={height / 2 + 14} size={14} weight={640} />
      </Server>
      {said && <SpeechBubble speech={said} {...{ to, side, within }} size={14} maxWidth={260} />}
    </>
  )
}

/** The spot of a person of this height who stands on `ground`. */
export function standing(x: number, ground: number, height: number): Spot {
  return { x, y: ground - height / 2, width: height / 2, height }
}
