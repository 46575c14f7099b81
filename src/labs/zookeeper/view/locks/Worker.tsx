import { listOf, who } from '../../../../kit/index.ts'
import {
  Bubble,
  Label,
  memoByValue,
  type Mood,
  Person,
  Plate,
  Server,
  StatusBadge,
  Stroke,
  useShows,
} from '../../../../ui/index.ts'
import type { ClientView, Queue } from '../../view-model/view-types.ts'
import { colorOf } from '../colors.ts'
import { clientLabel, clientText, connectionText } from '../describe.ts'
import { Key } from '../marks.tsx'
import type { LocksLayout } from './layout.ts'

interface WorkerProps {
  client: ClientView
  kind: Queue['kind']
  layout: LocksLayout
  hasKey: boolean
  /** The store has refused its latest write, or should have. */
  isLate: boolean
  /** It lists a service that has gone. */
  isOutdated: boolean
}

export function Worker(props: WorkerProps) {
  const { client, kind, layout, hasKey, isLate } = props
  const { id, status, activity, session, phase, number } = client
  const { isRoomy, step } = layout
  const { size } = layout.worker
  const isWrong = (activity === 'holding' || isLate) && session === 'expired'
  const isBusy = activity === 'holding' || activity === 'registered'
  const mood = status === 'paused' ? 'calm' : isLate || phase !== 'connected' ? 'worried' : isBusy ? 'happy' : 'calm'
  const hasList = isRoomy && activity === 'watching' && status === 'up'
  const isMute = !useShows('belief') && status === 'paused'
  const words = isMute ? ['paused'] : wordsOf(props, hasList)
  const token = hasKey && activity === 'holding' ? number : null
  const label = `${who(id)}, ${clientLabel(client, kind)}`
  return (
    <>
      <Figure {...{ id, status, activity, mood, token, isWrong, isRoomy, step, size, words, label }} />
      {hasList && <Services {...props} />}
    </>
  )
}

type FigureProps = Pick<ClientView, 'id' | 'status' | 'activity'> &
  Pick<LocksLayout, 'isRoomy' | 'step'> & {
    mood: Mood
    token: number | null
    isWrong: boolean
    size: number
    words: string[]
    label: string
  }

const Figure = memoByValue(function Figure(props: FigureProps) {
  const { id, status, activity, mood, token, isWrong, isRoomy, step, size, words, label } = props
  const color = colorOf(id)
  const beside = size * 0.3 + 12
  const text = isRoomy ? ({ x: beside, anchor: 'start', width: step - beside - 100 } as const) : { width: step - 8 }
  const top = isRoomy ? -size * 0.3 : size / 2 + 13
  const below = { y: top + (isRoomy ? 25 : 19), size: isRoomy ? 18 : 14, least: step > 320 ? 17 : 13, lines: 2 }
  const ink = { weight: activity === 'holding' ? 640 : 400, color: isWrong ? 'var(--warn)' : undefined }
  const key = isRoomy ? { x: beside + 14, y: size * 0.3 + 4, r: 15 } : { x: size * 0.3 + 4, y: size * 0.1 + 4, r: 12 }
  return (
    <Server id={id} label={label} data={{ 'data-activity': activity }}>
      <g opacity={status === 'down' ? 0.45 : 1}>
        <Person who={id} y={size / 2} {...{ size, mood }} hue={status === 'down' ? null : undefined} />
      </g>
      {status === 'paused' && <Ice size={size} />}
      <StatusBadge x={size * 0.26} y={size * -0.48} r={isRoomy ? 13 : 10} />
      <Label {...text} text={who(id)} y={top} size={isRoomy ? 22 : 18} weight={700} color={color} />
      <Label {...text} text={words} from="first" {...below} {...ink} />
      {token !== null && <Key number={token} color={color} {...key} />}
      {token !== null && isRoomy && (
        <Label text="token" x={key.x + 44} y={key.y} anchor="start" color={color} weight={600} />
      )}
    </Server>
  )
})

function wordsOf({ client, kind, layout, isLate }: WorkerProps, hasList: boolean): string[] {
  const { status, session, activity, rings } = client
  if (session === 'expired' && kind === 'register' && status === 'up') return ['alive, but\ncounted as dead', 'expired']
  if (session === 'expired' && isLate) return [layout.isRoomy ? 'wrote, believing:\n“I have the lock”' : 'wrote late']
  return hasList || (activity === 'idle' && !rings && connectionText(client) === null) ? [''] : clientText(client, kind)
}

const Ice = ({ size }: { size: number }) => (
  <g transform={`scale(${size / 100})`}>
    <Plate width={58} height={103} rx={9} fill="rgb(150 210 245 / 45%)" stroke="#7cc0ea" strokeWidth={1.5} />
    <Stroke d="M-22 -26l16 -19M-22 -14l26 -31M12 44l11 -13" color="#fff" width={2.5} />
  </g>
)

/** The services that a client knows of. */
function Services({ client: { id, knows }, layout: { spots, worker, step }, isOutdated }: WorkerProps) {
  const { x = 0, y = 0 } = spots.get(id) ?? {}
  const place = { to: { x: x + worker.size * 0.22, y: y + 6 }, shift: 16, maxWidth: step - 130 }
  const title = knows.length === 1 ? `Service “${knows[0]}”` : listOf(knows, { empty: 'No service', max: 2 })
  const note = isOutdated ? { text: '⚠\uFE0E still on my list', color: 'var(--warn)' } : { text: 'on my list' }
  return <Bubble {...place} side="right" size={step > 340 ? 18 : 14} title={title} {...note} />
}
