import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { Flying } from '../../../features/narration/world-view.ts'
import type { LabProps } from '../../lab-view.ts'
import { onDemand } from '../../later.ts'
import type { Layout } from './layout.ts'
import { type Look, type LookOf, lossesToDraw, MessageMarks, MOST_MARKS } from './message-marks.ts'
import type { Line } from './cut-lines.ts'
import { useScene } from './scene-context.ts'

interface MessagesProps extends Pick<LabProps<unknown>, 'world' | 'cursor' | 'playing' | 'speed' | 'dispatch'> {
  message?(flight: Flying, layout: Layout): Look | null
  mostPills?: number
  /** The group that takes the paths, below the marks. */
  wires: SVGGElement
  lines: readonly Line[]
}

const MessageCard = onDemand(async () => (await import('../flights/MessageCard.tsx')).MessageCard)

const plainLook: LookOf = ({ label, payload }) => ({ text: payload ?? label })

/** The messages in flight and the recently lost ones. A click on one opens its card. */
export function Messages(props: MessagesProps) {
  const { world, cursor, playing, speed = 0, dispatch, message = plainLook, wires, lines } = props
  const { flights } = world
  const lost = lossesToDraw(world)
  const { layout, room } = useScene()
  const mostPills = layout.mostPills ?? props.mostPills ?? 12
  const root = useRef<SVGGElement>(null)
  const marks = useRef<MessageMarks>(null)
  const [open, setOpen] = useState<{ id: string; mark: SVGElement } | null>(null)
  const close = useCallback(() => setOpen(null), [])
  // The marks are created and moved outside React.
  useLayoutEffect(() => {
    const made = new MessageMarks(root.current as SVGGElement, wires)
    marks.current = made
    return () => made.clear()
  }, [wires])
  useEffect(() => cursor.subscribe((now) => marks.current?.move(now)), [cursor])
  useLayoutEffect(() => {
    const fontSize = room.narrow ? 13 : 15
    const traffic = { flights, lost, layout, look: message, lines, speed: playing ? speed : 0, mostPills, fontSize }
    marks.current?.show({ ...traffic, opened: open?.id }, cursor.now())
  })
  const openCard = (target: EventTarget): boolean => {
    const mark = target instanceof Element ? target.closest<SVGElement>('[data-message]') : null
    if (mark !== null) setOpen({ id: mark.dataset['message'] as string, mark })
    return mark !== null
  }
  const opened = open === null ? undefined : flights.find(({ id }) => id === open.id)
  return (
    <>
      <g
        ref={root}
        onClick={({ target }) => openCard(target)}
        onKeyDown={(event) => {
          if ((event.key !== 'Enter' && event.key !== ' ') || !openCard(event.target)) return
          event.preventDefault()
          event.stopPropagation()
        }}
      />
      {flights.length > MOST_MARKS && (
        <text className="note" x={12} y={18}>
          At most {MOST_MARKS} of {flights.length} messages shown
        </text>
      )}
      {opened !== undefined && open !== null && (
        <MessageCard key={open.id} flight={opened} mark={open.mark} dispatch={dispatch} onClose={close} />
      )}
    </>
  )
}
