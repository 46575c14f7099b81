import { type LabProps, type Log, Logs, PanelDrawing, Section, Tool } from '../../../../ui/index.ts'
import type { LogView, PaxosView } from '../../view-model/view-types.ts'
import { CHOSEN_HUE, OPEN_HUE, slotWordings } from '../stage/log/slots.ts'

/** Slots per page of the table. */
const SHOWN = 12

/** The log as each server knows it. */
export function LogBoard({ view, setWindow }: Pick<LabProps<PaxosView>, 'view' | 'setWindow'>) {
  const { log, leader } = view
  if (log === null) return null
  const slots = log.rows[0]?.slots ?? []
  const shown = { first: log.firstSlot, length: slots.length }
  const height = 22 + 30 * slots.length
  return (
    <Section label="Log">
      <p className="paxos-verdict" role="status">
        {leader === null ? 'No leader: writes wait.' : `${leader} leads. One promise of each server covers all slots.`}
      </p>
      {slots.length === 0 ? (
        <p className="paxos-why">The log is empty until a client writes.</p>
      ) : (
        <PanelDrawing height={height}>
          {(width) => (
            <Logs
              {...shown}
              logs={log.rows.map(logOf)}
              box={{ x: 0, y: 0, width, height }}
              selected={leader}
              isHeaded
            />
          )}
        </PanelDrawing>
      )}
      {log.lastSlot > SHOWN && <Pages log={log} setWindow={setWindow} />}
      <p className="paxos-why">A vote is dashed, a chosen command is solid, and an executed one has a tick.</p>
    </Section>
  )
}

function Pages({ log, setWindow }: Pick<LabProps<PaxosView>, 'setWindow'> & { log: LogView }) {
  const { firstSlot: first, lastSlot } = log
  const from = (firstSlot: number) => () => setWindow({ firstSlot })
  return (
    <div className="paxos-pages" role="group" aria-label="Slots shown">
      <Tool disabled={first === 1 ? 'these are the first slots' : null} onClick={from(Math.max(1, first - SHOWN))}>
        Earlier
      </Tool>
      <Tool disabled={first + SHOWN > lastSlot ? 'these are the newest slots' : null} onClick={from(first + SHOWN)}>
        Later
      </Tool>
      <Tool onClick={from(0)}>Newest</Tool>
    </div>
  )
}

const logOf = ({ id, slots }: LogView['rows'][number]): Log => ({
  id,
  entries: slots
    .filter(({ kind }) => kind !== 'empty')
    .map(({ slot, kind, text }) => ({
      id: `${id} ${slot}`,
      place: slot,
      text: slotWordings(text).map((words) => (kind === 'executed' ? `✓${words}` : words)),
      label: `${id}, slot ${slot}: ${text}, ${kind}`,
      hue: kind === 'voted' ? OPEN_HUE : CHOSEN_HUE,
      committed: kind !== 'voted',
    })),
})
