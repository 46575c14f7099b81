import { memo, type ReactNode } from 'react'
import type { Caption } from '../../../ui/lab-view.ts'
import { useLabels } from './language.ts'
import { type Hint, hintText } from '../../../features/narration/hint.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import './caption.css'

interface CaptionViewProps {
  text: string
  hint?: Hint | undefined
  tone?: Caption['tone'] | undefined
  /** The longest words to come. Room is kept for them, so that the stage does not jump. */
  longest?: { text: string; hint: string } | undefined
  /** The words belong to a stop that playback has left. */
  isPast?: boolean
  onWhy?: (() => void) | undefined
  /** A story's progress and its button. Room is kept for them on both sides of the words. */
  guide?: ReactNode
  /** In free play, the suggestion. It and *Why?* then have fixed places, and the words begin at the left. */
  tools?: ReactNode
  /** Follows the text, such as the time that is left. */
  after?: ReactNode
  /** Follows the hint in its line, such as a button. */
  offer?: ReactNode
  /** A small line above the text, and a mark before it. */
  above?: ReactNode
  mark?: ReactNode
  /** Stands below the text, in place of a hint: a lesson's words and choices. */
  children?: ReactNode
  /** A screen reader announces each change at once. */
  isLive?: boolean
}

/** The one narrator: what just happened, then one thing to try. */
export const CaptionView = memo(function CaptionView(props: CaptionViewProps) {
  const { tone, longest, isPast, onWhy, guide, offer, above, mark, children, isLive, tools, after } = props
  const text = props.text
  const hint = hintText(props.hint)
  const say = useLabels()
  const why = (
    <LinkButton className="caption-why" title="Show the causes (Y)" disabled={!onWhy} onClick={onWhy}>
      {say('why')}
    </LinkButton>
  )
  const layout = tools ? { 'data-tools': '' } : guide ? { 'data-guided': '' } : {}
  return (
    <section className="caption" aria-label="Caption" data-tone={tone} {...layout}>
      <div data-words-top="" tabIndex={-1} data-past={isPast || undefined} aria-live={isLive ? 'polite' : undefined}>
        {above && <p className="caption-above">{above}</p>}
        <div className="caption-text" data-long={text.length > LONG || undefined}>
          {mark}
          {text !== '' && <h2 key={text}>{inLines(forPointer(text))}</h2>}
          {after}
          {!tools && onWhy !== undefined && why}
        </div>
        {(hint !== '' || offer) && (
          <div className="caption-hint">
            {withTerms(forPointer(hint))}
            {offer}
          </div>
        )}
        {children}
      </div>
      {longest !== undefined && (
        <div className="caption-room" aria-hidden="true">
          <p
            className="caption-text"
            data-long={longest.text.length > LONG || undefined}
            data-words={`${longest.text} ${say('why')}`}
          />
          <p className="caption-hint" data-words={longest.hint} />
        </div>
      )}
      {tools && why}
      {tools}
      {guide}
    </section>
  )
})

/** A sentence with more characters is set smaller. */
const LONG = 76

/** Sentences that fit a line each break between them, not in the middle of one. */
function inLines(text: string): ReactNode {
  const [, first, second] = /^(.{12,64}[.?!]) (.{12,62})$/.exec(text) ?? []
  if (first === undefined) return text
  return (
    <>
      <span>{first}</span> <span>{second}</span>
    </>
  )
}

/** Words in quotation marks, such as a new term, are set in bold. */
const withTerms = (text: string): ReactNode =>
  // oxlint-disable-next-line react/no-array-index-key -- the parts of one sentence
  text.split(/(“[^”]{1,30}”)/).map((part, i) => (i % 2 === 0 ? part : <b key={i}>{part}</b>))

const TOUCH = matchMedia('(pointer: coarse), (max-width: 640px)')

/** Says “tap” for “click” on a touch screen. */
export const forPointer = (text: string): string =>
  TOUCH.matches ? text.replaceAll(/\bclick\b/g, 'tap').replaceAll(/\bClick\b/g, 'Tap') : text
