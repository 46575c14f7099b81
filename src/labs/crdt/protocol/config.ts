import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  ms,
  seconds,
  settingsOf,
  text,
  toggle,
} from '../../../kit/index.ts'

export const DATA_TYPES = ['text', 'counter', 'set', 'map'] as const
export type DataType = (typeof DATA_TYPES)[number]

export interface CrdtConfig extends ConfigOf<Settings> {
  mistakes: {
    readonly sendPositions: boolean
    readonly neverSkip: boolean
    readonly addOnMerge: boolean
    readonly oneNumber: boolean
    readonly removeWithoutMark: boolean
    readonly applyOnArrival: boolean
    readonly restartCounter: boolean
    readonly takeIncoming: boolean
    readonly averageOnMerge: boolean
  }
}

/** The counter and the set send their whole state. The map and the text send operations. */
export const sendsState = ({ data }: Pick<CrdtConfig, 'data'>): boolean => data === 'counter' || data === 'set'

/** Refuses what no picture can hold: control characters other than tab and line feed, and halves of surrogate pairs. */
export function unprintable(text: string): string | null {
  for (const char of text) {
    const code = char.codePointAt(0) ?? 0
    const isControl = (code < 0x20 && char !== '\n' && char !== '\t') || (code >= 0x7f && code <= 0x9f)
    if (isControl || (code >= 0xd800 && code <= 0xdfff) || code === 0xfffe || code === 0xffff)
      return `U+${code.toString(16).toUpperCase().padStart(4, '0')} is no printable character; remove it`
  }
  return null
}

const setting = settingsOf<CrdtConfig>()

export class Settings {
  data = setting(choice(DATA_TYPES)).with({
    default: 'text',
    label: 'Data type',
    says: 'What the devices share. A counter and a set send their whole state; a map and a text send operations.',
    source: 'Shapiro et al. 2011; Automerge',
    random: { start: DATA_TYPES },
  })
  syncEvery = setting(duration(ms(10), seconds(60))).with({
    default: ms(500),
    label: 'Synchronise every',
    says: 'A device sends its state to a random peer this often, or asks that peer for the operations that it lacks.',
    live: true,
    random: { start: [ms(100), ms(500)] },
  })
  tickets = setting(count(0, 100)).with({
    default: 0,
    label: 'Tickets',
    says: 'Above 0, the counter starts with this many tickets, and a device sells one only if it shows one. At 0 it counts likes.',
    applies: ({ data }) => data === 'counter',
    random: { start: [0, 0, 3] },
  })
  removeIsFinal = setting(toggle).with({
    default: false,
    label: 'A remove is final',
    says: 'A tombstone names an item, not one add of it. In this two-phase set, a removed item can never be added again.',
    source: 'Shapiro et al. 2011: 2P-set',
    applies: ({ data }) => data === 'set',
  })
  text = setting(text(200)).with({
    default: 'Hello!',
    label: 'Starting text',
    says: 'The text that every device starts with.',
    applies: ({ data }) => data === 'text',
    refusal: (config) => unprintable(config.text),
    random: { start: ['', 'Hello!', 'é 👩‍👩‍👧'] },
  })
  patience = setting(duration(ms(1), seconds(60))).with({
    default: seconds(1),
    label: 'Client waits',
    says: 'After this long without an answer from its device, a client gives up: the outcome is unknown.',
    live: true,
    ofClients: true,
  })
}

export const DEFAULT_CONFIG: CrdtConfig = {
  ...defaultsOf(Settings),
  mistakes: {
    sendPositions: false,
    neverSkip: false,
    addOnMerge: false,
    oneNumber: false,
    removeWithoutMark: false,
    applyOnArrival: false,
    restartCounter: false,
    takeIncoming: false,
    averageOnMerge: false,
  },
}
