import { who } from '../../../base/names.ts'
import { useContext } from 'react'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, ProcessId, Status } from '../../../kernel/types.ts'
import { useForbidden } from '../../forbidden.ts'
import { Icon } from '../../icons.tsx'
import { add, type Point } from '../geometry.ts'
import { boxOf, type Spot } from '../scene/layout.ts'
import { useScene } from '../scene/scene-context.ts'
import { arm, CROWD, MOST_SHOWN, useArmed, VerbsContext } from './armed.ts'

type PowerProps = { id: ProcessId; status: Status; spot: Spot; restart?: Command<LabTypes> | undefined }

/** Crashes or restarts a server. It follows the server's element, so that a click on the server never reaches it. */
export function Power({ id, status, spot, restart }: PowerProps) {
  const { layout, powered, dispatch } = useScene()
  const verbs = useContext(VerbsContext)
  const armed = useArmed()
  const type = status === 'down' || restart ? 'restart' : 'crash'
  const isForbidden = useForbidden(restart ? 'act' : type) !== null
  if (verbs === null || isForbidden || !powered.has(id)) return null
  const own = layout.powerAt?.(id)
  if (own === null) return null
  const { x, y } = add(spot, own ?? cornerOf(spot))
  const label = `${type === 'crash' ? 'Crash' : 'Restart'} ${who(id)}`
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events -- C and R on the server do the same
    <g
      // A button that the lab places must not keep a place that was measured before.
      key={own ? 'placed' : 'measured'}
      className="verb power"
      role="button"
      tabIndex={-1}
      aria-label={label}
      data-power={id}
      data-is={restart ? 'down' : status}
      data-shown={
        ((verbs.crash || armed === 'crash') && (powered.size <= MOST_SHOWN || layout.showsPower)) || undefined
      }
      data-placed={own && ''}
      data-picture="none"
      transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`}
      onClick={({ currentTarget, detail }) => {
        if (armed !== 'crash' || powered.size <= CROWD) arm(null)
        dispatch(restart ?? { type, process: id })
        // A screen reader's click has no count, and keeps the focus.
        if (detail > 0) currentTarget.blur()
      }}
    >
      <title>{label}</title>
      <Disc icon="power" />
    </g>
  )
}

function cornerOf(spot: Spot): Point {
  const { width, height } = boxOf(spot)
  const reach = (size: number) => -Math.max(23, size / 2)
  return { x: reach(width), y: reach(height) }
}

/** A round button with an icon. Its target grows to 44 px for a finger. */
export function Disc({ icon }: { icon: 'power' | 'scissors' | 'undo' }) {
  return (
    <g className="verb-disc">
      <circle className="verb-hit" r={16} />
      <circle className="verb-face" r={13} />
      <g transform="translate(-8 -8)">
        <Icon name={icon} />
      </g>
    </g>
  )
}
