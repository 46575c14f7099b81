import { who } from '../../../base/names.ts'
import {
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  useContext,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { createPortal } from 'react-dom'
import { formatDuration } from '../../../base/units.ts'
import type { ContentsField, MessageContents } from '../../../features/narration/contents-view.ts'
import type { Flying } from '../../../features/narration/world-view.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { AskWhy } from '../../ask-why.ts'
import { useOutsidePress } from '../../controls/Menu.tsx'
import { Icon } from '../../icons.tsx'
import { Tool } from '../../Tool.tsx'
import { placeBeside } from '../beside.ts'
import { MESSAGE_FAULTS, type MessageAction } from './message-faults.ts'
import { MessageReaderContext } from './message-reader.ts'
import { MessageForm } from './MessageForm.tsx'
import './message-card.css'

interface CardProps {
  flight: Flying
  /** The message on the stage. */
  mark: SVGElement
  dispatch(command: Command<LabTypes>): void
  onClose(): void
}

/** What a message in flight says, its fields, and what can be done to it. Playback waits while it is open. */
export function MessageCard({ flight, mark, dispatch, onClose }: CardProps) {
  const contents = useContents(flight.id)
  const [edits, setEdits] = useState(false)
  // It appears whole, so that no button moves under the pointer.
  if (contents === undefined) return null
  const act = (action: MessageAction) => {
    dispatch({ type: 'message', id: flight.id, do: action })
    onClose()
  }
  const says = `“${contents?.says ?? (mark.textContent || flight.label)}”`
  return createPortal(
    <Card key={String(edits)} {...{ flight, mark, says, onClose }}>
      {edits && contents !== null ? (
        <MessageForm
          message={contents.message}
          onDone={(replace) => act({ replace })}
          onCancel={() => setEdits(false)}
        />
      ) : (
        <>
          {contents !== null && contents.fields.length > 0 && <Fields fields={contents.fields} />}
          <Faults contents={contents} onAct={act} onEdit={() => setEdits(true)} />
          <Links flight={flight} onClose={onClose} />
        </>
      )}
    </Card>,
    document.body,
  )
}

function Card(props: Omit<CardProps, 'dispatch'> & { says: string; children: ReactNode }) {
  const { flight, mark, says, onClose, children } = props
  const { type, from, to } = flight
  const root = useRef<HTMLDivElement>(null)
  const saysId = useId()
  const [style] = useState(() => ({ '--hue': getComputedStyle(mark).color }) as CSSProperties)
  useOutsidePress(root, onClose)
  useLayoutEffect(() => {
    const card = root.current as HTMLElement
    const place = () => pointAt(card, mark, [from, to])
    place()
    if (!card.contains(document.activeElement)) card.focus({ preventScroll: true })
    addEventListener('resize', place)
    return () => removeEventListener('resize', place)
  }, [mark, from, to])
  const leave = () => {
    onClose()
    mark.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (/^(Escape|Enter| |Arrow.*)$/.test(event.key)) event.stopPropagation()
    if (event.key === 'Escape') leave()
  }
  return (
    <div
      ref={root}
      className="message-card card"
      role="dialog"
      aria-label={`${type} from ${who(from)} to ${who(to)}`}
      aria-describedby={saysId}
      tabIndex={-1}
      {...{ style, onKeyDown }}
    >
      <div className="message-head">
        <strong>
          {who(from)} → {who(to)}
        </strong>
        <span>{type}</span>
        <Tool className="icon-button" label="Close" onClick={leave}>
          <Icon name="close" />
        </Tool>
      </div>
      <div className="message-body">
        <p id={saysId} className="message-says">
          {says}
        </p>
        {children}
      </div>
    </div>
  )
}

const GAPS = Array.from({ length: 12 }, (_, i) => 12 + 30 * i)

/** Places the card near the message, clear of the header, the dock and the servers. Sender and receiver count twice. */
function pointAt(card: HTMLElement, mark: SVGElement, ends: readonly string[]): void {
  const anchor = mark.getBoundingClientRect()
  const parts = ['.top-bar, .dock', '.server-hit', ...ends.map((id) => `[data-server="${CSS.escape(id)}"] .server-hit`)]
  const avoid = parts
    .flatMap((part) => [...document.querySelectorAll(part)])
    .map((part) => part.getBoundingClientRect())
  const { x, y, width, height, side } = placeBeside(card, anchor, { avoid, gaps: GAPS })
  const gap = Math.max(x - anchor.right, anchor.x - x - width, y - anchor.bottom, anchor.y - y - height)
  card.style.setProperty('--gap', `${gap}px`)
  card.dataset['side'] = side
  card.style.setProperty('--tip-x', `${anchor.x + anchor.width / 2 - x}px`)
  card.style.setProperty('--tip-y', `${anchor.y + anchor.height / 2 - y}px`)
}

function Fields({ fields }: { fields: readonly ContentsField[] }) {
  return (
    <dl className="message-fields">
      {fields.map(({ name, value }) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{[value].flat().join('\n')}</dd>
        </div>
      ))}
    </dl>
  )
}

/** The lab's suggested replacements, the faults, and Edit. */
function Faults(props: { contents: MessageContents | null; onAct(action: MessageAction): void; onEdit(): void }) {
  const { contents, onAct, onEdit } = props
  const { instead = [], undeliverable = null, fixed = null } = contents ?? {}
  const buttons = (areDelays: boolean) =>
    MESSAGE_FAULTS.filter(({ act }) => (typeof act === 'object') === areDelays).map(({ label, act }) => (
      <Tool key={label} label={label} disabled={act === 'deliver' ? undeliverable : null} onClick={() => onAct(act)}>
        {typeof act === 'object' ? formatDuration(act.delay) : label}
      </Tool>
    ))
  return (
    <>
      {instead.map(({ label, message }) => (
        <Tool key={label} onClick={() => onAct({ replace: message })}>
          Say “{label}” instead
        </Tool>
      ))}
      <div className="row message-buttons">
        {buttons(false)}
        {contents !== null && (
          <Tool disabled={fixed} onClick={onEdit}>
            Edit
          </Tool>
        )}
      </div>
      <div className="row message-buttons">
        <span aria-hidden="true">Delay by</span>
        {buttons(true)}
      </div>
      {undeliverable !== null && <small>It cannot be delivered: {undeliverable}.</small>}
      {fixed !== null && <small>It cannot be edited: {fixed}.</small>}
    </>
  )
}

/** The views that tell more. Each replaces the card. */
function Links({ flight: { id, to, sentAt, bytes }, onClose }: Pick<CardProps, 'flight' | 'onClose'>) {
  const ask = useContext(AskWhy)
  const reader = useContext(MessageReaderContext)
  const follow = reader?.follower?.(id, to)
  const link = (label: string, open: () => void) => (
    <Tool
      className="link-button"
      onClick={() => {
        open()
        onClose()
      }}
    >
      {label}
    </Tool>
  )
  return (
    <div className="message-links">
      {ask && link('Why?', () => ask({ type: 'message', id, sentAt }))}
      {follow && link(`See what ${who(to)} decides`, follow)}
      {reader?.showBytes && link(`Bytes (${bytes})`, () => reader.showBytes?.(id))}
    </div>
  )
}

/** Undefined until the engine has answered; null if the message cannot be read. */
function useContents(id: string): MessageContents | null | undefined {
  const reader = useContext(MessageReaderContext)
  const [contents, setContents] = useState<MessageContents | null>()
  useEffect(() => {
    if (reader === null) return
    reader.read(id).then(setContents, () => setContents(null))
    return reader.hold()
  }, [reader, id])
  return reader === null ? null : contents
}
