import { memo, useEffect, useRef, useState } from 'react'
import { MODIFIER } from '../../../ui/controls/modifier-key.ts'
import { formatInstant } from '../../../base/units.ts'
import type { EventLine } from '../../../engine/messages.ts'
import { actions } from '../../core/actions.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { askWhy } from '../../core/answers/ask.ts'
import { foldedWords, foldLines, type Line } from './fold-stories.ts'
import { lastLineBy, storiesAt } from '../../core/time/scale.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { useReadable } from '../../frame/controls/use-throttled.ts'

/** Lines in the list. A paused run has more, to scroll back through. */
const SHOWN = { playing: 14, paused: 60 }

/** The latest stories up to the current moment, newest first. */
export function EventsPanel() {
  const playing = useStore((s) => s.playing)
  const calm = useStore((s) => s.speed <= 0.5)
  const ready = useStore((s) => s.frame !== null)
  const news = useReadable(newsOf)
  // Freeze the list while the pointer is over it.
  const [held, setHeld] = useState<News | null>(null)
  const { recent, undoable } = (playing ? held : null) ?? news
  const list = useRef<HTMLOListElement>(null)
  const newest = recent[0]?.story.seq
  const isScrolled = useRef(false)
  // Scroll the newest line into view. That forces a layout, so do it only when needed.
  useEffect(() => {
    if (newest !== undefined && isScrolled.current) list.current?.scrollTo({ top: 0 })
  }, [newest])
  return (
    <section className="happened" aria-label="What just happened">
      <Redo />
      <ol
        ref={list}
        className="plain-list"
        data-calm={calm || undefined}
        onPointerEnter={({ pointerType }) => pointerType === 'mouse' && setHeld(news)}
        onScroll={({ currentTarget }) => (isScrolled.current = currentTarget.scrollTop > 0)}
        onPointerLeave={() => setHeld(null)}
      >
        {recent.map((line) => (
          <Row key={line.story.seq} story={line.story} folded={foldedWords(line)} undo={line.story === undoable} />
        ))}
      </ol>
      {recent.length === 0 && (
        <p className="dim">{ready && 'All is normal. Only routine messages have been sent so far.'}</p>
      )}
    </section>
  )
}

/** Shown after an undo, until the next action. */
function Redo() {
  const redoable = useStore((s) => s.tree.redoable)
  if (!redoable) return null
  return (
    <LinkButton className="happened-redo" onClick={() => actions.redo()} title={`Redo (${MODIFIER}+Shift+Z)`}>
      Redo
    </LinkButton>
  )
}

const Row = memo(function Row({ story, folded, undo }: { story: EventLine; folded: string; undo: boolean }) {
  return (
    <li data-tone={story.tone}>
      <button type="button" className="happened-row" onClick={() => actions.seek(story.at)} title="Go to this moment">
        <time>{formatInstant(story.at)}</time>
        <i />
        <span>
          {story.text}
          {folded !== '' && <small className="dim"> ({folded})</small>}
        </span>
      </button>
      <LinkButton
        className="happened-why"
        aria-label={`Why “${story.text}”?`}
        title="Why?"
        onClick={() => askWhy({ type: 'event', seq: story.seq })}
      >
        Why?
      </LinkButton>
      {undo && (
        <LinkButton onClick={() => actions.undo()} title={`Undo (${MODIFIER}+Z)`}>
          Undo
        </LinkButton>
      )}
    </li>
  )
})

interface News {
  /** The latest lines up to the current moment, newest first. */
  recent: readonly Line[]
  undoable: EventLine | undefined
}

let known: { stories: PageState['stories']; run: PageState['run']; last: number; most: number; news: News } | null =
  null

/** Returns the same object while the content is unchanged. */
function newsOf({ stories, run, frame, playing }: PageState): News {
  const most = playing ? SHOWN.playing : SHOWN.paused
  const last = lastLineBy(stories, frame?.seq ?? 0)
  if (known === null || known.stories !== stories || known.run !== run || known.last !== last || known.most !== most) {
    const recent = foldLines(stories, last, most)
    known = { stories, run, last, most, news: { recent, undoable: undoableLine(stories, run) } }
  }
  return known.news
}

/** The story of the last thing that the user did; a scenario's own commands are not taken back. */
function undoableLine(stories: readonly EventLine[], run: PageState['run']): EventLine | undefined {
  const command = run?.commands.findLast((timed) => timed.scripted !== true)
  if (command === undefined) return undefined
  return storiesAt(stories, command.at).findLast((story) => story.tone === 'user')
}
