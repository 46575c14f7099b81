import {
  formatDuration,
  type Given,
  type Micros,
  ms,
  parseDuration,
  type ProcessId,
  SECOND,
  type StartModel,
  type StartQuestion,
} from '../../../kit/index.ts'
import { comparison } from '../narration/heartbeat-findings.ts'
import type { Gossip } from '../types.ts'
import { DEFAULT_CONFIG } from '../protocol/config.ts'
import type { GivenHeartbeats, GivenState, Route } from '../protocol/given-state.ts'
import { watchersOf } from '../protocol/heartbeats.ts'

export const HEARTBEAT_FIELDS: StartModel['fields'] = [
  {
    name: 'heartbeats',
    label: 'Or heartbeats',
    says: '“g2 > g1, g3”, “g1 - g2” for both ways, or ring, central, tree or all-to-all. Add the least and greatest delay in seconds, “2 to 7”, to set the watcher’s timeout.',
    size: 'lines',
  },
  { name: 'period', label: 'Period', says: 'Seconds between heartbeats; 1 by default.', size: 'short' },
]

const PATTERNS = ['all-to-all', 'ring', 'central', 'tree'] as const
const PAIR = /^(\w+) ?(?:(->|→|>)|<->|[-–—↔, ]) ?(\w+)(.*)$/
const MORE_WATCHERS = /^(?:[ ,&]+[a-z]\w*)*/
const BOUNDS = /^[ :,=([]*([\d.]+) ?(ms|s)?(?: to | ?[-–—,] ?| )([\d.]+) ?(ms|s)?[)\]]?[.,]?$/

export function readHeartbeats(given: Given, servers: readonly ProcessId[]): GivenHeartbeats | null {
  const field = given.field('heartbeats')
  const period = given.field('period')
  if (field.isEmpty && period.isEmpty) return null
  const text = Array.isArray(field.value) ? field.value.join('\n') : field.text
  const routes = text
    .split(/[\r\n;]|,(?= *[a-z]\w* *[-–—↔→<>])/i)
    .map((line) => field.part(line.toLowerCase().replaceAll(/\s+/g, ' ')))
    .flatMap((line) => (line.isEmpty ? [] : readLine(line, servers)))
  if (routes.length === 0) field.expected('who sends heartbeats to whom, such as “g2 > g1”')
  const twice = routes.find((one) => one !== routes.find(({ from, to }) => from === one.from && to === one.to))
  if (twice) field.refuse(`expected one line for ${twice.from} > ${twice.to}, found two`)
  if (period.isEmpty) period.note('took 1 s')
  return { period: period.isEmpty ? SECOND : readTime(period, ms(10)), routes }
}

function readLine(line: Given, servers: readonly ProcessId[]): Route[] {
  const detector = PATTERNS.find((name) => line.text.startsWith(name))
  if (detector !== undefined) {
    const delay = readBounds(line.part(line.text.slice(detector.length)))
    return routesOf(detector, servers, delay)
  }
  const [, first = '', oneWay, second = '', rest = ''] =
    PAIR.exec(line.text) ?? line.expected(`two servers, such as “g2 > g1”, or one of ${PATTERNS.join(', ')}`)
  const server = (name: string) => line.part(name).server(servers)
  const [more = ''] = MORE_WATCHERS.exec(rest) ?? []
  const others = more.match(/\b(?!and\b)\w+/g) ?? []
  if (!oneWay && others.length > 0) line.expected('two servers, or an arrow to several, such as “g1 > g2, g3”')
  const from = server(first)
  const watchers = [second, ...others].map(server)
  const delay = readBounds(line.part(rest.slice(more.length)))
  if (watchers.includes(from)) line.expected('two different servers')
  return watchers.flatMap((to) => [{ from, to, delay }, ...(oneWay ? [] : [{ from: to, to: from, delay }])])
}

/** In the binary tree, each server sends to its parent. */
function routesOf(
  detector: (typeof PATTERNS)[number],
  servers: readonly ProcessId[],
  delay: Route['delay'] = null,
): Route[] {
  return servers.flatMap((from, i) => {
    const watchers =
      detector === 'tree'
        ? servers.filter((_, parent) => parent === Math.floor((i - 1) / 2))
        : watchersOf(from, servers, { ...DEFAULT_CONFIG, detector })
    return watchers.map((to) => ({ from, to, delay }))
  })
}

export const comparePatterns: StartQuestion<Gossip, GivenState> = {
  label: 'Which ways to send heartbeats are complete?',
  fields: [{ name: 'crashes', label: 'Crashes', says: 'The most servers that are down at once.', example: '1' }],
  answer: (given, _state, { servers }) => [
    comparison(
      PATTERNS.map((name) => [name, routesOf(name, servers)]),
      servers,
      given.field('crashes').integer(1, Math.max(1, servers.length - 1)),
    ),
  ],
}

function readBounds(given: Given): Route['delay'] {
  if (given.isEmpty) return null
  const [, low, lowUnit, high, highUnit] =
    BOUNDS.exec(given.text) ?? given.expected('the least and greatest delay, such as “2 to 7”')
  const time = (number = '', unit = '') => readTime(given.part(number + unit), 0)
  const least = time(low, lowUnit ?? highUnit)
  const greatest = time(high, highUnit ?? lowUnit)
  return least <= greatest ? [least, greatest] : given.expected('the least delay first')
}

export function readTime(given: Given, least: Micros): Micros {
  const time = parseDuration(given.text) ?? parseDuration(`${given.text}s`) ?? -1
  return time >= least && time <= 3600 * SECOND
    ? time
    : given.expected(`a time from ${formatDuration(least)} to 3600 s`)
}

export const writeHeartbeats = ({ period, routes }: GivenHeartbeats) => ({
  period: period / SECOND,
  heartbeats: routes.map(
    ({ from, to, delay }) => `${from} > ${to}${delay ? ` ${delay[0] / SECOND} to ${delay[1] / SECOND}` : ''}`,
  ),
})
