import { getOrInsert } from '../../base/collections/maps.ts'
import { who } from '../../base/names.ts'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { brokenText, NO_DAMAGE } from '../../features/run/damage.ts'
import type { LinesBySeq } from './mermaid.ts'

/** ShiViz's parsing pattern, written on line 1. Line 2, the execution delimiter, is empty. */
const SHIVIZ_PATTERN = '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'

type Clock = Map<ProcessId, number>

/**
 * Exports a ShiViz log with vector clocks, counted from the first given event. Each event increments its process's
 * clock, and a delivery merges the sender's clock.
 */
export function shiviz(lab: AnyLab, events: readonly Event<LabTypes>[], told: LinesBySeq, damage = NO_DAMAGE): string {
  // A host is one word, and no name has this dot.
  const hostOf = (id: ProcessId) => who(id).replaceAll(/\s/g, '·')
  const clocks = new Map<ProcessId, Clock>()
  const sent = new Map<number, Clock>()
  const lines = [SHIVIZ_PATTERN, '']
  for (const event of events) {
    const broken = damage.broken.filter(({ seq }) => seq === event.seq)
    const text = [textOf(lab, event, told) ?? [], broken.map(brokenText).map(oneLine)].flat().join('. ')
    // A property may break at an event without a process, such as a cut.
    const host = 'process' in event ? event.process : (broken[0]?.nodes[0] ?? clocks.keys().next().value)
    if (text === '' || host === undefined) continue
    const clock = getOrInsert(clocks, host, () => new Map())
    clock.set(host, (clock.get(host) ?? 0) + 1)
    const message = event.type === 'delivered' ? event.causes.find(({ kind }) => kind === 'message') : undefined
    for (const [id, count] of sent.get(message?.seq ?? 0) ?? [])
      if (id !== host) clock.set(id, Math.max(count, clock.get(id) ?? 0))
    if (event.type === 'sent') sent.set(event.seq, new Map(clock))
    const counts = Object.fromEntries([...clock].map(([id, count]) => [hostOf(id), count]))
    lines.push(`${hostOf(host)} ${JSON.stringify(counts)}`, text)
  }
  return `${lines.join('\n')}\n`
}

/** A one-line description. Null for events without a process and for internal ones, such as disk events. */
function textOf(lab: AnyLab, event: Event<LabTypes>, told: LinesBySeq): string | null {
  const story = told.get(event.seq)?.text
  switch (event.type) {
    case 'sent':
      return oneLine(`send ${lab.label(event.message)} to ${who(event.to)}`)
    case 'delivered':
      return oneLine(`receive ${lab.label(event.message)} from ${who(event.from)}`)
    case 'expired':
      return oneLine(`timer ${event.timer}`)
    case 'invoked':
      return oneLine(`asks ${lab.operationText(event.what)}`)
    case 'completed':
      return oneLine(`hears ${lab.outcomeText(event.outcome).text}`)
    case 'started':
    case 'crashed':
    case 'paused':
    case 'resumed':
    case 'stalled':
    case 'wiped':
      return event.type
    case 'noted':
      return story === undefined ? null : oneLine(story)
    default:
      return null
  }
}

const oneLine = (text: string): string => text.replaceAll(/[\s\p{Cc}]+/gu, ' ')
