import { who } from '../../../../base/names.ts'
import { PopoverDialog, type PopoverDialogProps } from '../../../../ui/controls/Popover.tsx'
import { MOST_LANES } from '../../../../ui/lanes/geometry/rows.ts'
import { useStore } from '../../../core/store.ts'
import { hide, hideNothing, useDiagramView } from './diagram-view.ts'
import { QuietButton } from '../../../../ui/controls/buttons.tsx'
import { useOverview } from './overview-feed.ts'
import '../../jump/jump.css'
import './space-time-filter.css'

/** Filters the diagram by message type and lane. */
export function SpaceTimeFilter({ onClose }: Pick<PopoverDialogProps, 'onClose'>) {
  const hidden = useDiagramView((s) => s.hidden)
  const processes = useStore((s) => s.frame?.world.processes) ?? []
  const kinds = useKinds()
  const lanes = processes.length > 2 * MOST_LANES ? [] : processes.map(({ id }) => id)
  return (
    <PopoverDialog label="What the diagram draws" className="jump-panel diagram-filter" onClose={onClose}>
      <Boxes title="Messages" what="kinds" names={kinds} hidden={hidden.kinds} none="None have been sent here." />
      <Boxes
        title="Lanes"
        what="processes"
        names={lanes}
        hidden={hidden.processes}
        none="With so many servers there is one lane for all; select a server to see its own."
      />
      <QuietButton className="small" onClick={hideNothing}>
        Show all
      </QuietButton>
    </PopoverDialog>
  )
}

function Boxes(props: {
  title: string
  what: 'kinds' | 'processes'
  names: readonly string[]
  hidden: ReadonlySet<string>
  none: string
}) {
  const { title, what, names, hidden, none } = props
  return (
    <fieldset>
      <legend className="small-print">{title}</legend>
      {names.length === 0 && <p className="dim">{none}</p>}
      {names.map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={!hidden.has(name)}
            onChange={({ target }) => hide(what, name, !target.checked)}
          />
          {what === 'processes' ? who(name) : name}
        </label>
      ))}
    </fieldset>
  )
}

/** The types of message that were sent around the window, and those that are hidden. */
function useKinds(): readonly string[] {
  const hidden = useDiagramView((s) => s.hidden.kinds)
  const rows = useOverview()?.counts.rows ?? []
  return [...new Set([...rows.map(({ type }) => type), ...hidden])].toSorted()
}
