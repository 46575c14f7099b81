import { who } from '../../../base/names.ts'
import { useRef } from 'react'
import { ms } from '../../../base/units.ts'
import type { ProcessView, WorldView } from '../../../features/narration/world-view.ts'
import { MOST_LANES } from '../../../ui/lanes/geometry/rows.ts'
import { actions } from '../../core/actions.ts'
import { Drawer } from '../../frame/controls/Drawer.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { useShownSlowly } from '../../frame/controls/use-shown.ts'
import { useStore } from '../../core/store.ts'
import { hold } from './hold.ts'
import { TrayView } from './TrayView.tsx'
import { nextArrival, oneRound, traysOf } from './trays.ts'
import { useCarried } from './use-carried.ts'
import './held-messages.css'

/** Manual control of held messages and timers. Every action is a command. */
export function HeldMessagesPanel() {
  const shown = useShownSlowly()
  return (
    <Drawer title="Messages in hand">
      {shown !== null && <HeldMessages world={shown.frame.world} at={shown.frame.moment.at} />}
    </Drawer>
  )
}

function HeldMessages({ world, at }: { world: WorldView; at: number }) {
  const trays = traysOf(world)
  const root = useRef<HTMLDivElement>(null)
  const dragged = useCarried(root, trays, actions.dispatch)
  const arrival = nextArrival(world, at)
  const round = oneRound(trays)
  const holds = world.network.hold === true
  return (
    <div ref={root} className="held-messages scroller" data-dragging={dragged === null ? undefined : ''}>
      <p className="dim">
        {holds
          ? 'Messages wait at their receiver until you deliver them. Timers keep running.'
          : 'Messages are delivered automatically. Hold them to deliver them one by one.'}
      </p>
      <div className="row">
        <Tool pressed={holds} onClick={() => hold(!holds)}>
          <span className="switch-dot" />
          Hold messages
        </Tool>
        <Tool
          disabled={arrival === null ? 'no message is under way' : null}
          title="Run until the next message reaches its receiver"
          onClick={() => {
            actions.pause()
            if (arrival !== null) actions.seek(arrival)
          }}
        >
          To the next arrival
        </Tool>
        <Tool
          disabled={round.length > 0 ? null : trays.length === 0 ? 'nothing waits' : 'no receiver is running'}
          title="The first message of every tray, at one instant"
          onClick={() => actions.dispatchAll(round)}
        >
          Deliver one each
        </Tool>
      </div>
      {trays.length === 0 && <p className="held-empty">No message is waiting.</p>}
      {trays.map((tray) => (
        <TrayView key={tray.receiver} tray={tray} dragged={dragged} />
      ))}
      {trays.length > 0 && (
        <p className="held-bin" data-held-bin="" data-target={dragged?.target?.type === 'drop' || undefined}>
          Drag here to lose it
        </p>
      )}
      {trays.length > 0 && (
        <p className="dim held-keys">
          Drag a message onto its server, between others or into the bin. With keys: <kbd>Enter</kbd> for all that can
          be done, <kbd>Alt</kbd> <kbd>↑</kbd> <kbd>↓</kbd> for another place, <kbd>Delete</kbd> to drop it.
        </p>
      )}
      <Timers processes={world.processes} at={at} />
    </div>
  )
}

/** Lists timers that the user can fire. In a large cluster, lists only those of the selected process. */
function Timers({ processes, at }: { processes: readonly ProcessView[]; at: number }) {
  const selected = useStore((s) => s.selected)
  const crowd = processes.length > 2 * MOST_LANES
  const some = processes.filter(({ id, timers }) => timers.length > 0 && (!crowd || id === selected))
  return (
    <section className="held-timers" aria-label="Timers">
      <h3>Timers</h3>
      {crowd && selected === null && <p className="dim">Select a server to see its timers.</p>}
      {!crowd && some.length === 0 && <p className="dim">No timer runs.</p>}
      <ul className="plain-list">
        {some.flatMap(({ id, status, timers }) =>
          timers.map(({ timer, dueAt }) => (
            <li key={`${id} ${timer}`}>
              <span>
                <strong>{who(id)}</strong> {timer}
              </span>
              <span className="dim">{dueText(dueAt - at)}</span>
              <Tool
                className="button small"
                label={`Let the ${timer} timer of ${who(id)} expire now`}
                disabled={status === 'up' || status === 'stalled' ? null : `${who(id)} is ${status}`}
                onClick={() => actions.dispatch({ type: 'fire', process: id, timer })}
              >
                Fire
              </Tool>
            </li>
          )),
        )}
      </ul>
    </section>
  )
}

const dueText = (left: number): string => (left <= 0 ? 'due' : `in ${Math.ceil(left / ms(1))} ms`)
