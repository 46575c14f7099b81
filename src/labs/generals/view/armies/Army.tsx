import type { Status } from '../../../../kit/index.ts'
import {
  Bubble,
  hueColor,
  memoByValue,
  Move,
  type Point,
  Server,
  StagePart,
  StatusBadge,
  useScene,
} from '../../../../ui/index.ts'
import type { ArmiesView, PersonView } from '../../view-model/view-types.ts'
import { armyName } from '../../view-model/describe.ts'
import { Tent } from '../figures/Buildings.tsx'
import { Doubt } from '../figures/Doubt.tsx'
import { Warrior } from '../figures/Warrior.tsx'
import { Cage } from './Enemy.tsx'
import { groundAt, roadAt, type Terrain } from './terrain.ts'

interface ArmyProps extends Pick<ArmiesView, 'words' | 'spare' | 'arrived'> {
  /** Only one army attacks. */
  isAlone: boolean
  terrain: Terrain
  id: 'A1' | 'A2'
  label: string
  status: Status
  standing: string
  decision: PersonView['decision']
}

const ABANDONED = { mood: 'worried', does: null } as const

/** A general with its soldiers, its tent and its thoughts. An army that attacks marches down the road. */
export const Army = memoByValue(function Army(props: ArmyProps) {
  const { terrain, id, label, status, decision } = props
  const { width, peak, size, narrow } = terrain
  const home = useScene().layout.spots.get(id) ?? { x: 0, y: 0 }
  const [side, hue] = id === 'A1' ? [-1, 1] : [1, 2]
  const marches = decision === 'attack'
  const isBeaten = marches && props.isAlone
  const front = peak * (marches ? 0.66 : narrow ? 0.94 : 1)
  const at = (distance: number, heightAt = roadAt) => {
    const x = width / 2 + side * distance
    return { x: x - home.x, y: heightAt(terrain, x) + 4 * size - home.y }
  }
  const tent = at(narrow ? peak * 1.2 : peak + 170 * size, groundAt)
  const general = at(front)
  const pose = { hue, facing: side < 0 ? 'right' : 'left', does: marches ? 'attack' : null } as const
  return (
    <>
      <Server id={id} label={label}>
        <g style={{ color: hueColor(hue) }} opacity={status === 'down' ? 0.35 : 1}>
          <Tent {...tent} size={size * (narrow ? 0.6 : 1)} />
          {(narrow ? [1] : [3, 2, 1]).map((rank) => (
            <Move key={rank} {...at(front + (24 + rank * 66) * size)}>
              <Warrior rank="soldier" size={88 * size} hair={rank} mood={isBeaten ? 'worried' : 'calm'} {...pose} />
            </Move>
          ))}
          <Move {...general}>
            <Warrior rank="general" size={156 * size} hair={hue} {...pose} {...(props.isAlone && ABANDONED)} />
          </Move>
        </g>
        <StatusBadge x={general.x + 34 * size} y={general.y - 150 * size} />
      </Server>
      {isBeaten && !narrow && <Volley terrain={terrain} side={side} />}
      <StagePart name="thoughts">
        <Speech {...props} x={general.x + home.x} y={general.y + home.y - 194 * size} isBeaten={isBeaten} />
      </StagePart>
    </>
  )
})

/** What a general says. One who attacks alone because its last message was lost shows its doubt. */
function Speech(props: ArmyProps & Point & { isBeaten: boolean }) {
  const { terrain, id, status, decision, arrived, x, y, isBeaten } = props
  const { width, height, size, narrow } = terrain
  const [side, hue] = id === 'A1' ? [-1, 1] : [1, 2]
  if (isBeaten && status === 'up' && size > 0.7 && arrived % 2 === hue - 1) {
    const from = { x: x - side * 22 * size, y: y + 12 * size }
    const place = { x: x + side * 64 * size, y: y - 106 * size, size: size * 0.86, from }
    const title = `I cannot tell if ${arrived === 1 ? 'my reply' : nameOf(arrived + 1)}…`
    return <Doubt {...place} title={title} cases={fatesOf(hue)} />
  }
  return (
    <Bubble
      to={{ x, y }}
      title={`${armyName(id)} ${titleOf(props, narrow)}`}
      text={status === 'down' || decision === undefined ? undefined : thoughtOf(props)}
      size={size > 0.85 ? 18 : 14}
      shift={side * (decision === 'attack' ? 90 : -30) * size}
      within={{ x: side < 0 ? 6 : width / 2 + 3, y: 6, width: width / 2 - 9, height }}
      hue={hue}
      color={isBeaten ? 'var(--warn)' : undefined}
    />
  )
}

/** The two things that can have happened to a messenger. */
const fatesOf = (hue: number) => ({
  arrived: (
    <g style={{ color: hueColor(3 - hue) }}>
      <Tent x={26} size={0.44} />
      <Warrior rank="messenger" x={-40} size={66} hue={hue} mood="happy" />
    </g>
  ),
  'was captured': <Cage hue={hue} size={0.58} />,
})

function titleOf(props: ArmyProps, isShort: boolean): string {
  const { status, standing, decision, isAlone } = props
  if (status !== 'up') return `is ${status}`
  if (decision === 'attack' && isAlone) return isShort ? 'is beaten' : 'attacks alone'
  if (decision !== 'open') return standing
  const { last, needs } = mailOf(props)
  return last < needs ? 'is not sure' : 'will attack'
}

const nameOf = (n: number): string => ['the order', 'the reply'][n - 1] ?? `message ${n}`

/** The number of the last message that a general has, and of the one that it needs in order to attack. */
function mailOf({ id, words, spare, arrived }: ArmyProps) {
  const parity = id === 'A1' ? 0 : 1
  const lastOf = (count: number) => (count % 2 === parity ? count : count - 1)
  return { last: lastOf(arrived), needs: Math.max(parity, lastOf(words) - 2 * spare) }
}

/** What a general knows. It cannot see what became of its own last message. */
function thoughtOf(props: ArmyProps): string {
  const { words, decision } = props
  const { last, needs } = mailOf(props)
  const isWaiting = decision === 'open'
  if (last < needs) return isWaiting ? `I go only if ${nameOf(needs)} arrives.` : `I never got ${nameOf(needs)}.`
  if (last === words) return 'I have the last message.'
  if (last <= 0) return 'Will my order get through?'
  return isWaiting ? `I have ${nameOf(last)}, so I go at dawn.` : `I could not know if ${nameOf(last + 1)} arrived!`
}

/** The enemy's arrows, on their way to an army that attacks alone. */
function Volley({ terrain: { width, floor, size }, side }: { terrain: Terrain; side: number }) {
  return [0, 1, 2].map((i) => (
    <g
      key={i}
      transform={`translate(${width / 2 + side * size * (192 - 6 * i)} ${floor - size * (196 - 32 * i)}) scale(${side * size} ${size}) rotate(${14 + i * 7})`}
    >
      <path d="M-22 -1.5h40v3h-40z" fill="#6b4a30" />
      <path d="M27 0 15 -5.5v11zM-14 0l-7 -6h-8l6 6 -6 6h8z" fill="#343a4d" />
    </g>
  ))
}
