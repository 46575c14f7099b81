import { type Box, Label, memoByValue, Plate, row } from '../../../../ui/index.ts'
import type { Jar } from '../../view-model/view-types.ts'
import { taskColor } from '../parts/layout.ts'
import { Plank, tokensOf, verdictOf } from '../parts/marks.tsx'

export const jarBoxes = (box: Box, count: number): Box[] => row(box, count, 130)

/** A jar holds at most this many tokens. Higher counts have one for several words, rounded up. */
const MOST_TOKENS = 24

interface JarsProps {
  box: Box
  jars: readonly Jar[]
  hasStamps: boolean
}

/** The store's counts, as tokens in jars. */
export const Jars = memoByValue(function Jars({ box, jars, hasStamps }: JarsProps) {
  const height = box.height - 52
  const most = Math.max(4, ...jars.map(({ count, truth }) => Math.max(count, truth)))
  const each = Math.ceil(most / MOST_TOKENS)
  const room = Math.max(0, height - (hasStamps ? Math.min(84, height * 0.62) : 16))
  const pitch = Math.min(52, room / Math.ceil(most / each))
  return (
    <>
      <Plank x={box.x} y={box.y + height} width={box.width} />
      {jarBoxes(box, jars.length).map(({ x, width }, i) => {
        const jar = jars[i] as Jar
        const half = Math.min(42, width * 0.46)
        const glass = `M${5 - half} ${-height}v6l-5 6V-10q0 10 10 10H${half - 10}q10 0 10 -10V${12 - height}l-5 -6v-6`
        const place = `translate(${x + width / 2} ${box.y + height})`
        return (
          <g key={jar.word} data-word={jar.word} style={{ color: taskColor(jar.task) }} transform={place}>
            <path className="df-jar" d={glass} />
            <Stack {...{ jar, each, pitch }} width={2 * half - 8} />
            {jar.stamp !== null && <Lid jar={jar} y={-height} half={half} isTall={height > 120} />}
            <Caption jar={jar} width={width - 2} />
          </g>
        )
      })}
    </>
  )
})

function Stack({ jar: { count, due }, each, pitch, width }: { jar: Jar } & Record<'each' | 'pitch' | 'width', number>) {
  const right = Math.ceil(Math.min(count, due) / each)
  const tokensFor = (more: number) => right + Math.ceil(Math.max(0, more) / each)
  const tokens = tokensOf({ count: tokensFor(count - due), truth: tokensFor(due - count) }, true)
  const token = { x: -width / 2, y: -pitch * 0.44, width, height: pitch * 0.88, rx: Math.min(12, pitch * 0.4) }
  return [...tokens.entries()].map(([n, is]) => (
    <g key={n} transform={`translate(0 ${-3 - (n + 0.5) * pitch})`}>
      <rect className="df-token" data-is={is} {...token} />
      {is === 'missing' && pitch > 16 && (
        <Label text={['owed', '✕']} width={width - 4} size={14} color="var(--fault)" />
      )}
      {is === 'extra' && pitch > 16 && <Label text={['extra', '+']} width={width - 2} weight={700} color="#171b24" />}
    </g>
  ))
}

function Caption({ jar: { word, count, due: truth }, width }: { jar: Jar; width: number }) {
  const verdict = verdictOf({ count, truth }, count < truth)
  const color = count < truth ? 'var(--notice)' : verdict.color
  const wordings = [verdict.text, `${count} ≠ ${truth}`, `${count}`]
  return (
    <>
      <Label text={word} y={19} size={17} width={width} weight={640} color="currentColor" />
      <Label text={wordings} y={39} size={17} width={width - 6} weight={700} color={color} />
    </>
  )
}

/** The lid notes the last line that changed the count, and turns that line's repeats away. */
function Lid({ jar: { stamp, skips }, y, half, isTall }: { jar: Jar; y: number; half: number; isTall: boolean }) {
  const words = { width: 2 * half - 2, weight: 700 }
  const note = [isTall ? 'repeat\nskipped' : 'skipped', 'skip', '↩']
  const lid = { y: y + 11, width: 2 * half, height: 28, rx: 6, fill: skips === null ? 'var(--ink)' : 'var(--ok)' }
  return (
    <g data-skipped={skips !== null || undefined}>
      <Plate {...lid} text={[`line ${stamp}`, `${stamp}`]} size={18} weight={700} color="var(--panel)" />
      {skips !== null && <Label {...words} text={note} lines={2} y={y + (isTall ? 48 : 36)} color="var(--ok)" />}
    </g>
  )
}
