import { useRef, useState } from 'react'
import { openUserFiles } from './open-user-files.ts'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'
import './drop-sign.css'

/** Accepts files dropped anywhere on the page. */
export function DropTarget() {
  const [over, setOver] = useState(false)
  const entered = useRef<EventTarget | null>(null)
  useWindowEvent('dragenter', ({ target }) => (entered.current = target))
  useWindowEvent('dragover', (event) => {
    if (!bringsFiles(event)) return
    event.preventDefault()
    if (event.dataTransfer !== null) event.dataTransfer.dropEffect = 'copy'
    setOver(true)
  })
  // `dragenter` fires before `dragleave`, so leaving the last entered element means leaving the window.
  useWindowEvent('dragleave', ({ target }) => target === entered.current && setOver(false))
  useWindowEvent('drop', (event) => {
    if (!bringsFiles(event)) return
    event.preventDefault()
    setOver(false)
    take(event.dataTransfer)
  })
  return over && <DropSign />
}

/** The overlay shown while a file is dragged over the page. */
function DropSign() {
  return (
    <div className="drop-target">
      <p>
        <strong>Drop a scenario or a history to open it</strong>
        <span>
          A scenario in JSON or YAML, a history as Jepsen’s log or in EDN, settings such as Kafka’s server.properties,
          or a folder or zip of hand-ins. A file that cannot be read leaves the run as it is.
        </span>
      </p>
    </div>
  )
}

const bringsFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') ?? false

function take(dropped: DataTransfer | null): void {
  const files = [...(dropped?.files ?? [])]
  // The entries are gone once the event is over.
  const entries = [...(dropped?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? [])
  const folders = entries.filter(({ isDirectory }) => isDirectory)
  if (files.length > 0) openUserFiles(files, folders)
}
