import { type CSSProperties, use, useLayoutEffect } from 'react'
import type { Control, Effect } from '../../../features/controls/control.ts'
import { VerbsContext } from '../../stage/verbs/armed.ts'
import { ControlRow } from './ControlRow.tsx'
import { useClaimed, useLabControls } from './lab-controls.ts'
import { RowContext } from './row-context.ts'
import './stage-controls.css'

interface Props {
  ids: readonly string[]
  /** In a row, or one below the other and as wide as their box. */
  direction?: 'row' | 'column'
  className?: string
  style?: CSSProperties
}

/** Draws some of the lab's controls in a scene's `over`. The frame then leaves them out of its strip of settings. */
export function StageControls({ ids, ...look }: Props) {
  const isPlayed = use(VerbsContext) !== null
  const key = isPlayed ? ids.join('\n') : ''
  useLayoutEffect(() => {
    const own = key.split('\n')
    useClaimed.setState((claimed) => [...claimed, ...own], true)
    return () => useClaimed.setState((claimed) => claimed.filter((id) => !own.includes(id)), true)
  }, [key])
  const onStage = useLabControls((s) => s.onStage)
  return isPlayed && <SettingsGroup controls={ids.flatMap((id) => onStage.filter((one) => one.id === id))} {...look} />
}

/** Whether `StageControls` would draw any of these, so that a layout can leave room. */
export function useIsOnStage(ids: readonly string[]): boolean {
  const isOffered = useLabControls((s) => s.onStage.some(({ id }) => ids.includes(id)))
  return use(VerbsContext) !== null && isOffered
}

const WHEN = { now: 'applies from now on', replay: 'plays the run again', begin: 'starts a new run' }

/** When a change of a setting takes effect. One that only changes the picture or the next request says nothing. */
function whenOf(control: Control): string | undefined {
  if (!control.setting || control.type === 'field' || control.type === 'note') return undefined
  const effects: readonly Effect[] = 'options' in control ? control.options : [control]
  const begin = effects.find((one) => one.begin)?.begin
  if (begin) return begin.replay ? WHEN.replay : WHEN.begin
  return effects.some(({ commands }) => commands) ? WHEN.now : undefined
}

/** Neighbours that take effect alike share one note. */
export function SettingsGroup(props: Omit<Props, 'ids'> & { controls: readonly Control[] }) {
  const { controls, direction = 'row', className = '', style } = props
  const row = useLabControls((s) => s.row)
  if (controls.length === 0) return null
  const groups: { when: string | undefined; members: Control[] }[] = []
  for (const control of controls) {
    const last = groups.at(-1)
    const when = whenOf(control)
    if (last && last.when === when) last.members.push(control)
    else groups.push({ when, members: [control] })
  }
  return (
    <div className={`stage-controls ${className}`} data-direction={direction} style={style}>
      <RowContext value={row}>
        {groups.map(({ when, members }) => (
          <div key={members[0]?.id} role="group" aria-label={when ? `A change ${when}` : 'Options'}>
            <ControlRow controls={members} />
            {when && <small aria-hidden="true">{when}</small>}
          </div>
        ))}
      </RowContext>
    </div>
  )
}
