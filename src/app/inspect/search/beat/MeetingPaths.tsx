import type { SearchGraph } from '../../../../search/types.ts'
import { textWidth } from '../../../../ui/stage/text/measure.ts'
import { Drawing, isNarrow } from '../../../frame/tools/Drawing.tsx'

const COLORS = ['var(--blue)', 'var(--orange)', 'var(--ink)', 'var(--dim)']
const letterOf = (i: number): string => String.fromCodePoint(65 + i)

/** Two paths from the start to one state. Each step has a letter, which the key below spells out. */
export function MeetingPaths({ paths }: { paths: readonly SearchGraph['edges'][] }) {
  const labels = [...new Set(paths.flat().map(({ label }) => label))]
  return (
    <div className="search-picture">
      <Drawing label="Two orders of steps that end in the same state">
        {({ width, height }) => {
          const size = isNarrow(width) ? 14 : 20
          const key = height - labels.length * size * 1.5
          const left = (width - Math.max(...labels.map((label) => textWidth(label, size, 400))) - size * 1.4) / 2
          const reach = Math.min(260, width / 2 - 50)
          const rise = Math.min(120, key / 2 - 22)
          return (
            <>
              <g transform={`translate(${width / 2} ${key / 2})`}>
                {paths.map((path, i) => (
                  <Way
                    key={letterOf(i)}
                    steps={path.map(({ label }) => labels.indexOf(label))}
                    reach={reach}
                    rise={i === 0 ? -rise : rise}
                  />
                ))}
                {['start', 'same state'].map((name, i) => (
                  <g key={name} transform={`translate(${i === 0 ? -reach : reach} 0)`}>
                    <circle className="state" r={16} />
                    <text className="search-count halo mid" y={46} style={{ fontSize: size }}>
                      {name}
                    </text>
                  </g>
                ))}
              </g>
              {labels.map((label, i) => (
                <text key={label} x={left} y={key + (i + 0.8) * size * 1.5} style={{ fontSize: size }}>
                  <tspan fontWeight={700}>{letterOf(i)}: </tspan>
                  {label}
                </text>
              ))}
            </>
          )
        }}
      </Drawing>
    </div>
  )
}

/** One half of the diamond. `steps` are places in the key. */
function Way({ steps, reach, rise }: { steps: readonly number[]; reach: number; rise: number }) {
  const yOf = (i: number) => (i === 0 || i === steps.length ? 0 : rise)
  const pitch = (2 * reach) / steps.length
  return (
    <>
      {steps.map((step, i) => {
        const x = pitch * (i + 0.5) - reach
        const y = (yOf(i) + yOf(i + 1)) / 2
        const stroke = COLORS[step]
        return (
          <g key={x}>
            <path d={`M${x - pitch / 2} ${yOf(i)}L${x + pitch / 2} ${yOf(i + 1)}`} stroke={stroke} strokeWidth={4} />
            <rect
              x={x - 17}
              y={y - 15}
              width={34}
              height={30}
              rx={7}
              fill="var(--panel)"
              stroke={stroke}
              strokeWidth={3}
            />
            <text className="search-count mid" x={x} y={y} dy="0.35em" style={{ fontSize: 20 }}>
              {letterOf(step)}
            </text>
          </g>
        )
      })}
      {steps.length > 1 && <circle className="state" cy={rise} r={13} />}
    </>
  )
}
