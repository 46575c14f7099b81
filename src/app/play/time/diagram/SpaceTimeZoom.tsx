import { onDemand } from '../../../../ui/later.ts'
import { roughly } from '../../../../ui/lanes/roughly.ts'
import { useStore } from '../../../core/store.ts'
import { follow, isClosest, isWidest, panBy, showWhole, useDiagramView, zoomBy } from './diagram-view.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import { QuietButton } from '../../../../ui/controls/buttons.tsx'
import { useDiagramWindow } from '../../../frame/dock/shown-window.ts'
import { usePopoverButton } from '../../../frame/controls/closing.tsx'

const FilterPanel = onDemand(async () => (await import('./SpaceTimeFilter.tsx')).SpaceTimeFilter)

/** The diagram's zoom, follow and filter controls. */
export function SpaceTimeZoom() {
  const view = useDiagramView()
  const speed = useStore((s) => s.speed)
  // The whole run may have become longer.
  const widest = useStore(() => isWidest(view, speed))
  // A handle may hold the window at another length than the zoom's.
  const span = useDiagramWindow(({ from, to }) => Math.round(to - from))
  return (
    <div className="zoom" role="group" aria-label="Time shown in the diagram" data-pinned={view.pinned || undefined}>
      {view.pinned && (
        <Tool
          className="button quiet small zoom-follow"
          title="Back to the current moment (F in the diagram)"
          onClick={follow}
        >
          Follow
        </Tool>
      )}
      <Filter />
      <SignButton
        className="zoom-whole"
        label="Show the whole run"
        title="The whole run (0 in the diagram)"
        sign="M2.5 4v8M13.5 4v8M5 8h6M6.5 6L4.8 8l1.7 2M9.5 6l1.7 2-1.7 2"
        disabled={widest ? 'the whole run is shown' : null}
        onClick={() => {
          showWhole()
          follow()
        }}
      />
      <SignButton
        label="Show more time"
        title="More time (wheel, or − in the diagram)"
        sign="M3.5 8h9"
        disabled={widest ? 'the whole run is shown' : null}
        onClick={() => zoomBy(2)}
      />
      <output title="Simulated time from edge to edge of the diagram">{roughly(span)}</output>
      <SignButton
        label="Show less time"
        title="Less time (wheel, or + in the diagram)"
        sign="M3.5 8h9M8 3.5v9"
        disabled={isClosest(view, speed) ? 'there is no less to show' : null}
        onClick={() => zoomBy(0.5)}
      />
      <Along />
    </div>
  )
}

/** Pan buttons, as an alternative to dragging. */
function Along() {
  return (
    <span className="zoom-along">
      <SignButton
        label="Show what was before"
        title="Scroll back (Shift Page ↓ in the diagram)"
        sign="M7.5 4 3.5 8l4 4M12.5 4l-4 4 4 4"
        onClick={() => panBy(-0.5)}
      />
      <SignButton
        label="Show what comes after"
        title="Scroll forward (Shift Page ↑ in the diagram)"
        sign="M3.5 4l4 4-4 4M8.5 4l4 4-4 4"
        onClick={() => panBy(0.5)}
      />
    </span>
  )
}

/** Opens the diagram's filter. */
function Filter() {
  const { isOpen, close, button } = usePopoverButton()
  const left = useDiagramView(({ hidden }) => hidden.kinds.size + hidden.processes.size)
  return (
    <span className="jump-place">
      <QuietButton className="small" title="Choose what the diagram draws: servers, kinds of messages" {...button}>
        {left === 0 ? 'Filter' : `Filter: ${left} hidden`}
      </QuietButton>
      {isOpen && <FilterPanel onClose={close} />}
    </span>
  )
}

interface ButtonProps {
  label: string
  title: string
  sign: string
  className?: string
  disabled?: string | null
  onClick(): void
}

function SignButton({ sign, className = '', ...tool }: ButtonProps) {
  return (
    <Tool className={`icon-button small quiet ${className}`} {...tool}>
      <svg className="zoom-sign" viewBox="0 0 16 16" aria-hidden="true">
        <path d={sign} />
      </svg>
    </Tool>
  )
}
