import { useState } from 'react'
import type { Link } from '../../../kernel/types.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { actions } from '../../core/actions.ts'
import { CutMatrix } from './CutMatrix.tsx'
import { CutSide } from './CutSide.tsx'
import { among, keyOf, withClients, pairsAcross, serversOf, without } from '../../../base/sides.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { useShown } from '../../frame/controls/use-shown.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import './cut-dialog.css'

/** *Link by link*: cuts or mends each directed link between servers. */
export function CutDialog() {
  const shown = useShown()
  const servers = shown === null ? 0 : serversOf(shown.frame.world.processes).length
  const Form = servers > MOST_ROWS ? CutSide : Choice
  const wide = servers > MANY && servers <= MOST_ROWS
  return (
    <Modal title="Cut the network" className={wide ? 'cut-dialog cut-dialog-wide' : 'cut-dialog'}>
      {shown !== null && <Form world={shown.frame.world} />}
    </Modal>
  )
}

/** With more rows than this, the matrix is compact. */
const MANY = 9
/** A larger matrix is unreadable, and thousands of checkboxes freeze the page. */
const MOST_ROWS = 16

function Choice({ world }: { world: WorldView }) {
  const servers = serversOf(world.processes)
  const pairs = pairsAcross(servers.map((server) => [server]))
  const [wanted, setWanted] = useState<readonly Link[]>(() => among(pairs, world.cuts))
  const change = changeTo(world, pairs, wanted)
  const nothing = change.cut.length === 0 && change.mend.length === 0
  const toggle = (link: Link) =>
    setWanted((now) => (now.some((other) => keyOf(other) === keyOf(link)) ? without(now, [link]) : [...now, link]))
  const apply = () => {
    actions.dispatchAll([
      ...(change.cut.length > 0 ? [{ type: 'cut' as const, links: change.cut }] : []),
      ...(change.mend.length > 0 ? [{ type: 'mend' as const, links: change.mend }] : []),
    ])
    actions.openDialog(null)
  }
  return (
    <>
      <p className="dim">
        From each server on the left to each above. A client stands on the side of its server. Nothing is done until you
        apply.
      </p>
      <div className="cut-scroll" data-many={servers.length > MANY || undefined}>
        <CutMatrix servers={servers} cut={wanted} onToggle={toggle} />
      </div>
      <p className="cut-legend row small-print" aria-hidden="true">
        <i className="cut-sign" /> open
        <i className="cut-sign" data-cut="" /> cut
      </p>
      <footer>
        <span className="dim" aria-live="polite">
          {inWords(wanted, pairs.length)}
        </span>
        <Button onClick={actions.closeDialog}>Cancel</Button>
        <Tool className="button primary" disabled={nothing ? 'nothing has changed' : null} onClick={apply}>
          Apply
        </Tool>
      </footer>
    </>
  )
}

/** The links to cut and mend, including those of clients, so that exactly the wanted ones are cut. */
function changeTo(world: WorldView, pairs: readonly Link[], wanted: readonly Link[]): { cut: Link[]; mend: Link[] } {
  const target = withClients(world.processes, wanted)
  const open = without(withClients(world.processes, without(pairs, wanted)), target)
  return { cut: without(target, world.cuts), mend: among(open, world.cuts) }
}

function inWords(cut: readonly Link[], all: number): string {
  if (cut.length === 0) return 'No link is cut.'
  return cut.length === 1 ? '1 link is cut, one way.' : `${cut.length} of ${all} one-way links are cut.`
}
