import {
  Arrow,
  Bubble,
  type BubbleProps,
  hueColor,
  hueInk,
  memoByValue,
  type Point,
  Tag,
} from '../../../../ui/index.ts'
import { requestHue, wordsOf } from '../../narration/labels.ts'
import { PAPER } from '../figures/paint.ts'
import { figureX, headRoute, type Office } from './layout.ts'
import type { Progress, Tally } from '../../view-model/progress.ts'

interface RemarksProps {
  office: Office
  all: readonly Progress[]
  tallies: readonly Tally[]
  phase: number
  quorum: number
  /** Whether trays show what the loyal replicas have counted. */
  isCounted: boolean
}

/** An arrow for each proposal that has arrived. */
export const Proposals = memoByValue(function Proposals({ office, all }: Pick<RemarksProps, 'office' | 'all'>) {
  const isLarge = office.scale > 0.85
  return (
    <g aria-hidden="true">
      {all.map(({ id, primary, told }) => {
        if (id === primary || told === '') return null
        const route = headRoute(office, primary, id)
        const hue = requestHue(told)
        return (
          <g key={id}>
            <Arrow route={route} color={hueColor(hue)} width={isLarge ? 4 : 3} />
            {office.step > 150 && (
              <Tag
                {...route(0.68)}
                text={wordsOf(told)}
                size={isLarge ? 20 : 16}
                color={hueColor(hue)}
                ink={hueInk(hue)}
              />
            )}
          </g>
        )
      })}
    </g>
  )
})

/** Whether the replicas have room to speak. Otherwise a seal on a vote stands for “I confirm”. */
export const hasRemarks = ({ isStory, scale, step }: Office): boolean => isStory && scale > 0.6 && step > 150

function remarkOf({ tallies, phase, quorum, isCounted }: RemarksProps, one: Progress): Partial<BubbleProps> | null {
  const { id, isLoyal, voters, hasFetched, told } = one
  const [first, second] = tallies.filter(({ confirmers }) => confirmers.includes(id))
  if (second) return { title: 'I confirm both!', bad: true }
  if (first && isLoyal && isCounted) return null
  if (first) return { title: `I confirm ${wordsOf(first.digest)}`, hue: requestHue(first.digest) }
  if (hasFetched) return { text: isCounted ? 'They can’t all lie.' : 'I copy their result.' }
  if (phase === 2 && isLoyal && told !== '')
    return { text: voters.length >= quorum ? `Did others count ${quorum}?` : 'I see no winner.' }
  return phase === 1 && tallies.filter((tally) => tally.voters.includes(id)).length > 1
    ? { title: 'I vote for both!', bad: true }
    : null
}

/** The dots of a thought, from a replica up to its tray. */
const Trail = ({ x, y, scale }: Point & { scale: number }) => (
  <g transform={`translate(${x} ${y}) scale(${scale})`} fill={PAPER} stroke="#d9c7a5" strokeWidth={1.5} aria-hidden>
    <circle cy={-8} r={5} />
    <circle cy={-27} r={7.5} />
    <circle cy={-53} r={11} />
  </g>
)

/** What the replicas of the story say in a still picture. */
export const Remarks = memoByValue(function Remarks(props: RemarksProps) {
  const { office, all, isCounted } = props
  const size = office.scale > 0.85 ? 18 : 14
  return all.map((one) => {
    const words = remarkOf(props, one)
    const to = { x: figureX(office, one.id), y: office.headY - 7 }
    if (words === null)
      return isCounted && one.isLoyal && one.told !== '' && <Trail key={one.id} {...to} scale={office.scale} />
    return <Bubble key={one.id} {...words} to={to} size={words.title ? Math.ceil(size * 0.88) : size} />
  })
})
