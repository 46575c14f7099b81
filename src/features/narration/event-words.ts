import { who } from '../../base/names.ts'
import type { Command } from '../../kernel/command.ts'
import type { Event } from '../../kernel/event.ts'
import type { LabTypes, Link, ProcessId, ProcessSetup } from '../../kernel/types.ts'
import type { AnyLab } from '../definition/definition.ts'
import type { Sentence } from './sentence.ts'
import type { Past } from './explain.ts'
import { commandText } from './common-story.ts'
import { reasonText } from './why-words.ts'
import { endsOf } from './link-text.ts'

/** Describes any event, including those that narration and explanations skip. */
export function eventText(
  lab: AnyLab,
  event: Event<LabTypes>,
  past: Past<LabTypes>,
  processes: readonly ProcessSetup[],
): Sentence {
  if (event.type === 'commanded' && past.told(event.seq) === null) {
    const text = `${event.scripted ? 'The scenario' : 'You'} ${commandText(lab, event.command, processes)}`
    return { text, about: aboutCommand(event.command), tone: event.scripted ? 'plain' : 'user' }
  }
  return reasonText(lab, event, past) ?? { text: plainText(lab, event), about: aboutEvent(event), tone: 'plain' }
}

function plainText(lab: AnyLab, event: Event<LabTypes>): string {
  switch (event.type) {
    case 'crashed':
      return `${who(event.process)} ${event.isShutdown ? 'shut down' : 'crashed'}`
    case 'paused':
    case 'resumed':
    case 'stalled':
      return `${who(event.process)} ${event.type}`
    case 'wiped':
      return `The disk of ${who(event.process)} was emptied`
    case 'adjusted':
      return `The pace of ${who(event.process)} changed`
    case 'cut':
      return `${linksText(event.links)} cut`
    case 'mended':
      return `${linksText(event.links)} healed`
    case 'changed':
      return `The ${SETTING[event.what]} changed`
    case 'doubled':
    case 'delayed':
    case 'replaced':
      return `${lab.label(event.message)} from ${who(event.process)} to ${who(event.to)} was ${event.type}`
    case 'wrote':
      return `${who(event.process)} began a write to its disk`
    case 'synced':
      return `The disk of ${who(event.process)} synced a write`
    case 'acted':
      return (
        lab.actionText?.(event.action, event.process) ?? `${who(event.process)} was told: ${inWords(event.action.type)}`
      )
    case 'noted':
      return `${who(event.process)}: ${inWords(event.note.type)}`
    default:
      return inWords(event.type)
  }
}

const SETTING = {
  network: 'settings of the network',
  disk: 'settings of the disks',
  config: 'configuration',
  workload: 'workload',
} as const

const linksText = (links: readonly Link[]): string =>
  links.length === 1
    ? `The way from ${who(links[0]?.from ?? '')} to ${who(links[0]?.to ?? '')} was`
    : `${links.length} links were`

function aboutEvent(event: Event<LabTypes>): readonly ProcessId[] {
  if ('links' in event) return endsOf(event.links)
  const ends = 'to' in event ? [event.to] : []
  return 'process' in event ? [event.process, ...ends] : ends
}

const aboutCommand = (command: Command<LabTypes>): readonly ProcessId[] =>
  command.type === 'invoke' ? [command.client] : []

/** `voteGranted` as `vote granted`. */
const inWords = (name: string): string =>
  name
    .replaceAll(/[-_]/g, ' ')
    .replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
    .trim()

/** The first field in which two plain values differ, with both values. Null if they are equal. */
export function firstDifference(a: unknown, b: unknown): { field: string; values: [string, string] } | null {
  if (!isObject(a) || !isObject(b)) return Object.is(a, b) ? null : { field: '', values: [valueText(a), valueText(b)] }
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
    const found = firstDifference(a[key], b[key])
    if (found !== null) return { ...found, field: found.field === '' ? key : `${key}.${found.field}` }
  }
  return null
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

const valueText = (value: unknown): string =>
  value === undefined ? 'nothing' : (JSON.stringify(value) ?? 'nothing').slice(0, 60)
