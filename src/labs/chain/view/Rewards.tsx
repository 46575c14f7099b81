import { percent } from '../../../kit/index.ts'
import {
  type Box,
  Card,
  clamp,
  DiagramStage,
  Label,
  type LabProps,
  Machine,
  Outdoors,
  type Room,
  StagePart,
  Stroke,
  useShows,
} from '../../../ui/index.ts'
import type { ChainView } from '../view-model/view-types.ts'
import { ATTACKER, count, Gear, SHARED } from './marks.tsx'
import { leastRoom } from './mine/layout.ts'

function layOut(room: Room) {
  const width = Math.min(1160, room.width - (room.narrow ? 12 : 36))
  const height = Math.min(440, room.height - 20)
  const card = { x: (room.width - width) / 2, y: (room.height - height) / 2, width, height }
  const robot = room.narrow ? 0 : Math.min(76, height * 0.2)
  const tall = (height - 86) / 2
  const left = robot * 1.5 + 14
  const band = { x: card.x + left, width: width - left - 16, height: tall }
  const shares = { ...band, y: card.y + height - 78, height: 70 }
  return { card, robot, upper: { ...band, y: card.y + 6 }, lower: { ...band, y: card.y + 6 + tall }, shares }
}

/** Every block that the last node and the others have found, which of them are stale, and the shares of the rest. */
export function Rewards(props: LabProps<ChainView>) {
  const { nodes, config, height, counted, stale, ownStale } = props.view
  const { id = '', share = 0, earned = 0 } = nodes.at(-1) ?? {}
  const expected = Math.round(props.at / config.spacing)
  const own = Math.round((earned * height) / Math.max(1, counted))
  const fair = Math.round(expected * share)
  // The scale depends on the time only, so that runs can be compared.
  const most = Math.max(1, expected * 0.82, height + stale - own - ownStale, own + ownStale)
  const others = { name: 'The others', kept: height - own, stale: Math.max(0, stale - ownStale) }
  const found = (own + ownStale) / Math.max(1, height + stale)
  return (
    <DiagramStage of={props} className="chain" label={`The blocks that ${id} has earned`} least={leastRoom}>
      {(room) => {
        const { card, robot, upper, lower, shares } = layOut(room)
        return (
          <>
            <Outdoors width={room.width} height={room.height} horizon={room.height * 0.8} />
            <Card {...card} />
            <Found box={upper} name={id} kept={own} stale={ownStale} {...{ most, robot, fair }} />
            <Found box={lower} {...others} {...{ most, robot }} />
            <Shares box={shares} {...{ id, share, found }} kept={own / Math.max(1, height)} />
          </>
        )
      }}
    </DiagramStage>
  )
}

interface FoundProps extends Record<'kept' | 'stale' | 'most' | 'robot', number> {
  box: Box
  name: string
  /** What the selfish miner would have earned honestly. */
  fair?: number
}

/** One square for each block. */
function Found({ box, name, kept, stale, most, robot, fair }: FoundProps) {
  const isSorted = useShows('earned')
  const top = box.y + 30
  const room = box.height - 36
  const rows = Math.max(1, Math.floor(Math.sqrt((most * room) / box.width)))
  const step = Math.min(room / rows, box.width / Math.ceil(most / rows))
  const squares = (from: number, length: number, side: number) =>
    Array.from({ length }, (_, n) => {
      const x = box.x + Math.floor((from + n) / rows) * step
      const y = top + ((from + n) % rows) * step
      return `M${x.toFixed(1)} ${y.toFixed(1)}h${side}v${side}h${-side}z`
    }).join('')
  const color = fair === undefined ? SHARED : ATTACKER
  const [solid, hollow] = isSorted ? [kept, stale] : [kept + stale, 0]
  const text = isSorted
    ? [
        `${name}: ${count(kept)} blocks in the chain, ${count(stale)} stale`,
        `${name}: ${count(kept)} kept, ${count(stale)} stale`,
      ]
    : `${name} found ${count(solid)} blocks`
  const mark = box.x + ((fair ?? 0) / rows) * step
  const after = Math.max(mark, box.x + Math.ceil((kept + stale) / rows) * step) + 10
  return (
    <>
      {robot > 0 && (
        <g transform={`translate(${box.x - robot * 0.85} ${box.y + box.height * 0.58})`}>
          <Machine size={robot} text={fair === undefined ? '' : name} color={color} status="up" />
          <Gear size={robot} isMasked={fair !== undefined} />
        </g>
      )}
      <Label text={text} x={box.x} y={box.y + 14} anchor="start" width={box.width} size={20} weight={700} />
      <path d={squares(0, solid, step * 0.8)} fill={color} />
      <path d={squares(solid, hollow, step * 0.76)} fill="var(--grey-soft)" stroke="var(--dim)" strokeWidth={0.7} />
      {fair !== undefined && (
        <StagePart name="honest">
          <Stroke d={`M${mark - 1} ${top - 4}v${rows * step + 6}H${after}`} color="var(--ink)" width={3} />
          <Label
            text={[`honest mining: ${count(fair)} blocks`, `if honest: ${count(fair)}`]}
            x={after + 4}
            y={top + rows * step - 6}
            anchor="start"
            width={box.x + box.width - after}
            size={19}
            weight={700}
          />
        </StagePart>
      )}
    </>
  )
}

/** The selfish miner's share, against a mark at its share of the hash power. */
function Shares(props: { box: Box; id: string } & Record<'share' | 'found' | 'kept', number>) {
  const { box, id, share, found, kept } = props
  const [part, of] = useShows('earned') ? [kept, 'the chain'] : [found, 'all found']
  const x = box.x + box.width * share
  const nameX = clamp(x, box.x + 96, box.x + box.width - 96)
  const bar = { y: box.y + 2, height: 40 }
  const text = [`${id} has ${percent(Math.round(part * 100) / 100)} of ${of}`, percent(Math.round(part * 100) / 100)]
  const width = box.width * Math.min(part, share) - 12
  return (
    <>
      <rect {...bar} x={box.x} width={box.width} rx={6} fill={SHARED} />
      <rect {...bar} x={box.x} width={box.width * part} rx={6} fill={ATTACKER} stroke="var(--panel)" strokeWidth={2} />
      <Label
        text={width > 60 ? text : text.slice(0, 1)}
        x={box.x + 8 + (width > 60 ? 0 : box.width * Math.max(part, share))}
        y={bar.y + 20}
        anchor="start"
        width={width > 60 ? width : box.width / 1.5}
        size={22}
        weight={700}
        className="on"
      />
      <path d={`M${x} ${bar.y - 4}v52`} stroke="var(--ink)" strokeWidth={3} />
      <Label text={`${percent(share)} of the hash power`} x={nameX} y={bar.y + 60} size={16} weight={640} />
    </>
  )
}
