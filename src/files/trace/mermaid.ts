import { who } from '../../base/names.ts'
import { formatInstant } from '../../base/units.ts'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { brokenText, damageText, NO_DAMAGE, wipedText } from '../../features/run/damage.ts'

/** Narration by event number. */
export type LinesBySeq = ReadonlyMap<number, { text: string; about: readonly ProcessId[] }>

/** Mermaid's default limits are 500 arrows and 50,000 characters. */
export const MAX_ARROWS = 400
const MAX_CHARACTERS = 45_000

/**
 * Exports a Mermaid sequence diagram. Deliveries are arrows, lost messages end in a cross, and narration becomes notes.
 * A diagram that is too long is truncated with a final note. The damage of the whole run comes first, so it always fits.
 */
export function mermaid(
  lab: AnyLab,
  processes: readonly ProcessId[],
  events: readonly Event<LabTypes>[],
  told: LinesBySeq,
  damage = NO_DAMAGE,
): string {
  const names: Names = new Map(processes.map((id, i) => [id, /^[a-z]\d+$/.test(id) ? id : `p${i}`]))
  const lines = [
    'sequenceDiagram',
    ...processes.map((id) => participant(who(id) === id ? id : words(who(id)), names.get(id))),
  ]
  const note = (text: string) => `  Note over ${over([...names.values()])}: ${words(text)}`
  lines.push(...[damageText(damage), wipedText(damage), ...damage.broken.map(brokenText)].filter(Boolean).map(note))
  let arrows = 0
  let characters = lines.slice(1 + processes.length).join('\n').length
  for (const event of events) {
    const next = linesOf(lab, event, told, names)
    for (const { seq, monitor } of damage.broken)
      if (seq === event.seq) next.push(note(`Property “${monitor}” breaks here`))
    arrows += next.filter((line) => line.includes(ARROW) || line.includes(LOST)).length
    characters += next.join('\n').length
    if (arrows > MAX_ARROWS || characters > MAX_CHARACTERS) {
      lines.push(note(`from ${formatInstant(event.at)} on, nothing more is drawn`))
      break
    }
    lines.push(...next)
  }
  return `${lines.join('\n')}\n`
}

const ARROW = '->>'
const LOST = '-x'

/** Participant names. Mermaid cannot parse names such as `end` and `n-x1`. */
type Names = ReadonlyMap<ProcessId, string>

const participant = (id: ProcessId, name?: string): string => `  participant ${name === id ? id : `${name} as ${id}`}`

function linesOf(lab: AnyLab, event: Event<LabTypes>, told: LinesBySeq, names: Names): string[] {
  const lines: string[] = []
  const arrow = (from: ProcessId, sign: string, to: ProcessId, message: unknown): void => {
    if (names.has(from) && names.has(to))
      lines.push(`  ${names.get(from)}${sign}${names.get(to)}: ${words(lab.label(message))}`)
  }
  if (event.type === 'delivered') arrow(event.from, ARROW, event.process, event.message)
  if (event.type === 'lost') arrow(event.process, LOST, event.to, event.message)
  const story = told.get(event.seq)
  if (story !== undefined) {
    const about = story.about.flatMap((id) => names.get(id) ?? [])
    lines.push(
      `  Note over ${over(about.length > 0 ? about : [...names.values()])}: ${formatInstant(event.at)} ${words(story.text)}`,
    )
  }
  return lines
}

const over = (names: readonly string[]): string => (names.length < 2 ? (names[0] ?? '') : `${names[0]},${names.at(-1)}`)

/**
 * Escapes Mermaid syntax as numeric entities: statement ends, comments, tags, formulas, entities and a leading `wrap:`
 * directive.
 */
const words = (text: string): string =>
  text
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .replaceAll(
      /[#;<>&$%]|^\s*(?:no)?wrap:/g,
      (signs) => `${signs.slice(0, -1)}#${signs.charCodeAt(signs.length - 1)};`,
    )
