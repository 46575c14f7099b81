import { listOf } from '../../../../../kit/index.ts'
import {
  type Box,
  column as stack,
  hueColor,
  hueSoft,
  inset,
  Label,
  middleOf,
  Plate,
  row,
  StagePart,
  useShows,
} from '../../../../../ui/index.ts'
import { hueOf } from '../../../protocol/value.ts'
import { propertiesOf, type Property } from '../../../view-model/properties.ts'
import type { PaxosView } from '../../../view-model/view-types.ts'
import { columnX, type Frame } from '../frame.ts'
import { Wall } from '../scenery/Terrace.tsx'
import { Plaque } from '../Tokens.tsx'

/** Below each server, the values that it has decided. Below those, a lamp for each property of consensus. */
export function Properties({ view, frame }: { view: PaxosView; frame: Frame }) {
  const { proposed = [], decided = {} } = view.decisions ?? {}
  const { width, height, groundY, inset, step, style, font, decidedX } = frame
  const lampHeight = Math.min(76, 104 / style.lampRows, (height - groundY) * 0.32)
  const lampsY = height - 18 - lampHeight * style.lampRows
  const top = groundY + font.normal * 2.6
  const foot = lampsY - 10
  const line = { x: inset + 16, y: lampsY, width: width - 2 * inset - 32, height: lampHeight }
  const cells = stack({ ...line, height: lampHeight * style.lampRows }, style.lampRows).flatMap((one) =>
    row(one, 4 / style.lampRows, 300),
  )
  const tall = Math.min(100, foot - top)
  const heading = { text: `Proposed: ${listOf(proposed, { empty: 'nothing yet' })}`, y: groundY + font.normal * 1.6 }
  const hueFor = (value: string) => (proposed.includes(value) ? hueOf(value) : null)
  const isDuel = Object.keys(decided).length === 0 && view.ballots.length > 2
  return (
    <>
      <Wall frame={frame} />
      <Label {...heading} x={width / 2} width={line.width} size={font.normal + 1} weight={660} />
      {isDuel && <Duel view={view} box={{ ...line, y: foot - tall, height: tall }} size={font.normal} />}
      {decidedX !== null && !isDuel && (
        <Label text="Decided" anchor="start" x={decidedX} y={foot - tall / 2} size={font.large} weight={660} />
      )}
      {view.servers.map(({ id }, column) => {
        const values = (decided[id] ?? []).slice(-2)
        const pitch = Math.min(step / Math.max(1, values.length), Math.max(tall * 1.2, font.normal * 6))
        return (
          <g key={id} data-decided={id} transform={`translate(${columnX(frame, column)} ${foot})`}>
            {values.length === 0 && !isDuel && (
              <Label text={['undecided', '?']} y={-tall / 2} size={font.normal} width={step} className="note" />
            )}
            {values.map((text, i) => (
              <g key={text} transform={`translate(${(i - (values.length - 1) / 2) * pitch} 0)`}>
                <Plaque verb="decided" width={pitch * 0.94} height={tall} text={text} hue={hueFor(text)} />
              </g>
            ))}
          </g>
        )
      })}
      <StagePart name="lamps">
        {propertiesOf(view).map(
          (property, i) => cells[i] && <Lamp key={property.name} {...property} box={cells[i]} size={font.normal} />,
        )}
      </StagePart>
    </>
  )
}

/** The latest ballots, in the colours of their proposers' values. Each is crossed out by the next. */
function Duel({ view, box, size }: { view: PaxosView; box: Box; size: number }) {
  const most = Math.min(10, Math.floor(box.width / (size * 4)))
  const ballots = view.ballots.slice(0, most).toReversed()
  const height = Math.min(box.height - 4, size * 3.4)
  return row(box, ballots.length, size * 7).map((cell, i) => {
    const { ballot = '', wanted = null } = ballots[i] ?? {}
    const hue = wanted === null ? 0 : hueOf(wanted.text)
    const text = i < ballots.length - 1 ? `✕ ${ballot}` : ballot
    const place = { ...middleOf(cell), width: cell.width - 6, height, rx: 10 }
    return <Plate key={ballot} {...place} {...{ text, size }} fill={hueSoft(hue)} stroke={hueColor(hue)} />
  })
}

const LOOKS = {
  holds: ['✓', 'var(--ok)'],
  waits: ['…', 'var(--dim)'],
  stalls: ['⚠\uFE0E', 'var(--warn)'],
  broken: ['✕', 'var(--bad)'],
} as const

function Lamp({ name, state, says, box, size }: Property & { box: Box; size: number }) {
  const isJudged = useShows('verdicts')
  const [sign, color] = isJudged ? LOOKS[state] : ['', 'var(--ink)']
  const { x, y } = middleOf(box)
  const line = { x, width: box.width - 16 }
  const isOut = isJudged && (state === 'broken' || state === 'stalls')
  const fill = `color-mix(in srgb, ${color} ${isOut ? 16 : 0}%, var(--panel))`
  return (
    <g data-property={name} data-state={state}>
      <Plate box={inset(box, 4, 2)} rx={12} fill={fill} stroke={color} strokeWidth={isOut ? 3.5 : 1.5} />
      <Label {...line} text={`${sign} ${name}`} y={y - size * 0.65} size={size + 2} weight={700} color={color} />
      <Label {...line} text={says} y={y + size * 0.72} size={size} />
    </g>
  )
}
