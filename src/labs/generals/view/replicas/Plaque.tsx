import { hueColor, hueInk, Label, memoByValue, Plate } from '../../../../ui/index.ts'
import { requestHue, short, wordsOf } from '../../narration/labels.ts'
import { INK, onPaper, PAPER } from '../figures/paint.ts'
import { columnX, type Office } from './layout.ts'
import { type Progress, proposalVerb } from '../../view-model/progress.ts'
import { hasTrays } from './Trays.tsx'

interface PlaqueProps {
  office: Office
  of: Progress
  phase: number
  role: string
  hasLiars: boolean
  /** An earlier line that others have executed, and it has not. */
  gap: number | null
  /** The line on which it differs from another loyal replica, and what it has executed there. */
  differs: { number: number; digest: string } | null
}

/** Two short parts of a phrase. With a digest, the plaque takes that request's colour. */
function wordsOn({ office, of, phase, role, hasLiars, differs, gap }: PlaqueProps): [string, string, digest?: string] {
  const { isLoyal, told, voters, executed, hasFetched } = of
  const name = (digest: string) => wordsOf(digest).slice(0, 9)
  const [leader, other] = office.isStory ? ['leader', 'server'] : ['primary', role === 'backup' ? role : 'replica']
  if (role === 'down' || role === 'paused') return [of.id, role === 'down' ? 'crashed' : role]
  if (differs !== null && !office.isStory) return [`✕ line ${differs.number}:`, name(differs.digest), differs.digest]
  if (gap !== null && isLoyal) return ['still lacks', `line ${gap}`]
  if (!hasLiars && told === '') return role === 'primary' ? ['the', leader] : ['a', other]
  if (!isLoyal || told === '') return [isLoyal ? 'honest' : 'lying', role === 'primary' ? leader : other]
  if (executed !== null && hasFetched && office.isStory) return ['copied', 'the sale', executed]
  if (executed !== null)
    return [office.isStory ? 'sold to' : hasFetched ? 'fetched' : 'executed', name(executed), executed]
  if (phase === 2 && hasTrays(office)) return ['not sold', 'yet']
  if (phase === 2) return [`counts ${voters.length}`, `for ${name(told)}`, told]
  return [proposalVerb(of, role), name(told), told]
}

/** What one replica knows, on the front of the counter. */
export const Plaque = memoByValue(function Plaque(props: PlaqueProps) {
  const { office, of } = props
  const { counterY, floor, step, scale, book } = office
  const [first, second, digest] = wordsOn(props)
  const text = step > 150 ? `${first} ${second}` : step > 70 ? `${first}\n${second}` : ''
  const width = Math.min(step * 0.88, 230 * scale + 30)
  const height = floor - counterY - 32 * scale
  const hue = requestHue(digest ?? '')
  const size = step > 225 && scale > 0.85 ? 20 : 14
  const tint = digest ? onPaper(hueColor(hue), 26) : PAPER
  const isSolid = (of.executed ?? props.differs) !== null && digest !== undefined
  const [fill, color] = isSolid ? [hueColor(hue), hueInk(hue)] : of.isLoyal ? [tint, INK] : ['var(--scene-liar)', PAPER]
  return (
    <g
      role="img"
      aria-label={`${of.id} was told ${short(of.told) || 'nothing'}, and has ${of.voters.length} matching prepares and ${of.ready.length} commits`}
      transform={`translate(${columnX(office, of.id)} ${(counterY + floor) / 2 + 6 * scale})`}
    >
      {book !== 'front' && <Plate {...{ width, height, fill }} rx={8 * scale} />}
      {book !== 'front' && <Label {...{ text, size, color }} lines={2} weight={640} />}
    </g>
  )
})
