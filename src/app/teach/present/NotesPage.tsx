import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { Button, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'
import { Words } from '../../learn/lesson/Words.tsx'
import { openChannel, type Shown, type ToNotes, type ToPresenter } from './channel.ts'
import { STEP_KEYS } from '../../frame/caption/step-keys.ts'
import { isTurnedOff } from '../../frame/controls/taken-keys.ts'
import '../../learn/lesson/lesson.css'
import './notes.css'

/** The speaker's window: notes, next step and elapsed time. It follows the presentation. */
export function NotesPage() {
  const [shown, send] = usePresentation()
  useLayoutEffect(() => void (document.title = 'Notes · Netsplit'), [])
  useWindowEvent('keydown', (event) => {
    const meaning = STEP_KEYS[event.key]
    if (meaning !== undefined && !isTurnedOff(event)) send(meaning)
  })
  return (
    <main className="notes">
      <header>
        <h1>{shown?.title ?? 'Notes'}</h1>
        <Elapsed />
      </header>
      {shown === null ? (
        <p className="dim">No presentation is running. Open a lesson and press F there, then N.</p>
      ) : (
        <Notes shown={shown} />
      )}
      <footer>
        <Button onClick={() => send('goBack')}>Back</Button>
        <Button aria-pressed={shown?.blank ?? false} onClick={() => send('blank')}>
          Dark
        </Button>
        <PrimaryButton onClick={() => send('goOn')}>
          {shown?.playing === true && shown.count > 0 ? 'Skip ahead' : 'Next'}
        </PrimaryButton>
      </footer>
    </main>
  )
}

function Notes({ shown }: { shown: Shown }) {
  const { count, step, heading, notes, words, happened, next } = shown
  return (
    <section aria-live="polite">
      {count > 0 && (
        <p className="dim">
          Step {step + 1} of {count}
        </p>
      )}
      {heading !== '' && <h2>{heading}</h2>}
      {notes !== '' && (
        <div className="notes-own">
          <Words text={notes} glossary={[]} />
        </div>
      )}
      <div className="lesson-text">
        <Words text={words} glossary={[]} />
      </div>
      {happened.length > 0 && <Happened stories={happened} />}
      {count > 0 && next[0] !== undefined && (
        <p className="notes-next">
          Next: <b>{next[0]}</b>
        </p>
      )}
      {count === 0 && next.length > 0 && <ToTry what={next} />}
    </section>
  )
}

function Happened({ stories }: { stories: Shown['happened'] }) {
  return (
    <>
      <h3>What happened</h3>
      <ol className="plain-list notes-happened">
        {stories.map(({ at, text }) => (
          <li key={at + text}>
            <span className="dim">{at}</span> {text}
          </li>
        ))}
      </ol>
    </>
  )
}

function ToTry({ what }: { what: readonly string[] }) {
  return (
    <>
      <h3>Next steps</h3>
      <ul className="plain-list notes-try">
        {what.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </>
  )
}

/** The presentation that opened this window. */
const ownId = (): string | null => new URLSearchParams(location.search).get('notes') || null

type Order = Exclude<ToPresenter['type'], 'hello'>

/** Returns the presentation's state and a send function. Without an id in the URL, follows the first to answer. */
function usePresentation(): [Shown | null, (order: Order) => void] {
  const [shown, setShown] = useState<Shown | null>(null)
  const channel = useRef<BroadcastChannel | null>(null)
  const id = useRef(ownId())
  const [send] = useState(() => (type: Order) => {
    if (id.current !== null) channel.current?.postMessage({ type, id: id.current } satisfies ToPresenter)
  })
  useEffect(() => {
    const opened = (opener ? openChannel(opener) : null) ?? openChannel()
    channel.current = opened
    if (opened === null) return
    opened.onmessage = ({ data }: MessageEvent<ToNotes>) => {
      const isFirst = id.current === null && data.type === 'step'
      if (data.id !== id.current && !isFirst) return
      if (data.type === 'close') window.close()
      id.current = data.type === 'step' ? data.id : ownId()
      setShown(data.type === 'step' ? data : null)
    }
    opened.postMessage({ type: 'hello', id: id.current } satisfies ToPresenter)
    return () => opened.close()
  }, [])
  return [shown, send]
}

/** Minutes and seconds since the window was opened. */
function Elapsed() {
  const [seconds, setSeconds] = useState(0)
  useEffect(() => {
    const begun = performance.now()
    const timer = setInterval(() => setSeconds(Math.floor((performance.now() - begun) / 1_000)), 500)
    return () => clearInterval(timer)
  }, [])
  return <time>{`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`}</time>
}
