import type { Given, ProcessId } from '../../../../../kit/index.ts'
import type { Start } from '../../../protocol/start.ts'
import { readServer } from '../read.ts'
import { readDown } from './some-down.ts'

/** All times are whole milliseconds. */
export interface Race {
  down: readonly ProcessId[]
  /** At most one has a range, with `from` below `to`. */
  timeouts: readonly { id: ProcessId; from: number; to: number }[]
  delayOf(from: ProcessId, to: ProcessId): number
}

const MOST_CHARACTERS = 2000
const TIMEOUT = /^(\p{L}\w*)[ :=]+(?:at )?([\d.]+)(?: ?(?:to|[-–—]) ?([\d.]+))?$/u
const DELAY = /^(?:(\p{L}\w*) ?(?:(->|→|>)|<->|[-–—↔ ]) ?(\p{L}\w*)[ :=]+)?([\d.]+)$/u

export function readRace(given: Given, start: Start, servers: readonly ProcessId[]): Race {
  const server = (name: Given) => readServer(name, start, servers)
  const down = readDown(given, start, servers)
  const field = given.field('timeouts')
  const timeouts = itemsOf(field).map((item) => {
    const [, name = '', low = '', high = low] = TIMEOUT.exec(item.text) ?? item.expected('“n2 150” or “n3 100 to 300”')
    const id = server(item.part(name))
    const from = time(item.part(low), 0)
    if (down.includes(id)) item.refuse(`${id} is down, so it cannot time out`)
    return { id, from, to: time(item.part(high), from) }
  })
  if (timeouts.length === 0) field.expected('a server and its timeout, such as “n2 150”')
  if (new Set(timeouts.map(({ id }) => id)).size < timeouts.length) field.expected('each server once')
  if (timeouts.filter(({ from, to }) => from < to).length > 1) field.expected('a range for at most one server')
  return { down, timeouts, delayOf: readDelays(given.field('delays'), server) }
}

function readDelays(field: Given, server: (name: Given) => ProcessId): Race['delayOf'] {
  const delays = new Map<string, number>()
  for (const item of itemsOf(field)) {
    const [, first, oneWay, second = '', value = ''] =
      DELAY.exec(item.text) ?? item.expected('“n2-n3 40”, “n2 > n3 40” or one number')
    const ends = first === undefined ? [] : [first, second].map((name) => server(item.part(name)))
    if (new Set(ends).size < ends.length) item.expected('two different servers')
    for (const link of new Set([ends.join(), (oneWay ? ends : ends.toReversed()).join()])) {
      if (delays.has(link)) item.expected('one delay for each link')
      delays.set(link, time(item.part(value), 1))
    }
  }
  return (from, to) => (from === to ? 0 : (delays.get(`${from},${to}`) ?? delays.get('') ?? 20))
}

function itemsOf(field: Given): Given[] {
  if (field.text.length > MOST_CHARACTERS) field.refuse(`expected at most ${MOST_CHARACTERS} characters`)
  return field.text
    .replaceAll(/(?<=\d) ?ms\b|\.$/g, '')
    .split(/[,;\r\n]| and /)
    .map((item) => field.part(item.replaceAll(/\s+/g, ' ')))
    .filter(({ isEmpty }) => !isEmpty)
}

const time = (given: Given, least: number): number => given.integer(least, 5000, 'whole milliseconds')
