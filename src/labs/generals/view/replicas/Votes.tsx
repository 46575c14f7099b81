import { plural, type ProcessId } from '../../../../kit/index.ts'
import { Appear, hueColor, hueInk, Label, memoByValue, Plate, Presence, Stroke } from '../../../../ui/index.ts'
import { isName, requestHue, wordsOf } from '../../narration/labels.ts'
import { Mask, MASK_RED } from '../figures/Mask.tsx'
import { INK, onPaper, paint, PAPER, SEAL_GREEN } from '../figures/paint.ts'
import { Seal } from '../figures/Paper.tsx'
import { columnX, type Office, valueOf } from './layout.ts'
import type { Tally } from '../../view-model/progress.ts'
import { hasRemarks } from './Remarks.tsx'

interface VotesProps {
  office: Office
  row: number
  of: Tally
  quorum: number
  /** The sequence number that the votes are for. */
  line: number
  liars: readonly ProcessId[]
  /** Its age, if the two rows belong to different views. */
  round: 'old' | 'new' | null
}

/** A line for one request. Each vote hangs above its sender, and a seal on it is that sender's commit. */
export const Votes = memoByValue(function Votes(props: VotesProps) {
  const { office, row, of, liars, round } = props
  const { digest, voters, confirmers } = of
  const { top, pitch, height, head } = office.rows
  return (
    <g
      role="img"
      aria-label={`${wordsOf(digest)} has prepares from ${voters.join(', ')} and commits from ${confirmers.join(', ') || 'nobody'}`}
      transform={`translate(0 ${top + row * pitch})`}
    >
      <Line {...props} />
      <Score {...props} />
      <Presence>
        {voters.map((id) => (
          <Appear key={id} x={columnX(office, id)} y={(height + head) / 2}>
            <Vote
              {...{ office, id, digest }}
              isOld={round === 'old'}
              isMasked={liars.includes(id)}
              isConfirmed={confirmers.includes(id) && !hasRemarks(office)}
            />
          </Appear>
        ))}
      </Presence>
    </g>
  )
})

/** The line, and at its left end the request. */
function Line({ office, of: { digest }, round, line }: VotesProps) {
  const { width, left, scale, narrow, rows } = office
  const words = wordsOf(digest)
  const y = rows.head + 5 * scale
  const fontSize = scale > 0.85 && !narrow ? 22 : 15
  const name = `${isName(digest) && !narrow ? 'Votes for ' : ''}${words.slice(0, 12)}`
  const at = { ...(narrow ? { x: 12, y: 10 } : { x: 30 * scale, y: rows.height / 2 }), anchor: 'start' } as const
  const note = round ? `${round} round` : !office.isStory && `for line ${line}`
  return (
    <>
      <path d={`M${left} ${y}H${width - left}`} strokeWidth={3 * scale} style={{ stroke: 'var(--scene-wood-shade)' }} />
      {[left, width - left].map((x) => (
        <circle key={x} cx={x} cy={y} r={6 * scale} style={paint('wood-shade')} />
      ))}
      <Label {...at} text={narrow && round ? `${name} (${round} round)` : name} size={fontSize} weight={700} />
      {note && !narrow && <Label {...at} text={note} y={at.y + fontSize * 1.2} size={14} />}
    </>
  )
}

function Score({ office, of: { voters, confirmers }, quorum, liars }: VotesProps) {
  const { width, left, scale, narrow, rows } = office
  const count = ({ length }: readonly ProcessId[], word: string) => ({
    text: `${length >= quorum ? '✓ ' : ''}${plural(length, word)}`,
    isEnough: length >= quorum,
    isCount: true,
  })
  const votes = count(voters, 'vote')
  const confirms = count(confirmers, 'confirm')
  const second = confirms.isEnough || narrow ? confirms : { ...confirms, text: `only ${confirms.text}` }
  const lines = [votes, ...(confirmers.length > 0 ? [second] : [])]
  if (lines.length < 2 && !votes.isEnough) lines.push({ text: `needs ${quorum}`, isEnough: false, isCount: false })
  if (narrow)
    return <Label text={lines.map(({ text }) => text).join(', ')} x={width - 14} y={10} anchor="end" size={14} />
  const honest = voters.filter((id) => !liars.includes(id)).length
  if (!office.isStory && votes.isEnough && honest < quorum && rows.pitch > 54)
    lines.splice(1, 0, { text: `only ${honest} honest`, isEnough: false, isCount: false })
  const fontSize = scale > 0.85 ? 20 : 14
  return lines.map(({ text, isEnough, isCount }, i) => (
    <Label
      key={text}
      text={text}
      x={width - left / 2 - 4 * scale}
      y={rows.height / 2 + fontSize * 1.22 * (i - (lines.length - 1) / 2)}
      {...(isCount ? { size: fontSize, weight: 700 } : { size: fontSize - 4 })}
      color={isEnough ? 'var(--ok)' : undefined}
    />
  ))
}

interface VoteProps extends Record<'isOld' | 'isMasked' | 'isConfirmed', boolean> {
  office: Office
  id: ProcessId
  digest: string
}

/** A ballot on a peg, with its sender and its request. */
function Vote({ office, id, digest, isOld, isMasked, isConfirmed }: VoteProps) {
  const { step, scale, rows } = office
  const width = Math.min(step * 0.66, Math.max(76, 104 * scale))
  const height = (rows.height - rows.head) * 0.9
  const hue = requestHue(digest)
  const isLarge = width > 88 && height > 64
  const [fill, ink] = isOld ? [onPaper(hueColor(hue), 30), INK] : [hueColor(hue), hueInk(hue)]
  const box = { x: -width / 2, y: -height / 2, width, height, rx: 4 }
  const isTall = width > 44 && height > 42
  const value = valueOf(wordsOf(digest)).slice(0, 6)
  const hasMask = isMasked && width > 70
  return (
    <>
      <rect {...box} transform="translate(2 3)" style={paint('shade')} />
      <rect {...box} style={{ fill }} />
      {isTall && (
        <>
          <rect x={box.x + 3} y={box.y + 3} width={width - 6} height={height * 0.46} rx={2} fill={PAPER} />
          {hasMask && <Mask x={isLarge ? -20 : -15} y={-height * 0.18} size={isLarge ? 0.6 : 0.55} color={MASK_RED} />}
          <Label text={id} x={hasMask ? 14 : 0} y={-height * 0.19} size={isLarge ? 18 : 14} weight={640} color={INK} />
        </>
      )}
      {width > 44 && (
        <Label
          text={isTall ? value : id}
          y={isTall ? height * 0.26 : 0}
          size={isLarge ? 24 : 14}
          weight={700}
          color={ink}
        />
      )}
      <Plate y={box.y - 1.5 * scale} width={8 * scale} height={15 * scale} rx={3 * scale} fill="var(--scene-wood)" />
      <Presence>
        {isConfirmed && (
          <Appear x={width > 44 ? width / 2 + 2 : 0} y={height * 0.2}>
            <Confirm r={Math.min(height * 0.3, width * (width > 44 ? 0.18 : 0.36))} />
          </Appear>
        )}
      </Presence>
    </>
  )
}

/** The seal of a commit. */
export const Confirm = ({ r }: { r: number }) => (
  <>
    <circle r={1.25 * r} fill={PAPER} />
    <Seal r={r} color={SEAL_GREEN}>
      <Stroke d="M-6.4 0l4.8 4.8 8 -9.6" color="#fff" width={3.2} />
    </Seal>
  </>
)
