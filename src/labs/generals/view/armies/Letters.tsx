import { Cross, hueColor, hueInk, Label, memoByValue, Stroke } from '../../../../ui/index.ts'
import { letterText } from '../../narration/labels.ts'
import type { ArmiesView, StripRow } from '../../view-model/view-types.ts'
import { armyName } from '../../view-model/describe.ts'
import { INK, RED } from '../figures/paint.ts'
import { Paper, Seal } from '../figures/Paper.tsx'
import type { Terrain } from './terrain.ts'

type Props = { terrain: Terrain; hasRisks: boolean } & Pick<ArmiesView, 'rows' | 'arrived' | 'lost' | 'copies'>

/** Consecutive messages, and what happens at dawn if one of them is lost. */
interface Bundle {
  first: number
  last: number
  risk: 'both' | 'nobody' | 'A1' | 'A2'
}

const riskOf = ({ first, second }: StripRow): Bundle['risk'] =>
  first === second ? (first ? 'both' : 'nobody') : first ? 'A1' : 'A2'

function riskText(risk: Bundle['risk'], isShort: boolean): string {
  if (risk === 'both') return 'both attack'
  return risk === 'nobody' ? 'nobody attacks' : `${armyName(risk)} ${isShort ? 'alone' : 'attacks alone'}`
}

/** One bundle per message. Of a long plan, one per risk. */
function bundlesOf(rows: readonly StripRow[], most: number): Bundle[] {
  const bundles: Bundle[] = []
  for (const row of rows.slice(1).toReversed()) {
    const before = bundles.at(-1)
    const n = row.arrived + 1
    const risk = riskOf(row)
    if (rows.length - 1 > most && before?.risk === risk) before.last = n
    else bundles.push({ first: n, last: n, risk })
  }
  return bundles
}

/** The messages of the plan and how far each has got. With `hasRisks`, also what the loss of each leads to. */
export const Letters = memoByValue(function Letters(props: Props) {
  const { terrain, rows, arrived, lost, hasRisks, copies } = props
  const { width, height, bottom, narrow } = terrain
  // Bundles would show which letter differs from the others.
  const bundles = bundlesOf(rows, hasRisks ? Math.max(3, Math.floor(width / 280)) : Math.floor(width / 110))
  const step = Math.min(320, (width - (narrow ? 8 : 56)) / bundles.length)
  const isLarge = height - bottom > 110
  const [tall, fontSize] = isLarge ? [44, 18] : [32, 14]
  const words = {
    y: tall / 2 + fontSize * 1.25,
    from: 'first',
    lines: 2,
    size: narrow ? 13 : fontSize,
    weight: 640,
  } as const
  return bundles.map((bundle, i) => {
    const { first, last, risk } = bundle
    const state = lost !== null && lost >= first && lost <= last ? 'lost' : arrived >= last ? 'arrived' : 'open'
    const [from, to] = first % 2 === 1 ? ['Blue', 'Orange'] : ['Orange', 'Blue']
    const way = first < last ? 'to and fro' : step < 200 ? `to ${to}` : `from ${from} to ${to}`
    const isAlone = risk === 'A1' || risk === 'A2'
    const cause = state === 'lost' ? 'Lost:' : 'If lost:'
    const isFact = !hasRisks || (state === 'arrived' && !isAlone)
    const danger = step < 230 ? `${cause}\n${riskText(risk, true)}` : `${cause} ${riskText(risk, false)}`
    const text = isFact ? (state === 'open' ? way : state) : danger
    const x = width / 2 + (i - (bundles.length - 1) / 2) * step
    return (
      <g key={first} transform={`translate(${x} ${bottom + tall * 0.95})`}>
        <g className="generals-fades" opacity={state === 'open' && first > arrived + 1 ? 0.7 : 1}>
          <Letter {...{ bundle, state, fontSize, copies }} width={Math.min(tall * 5.6, step - 12)} height={tall} />
        </g>
        <Label {...words} text={text} color={hasRisks && isAlone ? '#ffc9bd' : '#eef6ee'} />
      </g>
    )
  })
})

const TICK = 'M-8 0-2 6 9 -7'

function Letter(props: { bundle: Bundle; state: string } & Record<'width' | 'height' | 'fontSize' | 'copies', number>) {
  const { bundle, state, width, height, fontSize, copies } = props
  const { first, last } = bundle
  const hue = 2 - (first % 2)
  const whole = first < last ? `to ${last}` : letterText(first)
  const words = width > 170 || first > 1 || first < last ? whole : 'Attack'
  const text = copies > 1 ? `${width > 170 ? words.split(' ')[0] : ''} ×${copies}` : words
  return (
    <>
      <Paper {...{ width, height }} color={RED} share={state === 'lost' ? 22 : 0} />
      <g transform={`translate(${height * 0.55 - width / 2} 0)`}>
        <Seal r={height * 0.34} color={hueColor(hue)} />
        <Label text={`${first}`} size={fontSize} weight={700} color={hueInk(hue)} />
        <Label text={text} x={height * 0.5} anchor="start" size={fontSize} weight={640} color={INK} />
      </g>
      {state !== 'open' && width > 130 && (
        <g transform={`translate(${width / 2 - height * 0.62} 1) scale(${height / 44})`}>
          {state === 'lost' ? (
            <Cross x={0} y={0} r={7} width={4} color={RED} />
          ) : (
            <Stroke d={TICK} color="#17753f" width={4} />
          )}
        </g>
      )}
    </>
  )
}
