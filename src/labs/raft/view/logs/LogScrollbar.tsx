import type { ReactNode } from 'react'
import { Icon, Tool } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'

interface Props {
  view: RaftView
  /** The index that is wanted at the left edge, and the last that can be there. */
  place: number
  newest: number
  columns: number
  /** The entries on screen, in words. */
  extent: string
  onGo(first: number): void
}

const BACK = <Icon name="chevronLeft" size={13} />
const ON = <Icon name="chevronRight" size={13} />

/** A slider and buttons that move the visible part of the logs. */
export function LogScrollbar({ view, place, newest, columns, extent, onGo }: Props) {
  const commit = Math.max(0, ...view.servers.map(({ commitIndex }) => commitIndex))
  const atStart = place <= 1 ? 'the logs begin here' : null
  const atEnd = place >= newest ? 'the logs end here' : null
  const noCommit = commit === 0 ? 'nothing is committed' : null
  const jump = (sign: ReactNode, to: number, disabled: string | null, title: string) => (
    <Tool
      className="button small quiet"
      {...{ title, disabled }}
      {...(typeof sign !== 'string' && { label: title })}
      onClick={() => onGo(to)}
    >
      {sign}
    </Tool>
  )
  return (
    <div
      className="raft-log-line"
      data-picture="none"
      role="group"
      aria-label="Place in the logs"
      data-fits={newest <= 1 || undefined}
    >
      {jump('first', 1, atStart, 'The beginning of the logs')}
      {jump(BACK, place + 1 - columns, atStart, 'Earlier entries')}
      <input
        type="range"
        className="slider"
        aria-label="First entry on screen"
        aria-valuetext={`entries ${extent}`}
        min={1}
        max={newest}
        value={place}
        onChange={(event) => onGo(Number(event.currentTarget.value))}
        onKeyDown={(event) => {
          // The browser's page step is a tenth of the log, which may be hundreds of entries.
          const leap = event.key === 'PageUp' ? columns - 1 : event.key === 'PageDown' ? 1 - columns : 0
          if (leap === 0) return
          event.preventDefault()
          onGo(place + leap)
        }}
      />
      {jump(ON, place + columns - 1, atEnd, 'Later entries')}
      {jump('commit', commit - (columns >> 1), noCommit, `Entry ${commit}, the last that is committed`)}
      {jump('last', newest, atEnd, 'The end of the logs, and follow it')}
    </div>
  )
}
