import type { drawFigure } from '../../../practice/picture/draw.ts'
import { type Paint, ROBOT, type Shape } from '../../../practice/picture/shapes.ts'
import { hueColor, hueSoft } from '../../../ui/hue.ts'
import { Machine } from '../../../ui/stage/figures/Machine.tsx'
import { Person } from '../../../ui/stage/figures/Person.tsx'
import { Plate } from '../../../ui/stage/figures/Plate.tsx'
import { Label } from '../../../ui/stage/text/Label.tsx'

interface FigureSvgProps extends ReturnType<typeof drawFigure> {
  width: number
  label?: string
}

/** A question's picture, with the stage's robots and colours. Without a label it is decoration. */
export function FigureSvg({ width, height, panels, label }: FigureSvgProps) {
  return (
    <svg
      className="drawing"
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={label}
      aria-hidden={label === undefined}
    >
      {panels.map(({ top, shapes }) => (
        <g key={top} transform={`translate(0 ${top})`}>
          {[...shapes.entries()].map(([i, shape]) => (
            <Drawn key={i} shape={shape} />
          ))}
        </g>
      ))}
    </svg>
  )
}

function colorOf(paint: Paint | undefined): string {
  if (paint === undefined) return 'none'
  if (typeof paint === 'string') return `var(--${paint})`
  return typeof paint === 'number' ? hueColor(paint) : hueSoft(paint.soft)
}

function Drawn({ shape }: { shape: Shape }) {
  switch (shape.type) {
    case 'path': {
      const { d, fill, stroke, width = 1.5, isDashed } = shape
      return (
        <path
          d={d}
          strokeWidth={width}
          strokeDasharray={isDashed ? '6 4' : undefined}
          style={{ fill: colorOf(fill), stroke: colorOf(stroke) }}
        />
      )
    }
    case 'text':
      return <Label {...shape} color={colorOf(shape.color)} weight={shape.isBold ? 640 : 400} />
    case 'robot': {
      const { x, y, name, hue, state } = shape
      return (
        <g transform={`translate(${x} ${y})`}>
          <Machine
            size={ROBOT}
            text={name}
            color={hueColor(hue)}
            status={state === 'down' ? 'down' : 'up'}
            {...(state === 'leader' && { crowned: true, filled: true })}
          />
        </g>
      )
    }
    case 'person':
      return <Person {...shape} y={shape.y + shape.size / 2} />
    case 'blank':
      return <Plate {...shape} rx={6} stroke="var(--line)" strokeWidth={1} />
    case 'target':
      return null
  }
}
