import { who, nameIds } from '../../../base/names.ts'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { formatDuration, ms } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { Flying } from '../../../features/narration/world-view.ts'
import { hueColor } from '../../../ui/hue.ts'
import { actions } from '../../core/actions.ts'
import { Menu, MenuItem } from '../../../ui/controls/Menu.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { askWhy } from '../../core/answers/ask.ts'
import { moved, onMessage, type Tray } from './trays.ts'
import type { Dragged } from './use-carried.ts'

interface TrayViewProps {
  tray: Tray
  dragged: Dragged | null
}

/** The messages held at one receiver, in delivery order. */
export function TrayView({ tray, dragged }: TrayViewProps) {
  const { receiver, closed, waiting } = tray
  const mine = dragged?.receiver === receiver ? dragged.target : null
  const all = waiting.map(({ id }) => onMessage(id, 'deliver'))
  return (
    <section className="held-tray" aria-label={`Waiting at ${who(receiver)}`}>
      <header data-held-door={receiver} data-target={mine?.type === 'deliver' || undefined}>
        <h3>
          {who(receiver)} <span className="dim">{waiting.length === 1 ? '1 waits' : `${waiting.length} wait`}</span>
        </h3>
        <Tool
          className="button small"
          label={`Deliver all that waits at ${who(receiver)}`}
          disabled={closed}
          onClick={() => actions.dispatchAll(all)}
        >
          Deliver all
        </Tool>
      </header>
      <ol className="plain-list">
        {waiting.map((flight) => (
          <Chip key={flight.id} {...{ flight, tray, dragged }} />
        ))}
        {mine?.type === 'before' && mine.id === null && <li className="held-gap" aria-hidden="true" />}
      </ol>
    </section>
  )
}

/** A held message. It can be dragged, reordered or dropped by keyboard, and has a menu of all actions. */
function Chip({ flight, tray, dragged }: TrayViewProps & { flight: Flying }) {
  const [open, setOpen] = useState(false)
  const chip = useRef<HTMLButtonElement>(null)
  const { id, type, label, from, hue } = flight
  const carried = dragged?.id === id ? dragged : null
  const target = dragged?.receiver === tray.receiver ? dragged.target : null
  useFocusAfter(chip)
  const close = (back: boolean) => {
    setOpen(false)
    if (back) chip.current?.focus()
  }
  return (
    <>
      {target?.type === 'before' && target.id === id && <li className="held-gap" aria-hidden="true" />}
      <li data-held-place={id} data-carried={carried === null ? undefined : ''}>
        <button
          ref={chip}
          type="button"
          className="held-chip"
          data-chip={id}
          aria-haspopup="menu"
          aria-expanded={open}
          aria-keyshortcuts="Alt+ArrowUp Alt+ArrowDown Delete"
          style={{
            color: hueColor(hue),
            ...(carried !== null && { transform: `translate(${carried.dx}px, ${carried.dy}px)` }),
          }}
          onClick={() => setOpen(!open)}
          onKeyDown={(event) => onKey(event, tray, id)}
        >
          <i />
          <span>
            <strong>{type}</strong> {label !== type && <span className="dim">{nameIds(label)}</span>}
          </span>
          <small>from {who(from)}</small>
        </button>
        <Tool
          className="button small"
          label={`Deliver ${type} from ${who(from)} to ${who(tray.receiver)}`}
          disabled={tray.closed}
          onClick={() => actions.dispatch(onMessage(id, 'deliver'))}
        >
          Deliver
        </Tool>
        {open && <ChipMenu flight={flight} tray={tray} onClose={close} />}
      </li>
    </>
  )
}

const DELAYS = [10, 50, 200].map(ms)

function ChipMenu({ flight, tray, onClose }: { flight: Flying; tray: Tray; onClose(back: boolean): void }) {
  const { id, type, from } = flight
  const up = moved(tray, id, -1)
  const down = moved(tray, id, 1)
  const [wasOpen] = useState(tray.closed === null)
  const place = useRef<HTMLDivElement>(null)
  // The menu's extent is only known after layout.
  useEffect(() => {
    // Do not return this: in newer browsers it is a promise, which React would call as the cleanup.
    place.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  const choose = (command: Command<LabTypes> | null, byKey: boolean) => {
    if (command !== null) actions.dispatch(command)
    onClose(byKey)
  }
  const item = (text: string, command: Command<LabTypes> | null, disabled: string | null, shortcut?: string) => (
    <MenuItem disabled={disabled} shortcut={shortcut} onChoose={(byKey) => choose(command, byKey)}>
      {text}
    </MenuItem>
  )
  return (
    <div ref={place} className="held-menu">
      <Menu label={`${type} from ${who(from)}`} onClose={(how) => onClose(how === 'escaped')}>
        {wasOpen && item('Deliver now', onMessage(id, 'deliver'), tray.closed)}
        {item('Drop', onMessage(id, 'drop'), null, 'Delete')}
        {item('Duplicate', onMessage(id, 'duplicate'), null)}
        {DELAYS.map((delay) => (
          <MenuItem key={delay} onChoose={(byKey) => choose(onMessage(id, { delay }), byKey)}>
            Let it in {formatDuration(delay)} from now
          </MenuItem>
        ))}
        {item('Earlier', up, up === null ? 'it is the first' : null, 'Alt ↑')}
        {item('Later', down, down === null ? 'it is the last' : null, 'Alt ↓')}
        <MenuItem onChoose={() => askWhy({ type: 'message', id, sentAt: flight.sentAt })}>Why?</MenuItem>
      </Menu>
    </div>
  )
}

function onKey(event: KeyboardEvent<HTMLButtonElement>, tray: Tray, id: string): void {
  const command = commandFor(event, tray, id)
  const step = event.altKey ? undefined : { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (command === null && step === undefined) return
  event.preventDefault()
  event.stopPropagation()
  const chips = [...document.querySelectorAll<HTMLElement>('[data-chip]')]
  const at = chips.indexOf(event.currentTarget)
  if (step !== undefined) chips[at + step]?.focus()
  if (command === undefined || command === null) return
  if (event.key === 'Delete') (chips[at + 1] ?? chips[at - 1])?.focus()
  actions.dispatch(command)
}

function commandFor(event: KeyboardEvent, tray: Tray, id: string): Command<LabTypes> | null {
  if (event.key === 'Delete') return onMessage(id, 'drop')
  if (!event.altKey) return null
  if (event.key === 'ArrowUp') return moved(tray, id, -1)
  return event.key === 'ArrowDown' ? moved(tray, id, 1) : null
}

/** Restores focus, which some browsers drop when a button moves in the DOM. */
function useFocusAfter(chip: React.RefObject<HTMLButtonElement | null>): void {
  const had = useRef(false)
  useEffect(() => {
    if (had.current && document.activeElement === document.body) chip.current?.focus()
    had.current = document.activeElement === chip.current
  })
}
