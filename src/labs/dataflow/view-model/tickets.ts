import type { World } from '../../../kit/index.ts'
import { PARALLELISM } from '../protocol/stream/nimbus.ts'
import { corpusOf } from '../protocol/text/corpus.ts'
import { partitionOf } from '../protocol/text/partition.ts'
import { addUp, pairsOf } from '../protocol/text/words.ts'
import type { Flow } from '../types.ts'
import { lineOf } from './line.ts'
import { linesBegun, runningSpout, storeOf } from './states.ts'
import type { Ticket } from './view-types.ts'

const MOST_WORDS = 16
const LINES_BACK = 3

/** The open lines, the latest few, and the next one. */
export function ticketsOf(world: World<Flow>): Ticket[] {
  const begun = linesBegun(world)
  const latest = Array.from({ length: LINES_BACK + 1 }, (_, i) => begun - i)
  const open = runningSpout(world)?.pending.map(({ line }) => line) ?? []
  return [...new Set([...open, ...(world.config.system === 'stream' ? latest : [])])]
    .filter((line) => line >= 0 && line < corpusOf(world).lines.length)
    .toSorted((a, b) => a - b)
    .map((line) => ticketOf(world, line, open.includes(line)))
}

function ticketOf(world: World<Flow>, line: number, isPending: boolean): Ticket {
  const pending = isPending ? lineOf(world, runningSpout(world), line) : null
  const { tuples = [], isOpen = false, isReplay = false, dueAt = null } = pending ?? {}
  const state = isOpen ? 'open' : line < (runningSpout(world)?.next ?? storeOf(world).saved) ? 'done' : 'next'
  const moving = movingWords(world, line)
  const added = storeOf(world).added.get(line)
  const { unanchored, ackFirst, shortIds } = world.config.mistakes
  const all = [...addUp(pairsOf(corpusOf(world).words[line] ?? []))]
  const words = all.slice(0, MOST_WORDS).map(([word, truth]) => {
    const own = tuples.filter((tuple) => tuple.word === word)
    // Acks prove a count that is kept in memory, or whose line the store has forgotten.
    const acked = state === 'done' ? truth : own.filter((tuple) => tuple.state === 'acked').length
    const count = Math.max(added?.get(word) ?? 0, unanchored || ackFirst || shortIds ? 0 : acked)
    const isComing = !isReplay && (moving.includes(word) || own.some((tuple) => tuple.state === 'open'))
    const isMissing = state !== 'next' && count < truth && !isComing
    return { word, count, truth, isMissing, task: partitionOf(word, PARALLELISM, 'stream') }
  })
  return { number: line + 1, state, isReplay, dueAt, isMoving: moving.length > 0, words, length: all.length }
}

/** The words of a line that are in flight, alone or within the line. */
const movingWords = (world: World<Flow>, line: number): string[] =>
  world.flights().flatMap(({ message }) => {
    if (message.type === 'Line' && message.line === line) return corpusOf(world).words[line] ?? []
    if ((message.type !== 'Word' && message.type !== 'Add') || message.line !== line) return []
    return Array.from({ length: message.count }, () => message.word.toLowerCase())
  })

/** The lines that are on their first way to the counts. Their words are not counted yet, and not missing either. */
export function arrivingLines(world: World<Flow>): number[] {
  const lines = new Set(world.flights().flatMap(({ message }) => ('line' in message ? message.line : [])))
  for (const { line, again } of runningSpout(world)?.pending ?? []) if (again) lines.delete(line)
  return [...lines].filter((line) => line < linesBegun(world))
}

export const arrivingWords = (world: World<Flow>): string[] =>
  arrivingLines(world).flatMap((line) => movingWords(world, line))
