import { range, scaleLinear } from 'd3'
import { percent } from '../../../../kit/index.ts'
import { type Cell, Chart, Label, middleOf, Stroke, TableStage, useShows } from '../../../../ui/index.ts'
import { selfishShare } from '../../studies/odds.ts'
import { ATTACKER, type BlockLook, Cube, SHARED } from '../marks.tsx'
import { AxisName, plotBox, Sheet, type SheetProps } from './Sheet.tsx'

const RULES = [
  { own: 3, others: 1, state: 'Two or more ahead', move: 'Keep the lead secret' },
  { own: 3, others: 2, state: 'One ahead', move: 'Publish all, and win' },
  { own: 1, others: 1, state: 'Level', move: 'Publish, and race' },
  { own: 1, others: 2, state: 'Behind', move: 'Switch to their branch' },
]

const branch = (length: number, color: string, look: BlockLook): Cell => ({
  room: [5, 2],
  draw: (box, size) =>
    range(length).map((n) => (
      <g key={n} transform={`translate(${middleOf(box).x + (n - 1) * 1.6 * size} ${middleOf(box).y + 1})`}>
        <Cube width={1.2 * size} height={1.2 * size} color={color} look={look} />
      </g>
    )),
})

/** A selfish miner's answer to a block of the others, for each lead that is left. */
export const Strategy = (props: SheetProps) => (
  <TableStage
    of={props}
    className="chain"
    title="The others have found a block. Where does that leave the selfish miner?"
    heads={['', 'The others', 'The selfish miner', 'Its move']}
    rows={RULES.map(({ own, others, state, move }) => ({
      cells: [state, branch(others, SHARED, 'valid'), branch(own, ATTACKER, 'secret'), { text: move, color: ATTACKER }],
    }))}
    foot={{ text: 'When it finds a block itself: publish it if it wins a tie, and otherwise hide it' }}
  />
)

const format = (part: number) => percent(part, 0)
const LEGEND = { x: 60, anchor: 'start', weight: 640 } as const
const POWERS = range(46).map((n) => n / 100)

/** The outline of the area between both curves, from where they cross. */
function gainsOf(even: number, gamma: number) {
  const powers = [even, ...POWERS.filter((power) => power > even)]
  return [
    ...powers.map((power) => [power, selfishShare(power, gamma)] as const),
    ...powers.toReversed().map((power) => [power, power] as const),
  ]
}

/** A selfish miner's share of the chain for each share of the hash power, and what it got in this run. */
export function Shares(props: SheetProps) {
  const { share = 0, earned = 0 } = props.view.nodes.at(-1) ?? {}
  const got = earned / Math.max(1, props.view.counted)
  const gamma = useShows('ties', false) ? 0.5 : 0
  const even = (1 - gamma) / (3 - 2 * gamma)
  const title = `Share of the chain, if ${gamma === 0 ? 'none' : 'half'} of the others join the selfish miner in a tie`
  const legend = [
    ['┅ honest mining', 'var(--ok)'],
    ['━ selfish mining, by formula', ATTACKER],
    ...(gamma === 0 ? [[`● this run: ${format(got)}`, 'var(--ink)'] as const] : []),
  ] as const
  return (
    <Sheet of={props} title={title}>
      {(room) => (
        <>
          <Chart
            box={plotBox(room, 8)}
            label={`Selfish mining gains above ${format(even)} of the hash power`}
            fontSize={15}
            x={{ scale: scaleLinear([0, Math.max(0.45, share)], []), format }}
            y={{ scale: scaleLinear([0, Math.max(0.7, got)], []), format }}
          >
            {({ x, y, path }) => (
              <>
                <path d={path(gainsOf(even, gamma))} fill={ATTACKER} opacity={0.2} />
                <path className="chain-safe" d={path(POWERS.map((power) => [power, power]))} />
                <Stroke
                  d={path(POWERS.map((power) => [power, selfishShare(power, gamma)]))}
                  color={ATTACKER}
                  width={3.5}
                />
                <path d={`M${x(even)} ${y(0)}V${y(even)}`} stroke="var(--ink)" strokeWidth={2} />
                <Label
                  text={`pays from ${format(even)} on`}
                  x={x(even) + 8}
                  y={y(even / 2)}
                  anchor="start"
                  width={room.width - x(even) - 8}
                  lines={2}
                  size={18}
                  weight={700}
                />
                {gamma === 0 && <circle cx={x(share)} cy={y(got)} r={7} fill="var(--ink)" />}
              </>
            )}
          </Chart>
          {legend.map(([text, color], i) => (
            <Label key={text} {...LEGEND} {...{ text, color }} y={18 + 24 * i} size={room.narrow ? 14 : 18} />
          ))}
          <AxisName room={room} text="share of the hash power" />
        </>
      )}
    </Sheet>
  )
}
