import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { forceLayout } from '../force-layout.ts'
import { Icon } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { useSuggestion } from './suggestion.ts'
import './dock.css'

interface DockViewProps {
  /** Shown above the controls, such as the timeline. */
  above?: ReactNode
  /** The request slot and the faults. */
  actions?: ReactNode
  /** A story has left only playback and the controls of its beat. */
  isFolded?: boolean
  /** All controls share one row on a phone. */
  isSlim?: boolean
  playing: boolean
  /** Why the run cannot be played now, or null. */
  disabled?: string | null
  onToggle(): void
  /** Adds a button for a step on each side of the play button. */
  onStep?: ((by: 1 | -1) => void) | undefined
  /** The controls after the play button. */
  children?: ReactNode
}

/** The card at the bottom of the page: actions, play and time. */
export function DockView(props: DockViewProps) {
  const { above, actions, isFolded, isSlim, playing, disabled = null, onToggle, onStep, children } = props
  const isLed = useSuggestion(({ leads }) => leads)
  const dock = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    if (isFolded) forceLayout(dock.current)
  }, [isFolded])
  return (
    <footer
      ref={dock}
      id="dock"
      className="dock"
      data-led={isLed ? '' : undefined}
      data-folded={isFolded ? '' : undefined}
      data-slim={isSlim ? '' : undefined}
      data-tall={above ? '' : undefined}
    >
      {above}
      <div className="dock-row">
        {actions !== undefined && (
          <div className="dock-actions" role="group" aria-label="Tools">
            {actions}
          </div>
        )}
        <div className="dock-time" role="group" aria-label="Time" data-steps={onStep && ''}>
          {onStep && <StepButton by={-1} {...{ disabled, onStep }} />}
          <PlayButton {...{ playing, disabled, onToggle }} />
          {onStep && <StepButton by={1} {...{ disabled, onStep }} />}
          {children}
        </div>
      </div>
    </footer>
  )
}

function StepButton({ by, disabled, onStep }: { by: 1 | -1; disabled: string | null; onStep(by: 1 | -1): void }) {
  return (
    <Tool
      className="icon-button quiet dock-step"
      label={by === 1 ? 'Following event' : 'Previous event'}
      title={by === 1 ? 'Forward to the next change (→)' : 'Back to the last change (←)'}
      disabled={disabled}
      onClick={() => onStep(by)}
    >
      <Icon name={by === 1 ? 'stepForward' : 'stepBack'} size={18} />
    </Tool>
  )
}

type PlayProps = Pick<DockViewProps, 'playing' | 'disabled' | 'onToggle'>

export function PlayButton({ playing, disabled = null, onToggle }: PlayProps) {
  const name = playing ? 'Pause' : 'Play'
  return (
    <Tool className="dock-play" label={name} title={`${name} (Space)`} disabled={disabled} onClick={onToggle}>
      <Icon name={playing ? 'pause' : 'play'} size={18} />
    </Tool>
  )
}
