import {
  type Box,
  fitLine,
  inset,
  Label,
  middleOf,
  onDemand,
  StagePart,
  textWidth,
  useShows,
} from '../../../../ui/index.ts'
import { FEW } from '../../scripting/topics.ts'
import { countText } from '../../view-model/words.ts'
import { NIGHT, rumourColour, shapeOf } from '../colours.ts'
import { serverOf } from '../describe.ts'
import type { PartProps } from '../picture-props.ts'
import { pointedText } from './pointed.ts'
import { Glyph } from './Seat.tsx'
import { rivalsOf, ruleOf, tallyOf, totalsOf } from './sky-words.ts'
import { buttonBox, PictureButton, StageButton } from './StageButton.tsx'

const Steps = onDemand(async () => (await import('../inquiry/Steps.tsx')).Steps)

/** The count, and beside it one remark. A story about a probe has its steps here, because its caption has none. */
export function Sky(props: PartProps) {
  const { view, layout, inquiry, guide, at, picture } = props
  const { sky } = layout
  const hasRecord = useShows('record')
  const Note = useShows('totals', false) && view.sides.length === 0 ? Totals : Remark
  const isProbing = inquiry !== null || (view.rumours.length === 0 && view.servers.length <= FEW)
  if (useShows('steps', guide === 'beats') && isProbing) return <Steps view={view} now={at} box={sky} />
  const isStacked = layout.room.narrow
  const width = isStacked || picture === 'rounds' ? sky.width : Math.max(sky.width * 0.45, 170)
  const rest = isStacked
    ? { ...sky, y: sky.y + 28, height: 36 }
    : { ...sky, x: sky.x + width + 6, width: sky.width - width - 6 }
  const { isSheet, isCanvas, record } = layout
  const hasSwitch = isSheet || (isStacked && !isCanvas && guide !== 'beats' && picture !== 'rounds' && hasRecord)
  const button = buttonBox('Servers', isStacked ? sky.x + sky.width : record.x + record.width, sky.y + 12)
  const countWidth = hasSwitch ? Math.min(width, button.x - sky.x - 6) : width
  return (
    <>
      {hasSwitch && (
        <PictureButton
          picture={isSheet ? 'membership' : 'record'}
          text={isSheet ? 'Servers' : 'Charts'}
          box={{ ...button, y: button.y + 2, height: 28 }}
        />
      )}
      <StagePart name="count">
        <Count {...props} box={{ ...sky, width: countWidth, height: isStacked ? 26 : sky.height }} />
      </StagePart>
      {picture !== 'rounds' && <Note {...props} box={rest} />}
    </>
  )
}

function Count(props: PartProps & { box: Box }) {
  const { box } = props
  const { count, all, verb, what, colour } = tallyOf(props)
  const size = Math.min(box.height * 0.95, box.width / (all.length + 4))
  const number = countText(count)
  const x = box.x + textWidth(number.replaceAll(/\d/g, '0'), size, 700) + 6
  const width = box.x + box.width - x
  const { y } = middleOf(box)
  const line = { x, width, anchor: 'start' } as const
  const color = `var(${colour})`
  return (
    <g className="gossip-tally">
      <Label className="gossip-count" text={number} anchor="end" x={x - 7} {...{ y, size, color }} weight={700} />
      {box.height < 40 ? (
        <Label {...line} text={fitLine(`of ${all}${verb} ${what[0]}`, width, 15, 600)} y={y + 2} weight={600} />
      ) : (
        <>
          <Label {...line} text={`of ${all}${verb}`} y={y - 10} size={17} weight={700} />
          <Label {...line} text={what} y={y + 10} size={17} weight={500} />
        </>
      )}
    </g>
  )
}

const Totals = ({ view, box, layout }: PartProps & { box: Box }) => (
  <StagePart name="totals">
    <rect {...box} rx={12} fill={NIGHT} />
    <Label text={totalsOf(view)} box={inset(box, 10)} size={layout.room.narrow ? 13 : 16} lines={2} weight={640} />
  </StagePart>
)

function Remark(props: PartProps & { box: Box }) {
  const { view, selected, pointed, inquiry, guide, layout, box, onFollow } = props
  const right = box.x + box.width
  const { y } = middleOf(box)
  const chosen = serverOf(view, selected)
  const keepsStamps = useShows('stamps', false)
  const rivals = useShows('stamps') && props.subject === 'news' ? rivalsOf(view, keepsStamps) : []
  const showsPings = useShows('pings') && !layout.isSheet
  const inner = { x: box.x + 10, width: box.width - 20, anchor: 'start', size: layout.room.narrow ? 13 : 15 } as const
  const key = layout.isGroup ? 0 : 18
  const plate = <rect {...box} rx={12} fill={NIGHT} />
  const mayFollow = guide !== 'beats' && inquiry === null && chosen && chosen.suspectedBy + chosen.deadTo > 0
  if (pointed !== null && (view.newcomer || serverOf(view, pointed)?.news) && !(mayFollow && pointed === selected))
    return (
      <g className="gossip-pointed">
        {plate}
        <Label {...inner} text={pointedText(view, pointed)} y={y} lines={2} weight={600} />
      </g>
    )
  if (rivals.length > 0)
    return (
      <g className="gossip-rivals" data-stage-part="stamps">
        {plate}
        {rivals.map(({ rumour, words }, i) => (
          <g key={rumour.id} transform={`translate(${inner.x + key / 3} ${y + (i - 0.5) * box.height * 0.44})`}>
            {key > 0 && <Glyph shape={shapeOf(rumour)} colour={rumourColour(rumour)} r={6} />}
            <Label
              {...inner}
              text={words}
              x={key * 0.7}
              width={inner.width - key}
              color={`var(${rumourColour(rumour)})`}
              weight={640}
            />
          </g>
        ))}
      </g>
    )
  const follow = `Follow the probe of ${selected}`
  if (mayFollow) return <StageButton id="follow" text={follow} box={buttonBox(follow, right, y)} onPress={onFollow} />
  const place = layout.room.narrow ? { x: box.x } : ({ x: right, anchor: 'end' } as const)
  const rule = ruleOf(props, showsPings)
  return (
    <StagePart name="rule">
      <Label {...inner} {...place} text={rule} y={box.y + 12} from="first" lines={2} weight={500} />
    </StagePart>
  )
}
