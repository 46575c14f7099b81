import { Card, inset, Label, middleOf } from '../../../../ui/index.ts'
import { Robot } from '../parts/Cast.tsx'
import { Plank } from '../parts/marks.tsx'
import { Marked } from '../parts/Paper.tsx'
import { BATCH, type Drawn, rowsOf, UNREAD } from './rows.ts'

export function Log({ view, layout: { log, spots } }: Drawn) {
  const { x = 0, y = 0 } = spots.get('l1') ?? {}
  return (
    <>
      <Robot view={view} id="l1" color="var(--gold)" />
      <Label text="The log: it only grows" x={2 * x - log.x + 2} y={y} anchor="start" size={17} weight={640} />
      <Card {...log} rx={2} />
      {[log.y - 4, log.y + log.height - 3].map((top) => (
        <Plank key={top} x={log.x - 5} y={top} width={log.width + 10} />
      ))}
      {rowsOf(view, log).map(({ number, text, isTwice, box, color }) => {
        const { y: middle } = middleOf(box)
        const missesCapitals = color === BATCH && view.lambda.batch < view.lambda.batchTruth
        const { word } = view.followed
        const isMissed =
          missesCapitals && text.split(/\P{L}+/u).some((one) => one !== word && one.toLowerCase() === word)
        const tag = isMissed ? 'missed' : isTwice && 'twice'
        return (
          <g key={number} data-line={number} style={{ color }}>
            <rect className="df-tint" {...inset(box, 0, 1)} rx={6} />
            <Label text={`${number}`} x={box.x + 16} y={middle} size={14} weight={700} color={color} />
            <Marked
              text={text}
              word={word}
              {...{ color, missesCapitals }}
              x={box.x + 34}
              y={middle}
              width={box.width - (tag || color === UNREAD ? 96 : 40)}
              size={box.width > 350 && box.height > 30 ? 17 : 14}
            />
            {color === UNREAD && (
              <Label text="unread" size={14} x={box.x + box.width - 8} y={middle} anchor="end" color={UNREAD} />
            )}
            {tag && (
              <Label text={tag} x={box.x + box.width - 8} y={middle} anchor="end" weight={700} color="var(--warn)" />
            )}
          </g>
        )
      })}
    </>
  )
}

/** A frame around the lines that the running batch job reads. */
export function JobInput({ view, layout: { log } }: Drawn) {
  const { job } = view
  const read = rowsOf(view, log).filter(({ number }) => job?.done === false && number <= job.lines)
  const box = read[0]?.box
  return (
    box && (
      <rect
        {...box}
        height={box.height * read.length}
        rx={6}
        fill="none"
        stroke={BATCH}
        strokeWidth={3}
        strokeDasharray="8 5"
      />
    )
  )
}
