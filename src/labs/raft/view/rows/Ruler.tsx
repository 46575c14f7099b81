import { range } from 'd3'
import { type Box, Label, Mark, Tag } from '../../../../ui/index.ts'
import { type Columns, xOf } from './columns.ts'

/** The indexes. If the logs go on beyond an end, the index there turns the page. */
export function Ruler(props: { box: Box; font: number; columns: Columns; choose(first: number | null): void }) {
  const { box, font, columns, choose } = props
  const { first, last, step } = columns
  const [lowest, highest] = columns.range
  const y = box.y + box.height / 2 + 1
  const turn = (way: number) => {
    const next = first + way * Math.ceil((last - first) / 2)
    choose(next >= highest ? null : next)
  }
  return (
    <>
      <Label text="index" x={box.x - 10} y={y} size={font} anchor="end" color="var(--dim)" />
      {range(first, last + 1).map((index) => {
        const way = index === first && first > lowest ? -1 : Number(index === last && first < highest)
        const at = { x: xOf(columns, index), y }
        const text = [String(index), `’${String(index).slice(-2)}`]
        const label = way < 0 ? 'Earlier entries' : 'Later entries'
        return way === 0 ? (
          <Label key={index} {...at} text={text} width={step} size={font + 2} weight={640} color="var(--dim)" />
        ) : (
          <Mark key={label} id={`turn ${way}`} {...{ at, label }} onPress={() => turn(way)}>
            <circle r={22} fill="transparent" />
            <Tag text={way < 0 ? [`‹ ${index}`, '‹'] : [`${index} ›`, '›']} width={step} color="var(--accent)" hollow />
          </Mark>
        )
      })}
    </>
  )
}
