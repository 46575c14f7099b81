import { type ComponentProps, use, useState } from 'react'
import { Boundary } from '../../../ui/Boundary.tsx'
import type { Chapter } from '../chapter.ts'
import { SlideFigure } from '../figures/SlideFigure.tsx'
import { Box } from '../text/Box.tsx'
import { Html } from '../text/Html.tsx'
import { LiveContext } from '../text/live.ts'
import { RuleSwitch } from '../text/RuleSwitch.tsx'
import { Sheet } from '../text/Sheet.tsx'
import { Scaled } from './Scaled.tsx'
import {
  choiceAt,
  headingOf,
  letterOf,
  picturesOf,
  type Slide,
  type SlideBlock,
  type SlideRule,
  timed,
} from './slide.ts'
import './slides.css'

interface Props {
  chapter: Chapter
  index: number
  slide: Slide
  /** Without it, the slide is complete and at rest, as on paper. */
  click?: number
}

export function SlideView({ chapter, index, slide, click }: Props) {
  const { blocks } = slide
  const heading = headingOf(slide, choiceAt(slide, click ?? 0))
  // The next click switches the rule on again.
  const [switched, setSwitched] = useState<{ rule: SlideRule; click: number | undefined } | null>(null)
  if (switched !== null && switched.click !== click) setSwitched(null)
  const off = switched?.rule
  const onSwitch = (rule: SlideRule | undefined) => setSwitched(rule ? { rule, click } : null)
  // While the figure is dragged to another outcome, the answer does not hold.
  const [movedAt, setMovedAt] = useState<number | null>(null)
  if (movedAt !== null && movedAt !== click) setMovedAt(null)
  const hand = { click, onMove: (isMoved: boolean) => setMovedAt(isMoved ? (click ?? null) : null) }
  const hasPicture = off !== undefined || blocks.some(({ type }) => type === 'figure' || type === 'pseudocode')
  return (
    <Scaled height={720}>
      <div className="lecture-slide" data-title={index === 0 || undefined} data-picture={hasPicture || undefined}>
        {index === 0 && <p className="slide-chapter">Chapter {chapter.number}</p>}
        <h2 dangerouslySetInnerHTML={{ __html: heading.html }} />
        <div className="slide-body">
          {off && <Without rule={off} />}
          {timed(blocks, click).map(({ block, key, ...now }) => {
            if (block.type === 'pause' || (off && block.type !== 'switches')) return null
            const isHidden = now.isWaiting || (block.type === 'answer' && movedAt !== null)
            return (
              <div key={key} data-block={block.type} data-waits={isHidden || undefined}>
                <Part {...{ block, hand, off, onSwitch }} click={now.click} />
              </div>
            )
          })}
        </div>
        <p className="slide-number">
          {chapter.title} · {index + 1} of {chapter.slides.length}
        </p>
      </div>
    </Scaled>
  )
}

type PictureProps = ComponentProps<typeof SlideFigure>

interface PartProps {
  block: Exclude<SlideBlock, { type: 'pause' }>
  click: number | undefined
  hand: NonNullable<PictureProps['hand']>
  off: SlideRule | undefined
  onSwitch(off: SlideRule | undefined): void
}

function Part({ block, click, hand, off, onSwitch }: PartProps) {
  switch (block.type) {
    case 'prose':
      return <Html className="chapter-prose" html={block.html} />
    case 'box':
      return <Box {...block} />
    case 'pseudocode':
      return <Sheet {...block} />
    case 'figure':
      return (
        <Picture
          figure={block.figure}
          at={block.at}
          hand={hand}
          {...(click === undefined ? { choice: block.choices[0] } : picturesOf(block)[click])}
        />
      )
    case 'answer':
      return <Html className="slide-answer" html={`<b>Answer: ${block.letter}.</b> ${block.html}`} />
    case 'choices':
      return <Choices {...block} isRevealed={block.reveals && click !== 0} />
    default:
      return (
        <div className="chapter-needs">
          {block.rules.map((rule) => (
            <RuleSwitch
              key={rule.name}
              {...rule}
              isOn={rule !== off}
              onChange={({ checked }) => onSwitch(checked ? undefined : rule)}
            />
          ))}
        </div>
      )
  }
}

/** It stays empty until the labs have loaded. */
export function Picture(props: PictureProps) {
  const isLoaded = Boolean(use(LiveContext)?.pictures)
  return (
    <div className="slide-picture">
      <Boundary name="This figure">{isLoaded && <SlideFigure key={props.choice} {...props} />}</Boundary>
    </div>
  )
}

const Without = ({ rule }: { rule: SlideRule }) => (
  <div data-block="figure">
    <Picture key={rule.name} figure={rule.without} />
  </div>
)

function Choices({ choices, right, isRevealed }: Extract<SlideBlock, { type: 'choices' }> & { isRevealed: boolean }) {
  return (
    <ol className="plain-list slide-choices">
      {choices.map(({ html }, i) => (
        <li key={html} data-right={isRevealed ? i === right : undefined}>
          <b>{letterOf(i)}</b>
          <Html html={html} />
          {isRevealed && i === right && <i>✓ Right</i>}
        </li>
      ))}
    </ol>
  )
}
