import { hueColor, hueInk, Label, memoByValue, Plate } from '../../../../../ui/index.ts'
import type { Progress } from './progress.ts'

/** Cassandra's four round trips, in plain words and by name. */
const STEPS = [
  ['Get promises', 'prepare'],
  ['Check it’s free', 'read'],
  ['Get votes', 'propose'],
  ['Save', 'commit'],
] as const

interface ChecklistProps {
  progress: Progress
  name: string
  hue: number | null
  /** The height of a line. */
  pitch: number
  /** The length of the ropes above the origin. */
  drop: number
}

function linesOf({ passed, earlier }: Progress) {
  const isFinishing = earlier?.isSaved === false
  const lines = STEPS.map(([words, term], i) => ({
    text: [words] as string[],
    tooltip: `Cassandra calls this step “${term}”`,
    sign: i < passed ? '✓' : `${i + 1}`,
    isNow: i === passed && !isFinishing,
  }))
  if (earlier === undefined) return lines
  return lines.toSpliced(1, 0, {
    text: [`Finish ${earlier.text}’s`, 'Finish old vote'],
    tooltip: 'A promise reported an earlier vote, which may have won',
    sign: isFinishing ? '→' : '✓',
    isNow: isFinishing,
  })
}

/** The steps of a request, on a banner that hangs from the beam. */
export const Checklist = memoByValue(function Checklist({ progress, name, hue, pitch, drop }: ChecklistProps) {
  const { passed, failure, round } = progress
  const fontSize = pitch > 30 ? 17 : 14
  const half = fontSize * 5.7
  const y = pitch / 2
  const lines = linesOf(progress)
  const step = Math.max(16, (4 * pitch) / lines.length)
  const hem = 1.1 * pitch + lines.length * step
  const state = failure === null ? `${Math.max(0, passed)} of 4 steps done` : `${failure} in step ${passed + 1}`
  const title = round === null ? name : `${name}: ballot ${round}`
  const words = { anchor: 'start', x: fontSize * 2.3 - half, width: 2 * half - fontSize * 2.3 } as const
  const ropes = `M${-half * 0.7} ${-drop}V0M${half * 0.7} ${-drop}V0`
  const cloth = `M${-half} 0H${half}V${hem}L0 ${hem + pitch / 2}L${-half} ${hem}z`
  return (
    <g role="img" aria-label={`${name}’s request: ${state}`}>
      <path d={ropes} stroke="var(--scene-wood-shade)" strokeWidth={3} />
      <path d={cloth} transform="translate(4 5)" fill="var(--scene-shade)" />
      <path d={cloth} fill="var(--paper)" />
      <rect x={-half} width={2 * half} height={pitch} fill={hueColor(hue)} />
      <rect x={-half - 8} y={-6} width={2 * half + 16} height={8} rx={4} fill="var(--scene-wood)" />
      <Label text={title} y={y + 1} width={2 * half - 8} size={fontSize} weight={700} color={hueInk(hue)} />
      {lines.map(({ text, tooltip, sign, isNow }, i) => {
        const isFailed = isNow && failure !== null
        const fill = isFailed ? 'var(--notice)' : isNow || sign === '✓' ? 'var(--ink)' : 'var(--dim)'
        const line = { y, size: fontSize, color: fill }
        const tint = `color-mix(in srgb, ${isFailed ? 'var(--notice)' : hueColor(hue)} ${isFailed ? 10 : 22}%, var(--paper))`
        return (
          <g key={tooltip} transform={`translate(0 ${0.62 * pitch + (i + 0.5) * step})`}>
            <title>{tooltip}</title>
            {isNow && <Plate y={y} width={2 * half - 12} height={step - 4} rx={7} fill={tint} />}
            <Label {...line} text={isFailed ? '✕' : sign} x={fontSize * 1.3 - half} weight={640} />
            <Label {...line} {...words} text={isFailed ? failure : text} weight={isNow ? 640 : 400} />
          </g>
        )
      })}
    </g>
  )
})
