import { Card, inset, Label, textWidth } from '../../../../ui/index.ts'
import { HELPER } from './routes.ts'
import { rulesOf, triesOf } from './rule-words.ts'
import type { Drawn } from './places.ts'

/** The deciding settings, if the sky has room for them. */
export function Rules({ view, street: { booths, narrow } }: Drawn) {
  const sky = Math.min(...[...booths.values()].map(({ y, size, sheet }) => Math.min(y - size, sheet.y)))
  const rules = rulesOf(view)
  const size = sky > 90 && !narrow ? 17 : 14
  const height = rules.length * size * 1.3 + 10
  if (rules.length === 0 || height + 10 > sky) return null
  const width = Math.max(...rules.map((text) => textWidth(text, size, 620))) + 21
  const look = { size, weight: 620, color: HELPER }
  const card = { x: 8, y: 8, width, height }
  return (
    <>
      <Card {...card} rx={10} />
      <Label text={rules.join('\n')} lines={2} box={inset(card, 10)} anchor="start" {...look} />
    </>
  )
}

/** Beside each address of the first caller, what becomes of a request that starts there. */
export function Tries({ view: { callers }, street: { booths, houses, narrow, bend } }: Drawn) {
  const [booth] = booths.values()
  const [house] = houses.values()
  if (booth === undefined || house === undefined) return null
  const { sheet } = booth
  const x = sheet.x + sheet.width + 8
  const width = Math.min(260, (narrow ? bend : house.x - house.width / 2) - x - 10)
  const words = { x: 10, width: width - 16, size: Math.min(18, sheet.pitch * 0.6), weight: 640 }
  return triesOf(callers[0]?.list ?? []).map(({ text, tone }, i) => (
    <g key={text[0]} transform={`translate(${x} ${sheet.y + sheet.head + sheet.pitch * (i + 0.5)})`}>
      <Card x={0} y={1.5 - sheet.pitch / 2} width={width} height={sheet.pitch - 3} rx={8} />
      <Label text={text} {...words} anchor="start" color={`var(--${tone})`} />
    </g>
  ))
}
