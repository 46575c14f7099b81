import { createContext, type KeyboardEvent, type ReactNode, useContext, useLayoutEffect, useRef, useState } from 'react'
import { itemAfter } from '../arrow-keys.ts'
import type { Point } from './geometry.ts'

/** Tells the group which mark has the focus. Null outside a group. */
const GroupContext = createContext<((id: string) => void) | null>(null)

export interface MarksProps {
  /** Describes the marks for screen readers. */
  label: string
  /** The marks inside, in the order of the arrow keys. */
  ids: readonly string[]
  transform?: string
  children: ReactNode
}

/** Marks that are one stop for Tab; arrow keys, Home and End move between them. */
export function Marks({ label, ids, children, ...rest }: MarksProps) {
  const [last, setCurrent] = useState<string | null>(null)
  const current = last !== null && ids.includes(last) ? last : ids[0]
  const root = useRef<SVGGElement>(null)
  const stop = useRef<SVGGElement>(null)
  const markOf = (id = '') => root.current?.querySelector<SVGGElement>(`[data-spot="${CSS.escape(id)}"]`) ?? null
  // Moves the stop for Tab outside React, which would render every mark whenever the first one changes.
  useLayoutEffect(() => {
    const mark = markOf(current)
    if (mark === stop.current) return
    stop.current?.setAttribute('tabindex', '-1')
    mark?.setAttribute('tabindex', '0')
    stop.current = mark
  })
  const onKeyDown = (event: KeyboardEvent<SVGGElement>): void => {
    const next = itemAfter(event.key, ids, ids.indexOf(current ?? ''))
    if (next === undefined) return
    event.preventDefault()
    event.stopPropagation()
    setCurrent(next)
    markOf(next)?.focus()
  }
  return (
    <g {...rest} ref={root} role="group" aria-label={label} onKeyDown={onKeyDown}>
      <GroupContext value={setCurrent}>{children}</GroupContext>
    </g>
  )
}

export interface MarkProps {
  id: string
  /** The accessible name. */
  label: string
  /** Read after the name. */
  description?: string
  at?: Point
  selected?: boolean
  className?: string
  /** Further attributes, for styles and tests: `{ 'data-key': 'x' }`. */
  data?: Readonly<Record<`data-${string}`, string | number | boolean | undefined>>
  /** By click, Enter or Space. `element` is the mark, to place a menu beside it. */
  onPress(element: SVGGElement): void
  /** After a click the mark gives up the focus, so that Space plays. */
  blurs?: boolean
  /** Whether a pointer is over the mark or the focus is on it. */
  onPoint?(pointed: boolean): void
  children: ReactNode
}

/** Anything on a stage that can be pressed: a button for mouse, touch, keyboard and screen reader. */
export function Mark(props: MarkProps) {
  const { id, label, description, at, selected, className = '', data, onPress, onPoint, children } = props
  const setCurrent = useContext(GroupContext)
  return (
    <g
      {...data}
      className={`mark ${className}`}
      role="button"
      tabIndex={setCurrent === null ? 0 : -1}
      aria-label={label}
      aria-description={description}
      aria-pressed={selected}
      data-spot={id}
      transform={at && `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`}
      onClick={({ currentTarget: mark }) => {
        if (props.blurs && !mark.matches(':focus-visible')) mark.blur()
        onPress(mark)
      }}
      onPointerEnter={onPoint && (() => onPoint(true))}
      onPointerLeave={onPoint && (() => onPoint(false))}
      onBlur={onPoint && (() => onPoint(false))}
      onFocus={() => {
        setCurrent?.(id)
        onPoint?.(true)
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return
        // Keep Space from toggling playback.
        event.preventDefault()
        event.stopPropagation()
        onPress(event.currentTarget)
      }}
    >
      {children}
    </g>
  )
}
