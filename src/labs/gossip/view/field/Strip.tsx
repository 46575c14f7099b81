import type { ProcessId } from '../../../../kit/index.ts'
import { type Box, Label, middleOf, textWidth } from '../../../../ui/index.ts'
import type { Inquiry } from '../../view-model/view-types.ts'
import { serverOf } from '../describe.ts'
import { Steps } from '../inquiry/Steps.tsx'
import type { PictureProps } from '../picture-props.ts'
import { NARROW, WIDE } from '../stage/layout.ts'
import { buttonBox, PictureButton, StageButton } from '../stage/StageButton.tsx'
import type { FieldLayout } from './field-layout.ts'
import { Banners } from './Islands.tsx'
import { NewsCard } from './NewsCard.tsx'
import { pointedText } from './pointed.ts'

interface StripProps extends PictureProps {
  layout: FieldLayout
  pointed: ProcessId | null
  inquiry: Inquiry | null
}

/** The card and the banners, and the strip: the steps of a followed probe, a line about the pointed server, or a hint. */
export function Strip(props: StripProps) {
  const { view, at, selected, layout, pointed, inquiry } = props
  const { strip, narrow } = layout
  const chosen = serverOf(view, selected)
  // Where the strip would cover the banners, only a pointer that rests on a server gets it.
  const yields = !layout.isTall && layout.islands.length > 0 && (layout.isCrowd || pointed === null)
  const mayFollow = !yields && inquiry === null && chosen !== undefined && chosen.suspectedBy + chosen.deadTo > 0
  const follow = narrow ? 'Follow its probe' : `Follow the probe of ${selected}`
  const button = mayFollow ? buttonBox(follow, strip.x + strip.width - 6, middleOf(strip).y) : null
  const about = yields ? null : (pointed ?? (mayFollow ? selected : null))
  const room = { ...strip, width: strip.width - (button ? button.width + 10 : 0) }
  const isUsed = inquiry !== null || about !== null
  return (
    <>
      {!(isUsed && narrow) && <NewsCard {...{ view, layout }} />}
      {!(isUsed && !layout.isTall) && <Banners {...{ view, layout }} />}
      {inquiry !== null && <Steps view={view} now={at} areas={stepAreas(layout)} />}
      {inquiry === null && about !== null && (
        <g className="gossip-card gossip-pointed">
          {!layout.isTall && <rect {...strip} rx={14} />}
          <Label
            text={pointedText(view, about)}
            {...middleOf(room)}
            width={room.width - 16}
            size={layout.isTall ? 18 : 15}
            lines={narrow ? 3 : 2}
            weight={600}
          />
        </g>
      )}
      {layout.isTall && view.tables.length > 0 && <TableButton below={layout.card} />}
      {button && <StageButton id="follow" text={follow} box={button} onPress={props.toggleViewpoint} />}
      {!isUsed && layout.isTall && <Hint {...props} />}
    </>
  )
}

function TableButton({ below: { x, y, height } }: { below: Box }) {
  const text = WIDE.tableButton
  return <PictureButton picture="table" text={text} box={{ ...buttonBox(text, 0, y + height + 22), x }} />
}

function Hint({ view, layout: { strip, isCrowd } }: StripProps) {
  const { rumours, sides } = view
  const text = rumours.length > 1 ? 'Compare rumours' : undefined
  const y = middleOf(strip).y + (isCrowd ? 8 : 0)
  const box = text === undefined ? null : buttonBox(text, strip.x + strip.width, y)
  const [verb, width] = [isCrowd ? 'Click' : 'Point at', strip.width - 2 * ((box?.width ?? 0) + 8)]
  const hint =
    sides.length > 0
      ? `${verb} a server to see whom it believes dead.`
      : rumours.length > 0
        ? `${verb} a server to see who told it.`
        : ''
  const legend = 'A number is the round in which a server heard.'
  const wordings = rumours.length > 0 && !isCrowd ? [`${legend} ${hint}`, legend, hint] : [hint]
  const fitting = wordings.find((one) => textWidth(one, 14) < width)
  return (
    <>
      {fitting && <Label text={fitting} x={middleOf(strip).x} y={y} size={14} className="note" />}
      {text && box && <PictureButton picture="rounds" {...{ text, box }} />}
    </>
  )
}

function stepAreas({ strip, narrow }: FieldLayout) {
  const sky = { ...strip, x: strip.x + 3, width: strip.width - 6 }
  if (narrow)
    return {
      style: NARROW,
      sky,
      head: { ...sky, height: 22 },
      steps: { ...sky, y: sky.y + 22, height: sky.height - 22 },
    }
  const head = { ...sky, width: Math.max(96, sky.width * 0.17) }
  const style = sky.width > 700 ? { ...WIDE, head: 17, step: 15, outcome: 16 } : NARROW
  return { style, sky, head, steps: { ...sky, x: sky.x + head.width, width: sky.width - head.width } }
}
