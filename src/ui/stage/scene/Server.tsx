import { type KeyboardEvent, type MouseEvent, type ReactNode, use } from 'react'
import { ownName } from '../../../base/names.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, ProcessId, Status } from '../../../kernel/types.ts'
import { stepOf } from '../../arrow-keys.ts'
import { VerbsContext } from '../verbs/armed.ts'
import { Power } from '../verbs/Power.tsx'
import type { Spot } from './layout.ts'
import { StatusContext, useScene } from './scene-context.ts'

export interface ServerProps {
  id: ProcessId
  /** The accessible name and tooltip: `n3, leader of term 4`. */
  label: string
  /** Defaults to the process's own. A `Machine` or `StatusBadge` inside shows it too. */
  status?: Status
  /** Defaults to the process's spot in the layout. */
  spot?: Spot
  /** For a program that has died on a running machine: the `act` with which the power button restarts it. */
  restart?: Command<LabTypes> | undefined
  /** Further attributes, for styles and tests: `{ 'data-role': 'leader' }`. */
  data?: Readonly<Record<`data-${string}`, string | number | boolean | undefined>>
  /** Drawn around the origin, which is the centre of the spot. A screen reader reads its words after the name. */
  children: ReactNode
}

/** With more marks than this, only the first and the selected one are stops for Tab. Arrow keys reach the others. */
const MOST_TAB_STOPS = 16

/** A process on a `Scene`: a button that opens its menu, and its power button. Put it inside a memoised component with plain props. */
export function Server({ id, label, status: shown, spot: own, restart, data, children }: ServerProps) {
  const { layout, selected, stopped, open } = useScene()
  const status = shown ?? stopped.get(id) ?? 'up'
  const hasMenus = use(VerbsContext)?.hasMenus ?? true
  const spot = own ?? layout.spots.get(id)
  if (spot === undefined) return null
  const press = (event: MouseEvent<SVGGElement> | KeyboardEvent<SVGGElement>) => {
    event.preventDefault()
    const box = (event.currentTarget.querySelector('.server-hit') as Element).getBoundingClientRect()
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
    open(id, 'clientX' in event && event.clientX > 0 ? { x: event.clientX, y: event.clientY } : middle)
  }
  const isStop = layout.spots.size <= MOST_TAB_STOPS || id === selected || id === layout.spots.keys().next().value
  return (
    <>
      <g
        className="server"
        role="button"
        tabIndex={isStop ? 0 : -1}
        aria-label={label}
        aria-haspopup={hasMenus && 'menu'}
        data-server={id}
        data-name={ownName(id)}
        data-status={status}
        data-selected={id === selected || undefined}
        {...data}
        transform={`translate(${spot.x.toFixed(1)} ${spot.y.toFixed(1)})`}
        onClick={press}
        onBlur={({ currentTarget }) => currentTarget.removeAttribute('data-pointed')}
        onContextMenu={press}
        onKeyDown={(event) => onKey(event, press)}
      >
        <title>{label}</title>
        <Outline className="server-hit" spot={spot} />
        <g ref={describeByWords} aria-hidden="true">
          <StatusContext value={status}>{children}</StatusContext>
        </g>
        <Outline className="server-focus" spot={spot} />
      </g>
      <Power {...{ id, status, spot, restart }} />
    </>
  )
}

/** Keeps the drawing's words as its server's description. With `aria-describedby`, Firefox joins them without spaces. */
function describeByWords(drawing: SVGGElement) {
  const describe = () => drawing.parentElement?.setAttribute('aria-description', wordsIn(drawing).join(' '))
  // A part of the drawing can change while the server is not rendered again.
  const changes = new MutationObserver(describe)
  changes.observe(drawing, { subtree: true, childList: true, characterData: true, attributeFilter: ['aria-label'] })
  describe()
  return () => changes.disconnect()
}

function wordsIn(part: Element): string[] {
  const isWhole = part.localName === 'text' || part.childElementCount === 0
  const words = part.getAttribute('aria-label') ?? (isWhole ? part.textContent : '')
  return words ? [words] : [...part.children].flatMap(wordsIn)
}

function Outline({ spot, className }: { spot: Spot; className: string }) {
  if ('r' in spot) return <circle className={className} r={spot.r + Math.min(13, spot.r * 0.3)} />
  const width = spot.width + 10
  const height = spot.height + 10
  return <rect className={className} x={-width / 2} y={-height / 2} width={width} height={height} rx={20} />
}

function onKey(event: KeyboardEvent<SVGGElement>, press: (event: KeyboardEvent<SVGGElement>) => void): void {
  const step = stepOf(event.key)
  if (event.target !== event.currentTarget) return
  if (event.key !== 'Enter' && event.currentTarget.hasAttribute('data-pointed')) return
  if (step === 0 && event.key !== 'Enter' && event.key !== ' ') return
  // The page's own keys (Space plays, arrows step) must not act as well.
  event.stopPropagation()
  if (step === 0) return press(event)
  event.preventDefault()
  const all = [...(event.currentTarget.ownerSVGElement?.querySelectorAll<SVGGElement>('[data-server]') ?? [])]
  all.at((all.indexOf(event.currentTarget) + step) % all.length)?.focus()
}
