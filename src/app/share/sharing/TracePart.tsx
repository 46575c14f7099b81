import type { FilePartProps } from './ScenarioPart.tsx'
import { ownNamesNow, reportNamer, withNames } from '../../../base/names.ts'
import { useState } from 'react'
import { formatInstant } from '../../../base/units.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { forExport } from '../../../features/run/damage.ts'
import { mermaid } from '../../../files/trace/mermaid.ts'
import { traceHead, traceLine } from '../../../files/trace/ndjson.ts'
import { shiviz } from '../../../files/trace/shiviz.ts'
import type { AnyEvent } from '../../../engine/messages.ts'
import type { SharedRun } from '../../../files/saved-runs/shared-run.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useStore } from '../../core/store.ts'
import { save } from '../../frame/controls/save.ts'
import { damageNow } from '../../frame/stage/damage-now.ts'
import { toldNow, traceOf } from './trace-now.ts'

type Format = 'trace' | 'mermaid' | 'shiviz'

const FORMATS: readonly { format: Format; label: string; says: string; extension: string }[] = [
  { format: 'trace', label: 'Trace', says: 'Every event as a line of JSON, with the run.', extension: 'trace.ndjson' },
  { format: 'mermaid', label: 'Mermaid', says: 'A sequence diagram of the last second.', extension: 'mmd' },
  {
    format: 'shiviz',
    label: 'ShiViz',
    says: 'A log with vector clocks for shiviz.github.io.',
    extension: 'shiviz.log',
  },
]

/** Exports the trace up to the current moment. */
export function TracePart({ lab, shared, name }: FilePartProps) {
  const [said, setSaid] = useState('')
  const write = async ({ format, extension }: (typeof FORMATS)[number]) => {
    setSaid('The events are made again…')
    const text = await contentOf(format, lab, shared)
    setSaid(text === null ? `Up to ${formatInstant(shared.moment.at)} there is more than a file should have.` : '')
    if (text !== null) save(name(extension), new Blob(text, { type: 'text/plain' }))
  }
  return (
    <>
      {FORMATS.map((one) => (
        <Button key={one.format} title={one.says} onClick={() => void write(one)}>
          {one.label}
        </Button>
      ))}
      <p role="status" className="dim">
        {said}
      </p>
    </>
  )
}

async function contentOf(format: Format, lab: AnyLab, shared: SharedRun): Promise<string[] | null> {
  const { at } = shared.moment
  // A sequence diagram of the whole run would be too long, so export only the latest part.
  const from = format === 'mermaid' ? Math.max(0, at - MERMAID_SPAN) : 0
  const events = await traceOf(from, at)
  return (
    events &&
    withNames(format === 'trace' ? null : reportNamer(ownNamesNow()), () => linesOf(format, lab, shared, events))
  )
}

function linesOf(format: Format, lab: AnyLab, shared: SharedRun, events: readonly AnyEvent[]): string[] {
  const state = useStore.getState()
  const damage = forExport(damageNow(state), format !== 'trace')
  const past = upToMoment(events)
  if (format === 'trace') return [`${traceHead(lab, shared, damage)}\n`, ...past.map((e) => `${traceLine(e)}\n`)]
  if (format === 'shiviz') return [shiviz(lab, past, toldNow(), damage)]
  const ids = (state.frame?.world.processes ?? []).map(({ id }) => id)
  const busy = new Set(events.flatMap((event) => ('process' in event ? [event.process] : [])))
  // A note needs a participant, even after a second in which nothing ran.
  const shown = ids.filter((id, i) => busy.has(id) || damage.wiped.includes(id) || (busy.size === 0 && i === 0))
  return [mermaid(lab, shown, past, toldNow(), damage)]
}

/** A moment may lie between two events of one instant. */
function upToMoment(events: readonly AnyEvent[]): readonly AnyEvent[] {
  const last = useStore.getState().frame?.seq ?? Number.POSITIVE_INFINITY
  return events.filter(({ seq }) => seq <= last)
}

const MERMAID_SPAN = 1_000_000
