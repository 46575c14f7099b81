import { useId, useState } from 'react'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { type CutWay, linksOfSide, readSide } from './cut-side.ts'
import { withClients, serversOf } from '../../../base/sides.ts'
import { heal } from '../../frame/stage/heal.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { Button } from '../../../ui/controls/buttons.tsx'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { onSubmit } from '../../frame/controls/on-submit.ts'

const WAYS: readonly { way: CutWay; label: string }[] = [
  { way: 'both', label: 'both ways' },
  { way: 'out', label: 'only what it sends' },
  { way: 'in', label: 'only what it hears' },
]

/** Partitions a cluster too large for the matrix. The user names the servers on one side. */
export function CutSide({ world }: { world: WorldView }) {
  const id = useId()
  const servers = serversOf(world.processes)
  const picked = useStore((s) => s.selected)
  const [text, setText] = useState(picked !== null && servers.includes(picked) ? picked : `${servers[0]}-${servers[4]}`)
  const [way, setWay] = useState<CutWay>('both')
  const side = readSide(text, servers)
  const links = side.ok ? linksOfSide(side.value, servers, way) : side
  const apply = () => {
    if (!links.ok) return
    actions.dispatch({ type: 'cut', links: withClients(world.processes, links.value) })
    actions.openDialog(null)
  }
  return (
    <form className="cut-side stack" onSubmit={onSubmit(apply)}>
      <p className="dim">
        {servers.length.toLocaleString('en')} servers are too many for a matrix. Name one side; all others are the
        other.
      </p>
      <div data-first="">
        <TextField
          label="One side"
          value={text}
          aria-invalid={!links.ok}
          aria-describedby={`${id}-said`}
          onChange={setText}
        />
      </div>
      <Ways world={world} way={way} onWay={setWay} />
      <footer className="row">
        <span id={`${id}-said`} className="dim" data-problem={!links.ok || undefined} aria-live="polite">
          {links.ok ? inWords(side.ok ? side.value.length : 0, servers.length, links.value.length) : links.error}
        </span>
        <Button onClick={actions.closeDialog}>Cancel</Button>
        <Tool submits className="button primary" disabled={links.ok ? null : links.error}>
          Apply
        </Tool>
      </footer>
    </form>
  )
}

/** Picks the direction of the cut, or heals all cuts. */
function Ways({ world, way, onWay }: { world: WorldView; way: CutWay; onWay(way: CutWay): void }) {
  const healing = heal(world)
  const mend = () => {
    actions.dispatch(healing.command)
    actions.openDialog(null)
  }
  return (
    <div className="row" role="group" aria-label="Which way">
      {WAYS.map(({ way: one, label }) => (
        <Tool key={one} pressed={way === one} onClick={() => onWay(one)}>
          {label}
        </Tool>
      ))}
      <span className="cut-quick-gap" />
      <Tool disabled={healing.disabled} onClick={mend}>
        Heal all
      </Tool>
    </div>
  )
}

const inWords = (some: number, all: number, links: number): string =>
  `${some.toLocaleString('en')} from ${(all - some).toLocaleString('en')}: ${links.toLocaleString('en')} one-way links.`
