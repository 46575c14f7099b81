import { type Command, formatInstant, type ProcessId, type StateRow, type Trace, who } from '../../../../kit/index.ts'
import { newerWrite, stampOf } from '../../protocol/stamps.ts'
import type { Gossip } from '../../types.ts'
import { drawCommand } from './faults.ts'
import { type Asked, BLUE, drawHops, PINK } from './parts.ts'
import { hopLabel, knows, pathTo, type Spread, spreadOf, startText, textOf, valuesOf } from './spread.ts'

/** A timestamp, exact enough to tell it from its rival's. */
function stampText(rumour: string, rival: string): string {
  const [own = 0, other = 0] = [rumour, rival].map((one) => stampOf(one) ?? 0)
  return own !== other && formatInstant(own) === formatInstant(other)
    ? `${(own / 1e6).toFixed(6)} s`
    : formatInstant(own)
}

export const stampRows = (trace: Trace<Gossip>, winner: string, loser: string): StateRow[] => [
  { name: textOf(trace, winner), cells: [{ text: stampText(winner, loser), hue: BLUE, look: 'decides' }] },
  { name: textOf(trace, loser), cells: [{ text: stampText(loser, winner), hue: PINK, look: 'struck' }] },
]

/** Two writes, their timestamps, and where they meet: at `server`, or else where the loser was written. */
export function drawRivals(asked: Asked, lost: string, server?: ProcessId): void {
  const { trace, sketch, world, until } = asked
  const holders = server === undefined ? world.ids('server') : [server]
  const held = holders.flatMap((id) => world.state(id)?.newestWrite ?? [])
  const winner = spreadOf(asked, held.reduce<string | null>(newerWrite, lost) ?? lost)
  const loser = spreadOf(asked, lost)
  if (!winner || !loser || winner.rumour === lost) return
  const isLater = loser.told.seq > winner.told.seq
  sketch.ask(`Why does ${winner.text} ${isLater ? 'win over the later' : 'replace'} ${loser.text}?`)
  sketch.bars(valuesOf(trace, winner))
  drawWrites(asked, winner, loser)
  const isTie = stampOf(winner.rumour) === stampOf(lost)
  const rule = isTie ? 'Between equal timestamps, the value that sorts last wins' : 'The higher timestamp wins'
  const shows = stampRows(trace, winner.rumour, lost)
  const met = meetingOf(asked, winner, loser, server ?? loser.told.process)
  if (met === undefined) {
    const a = winner.told.process
    const b = loser.told.process
    if (world.isCut(a, b)) sketch.ask(`Why do the sides hold ${winner.text} and ${loser.text}?`)
    for (const [{ copies, text }, to, hue] of [[winner, b, BLUE] as const, [loser, a, PINK] as const]) {
      const blocked = copies.filter(({ fate }) => fate === 'cut')
      sketch.arrow(blocked.find((trip) => trip.to === to) ?? blocked[0], text, { hue })
    }
    return sketch.mark(until, 'they have not met', {
      on: b,
      shows,
      tell: `No server has heard both, so none has compared their timestamps.`,
    })
  }
  const arrived = met.note.rumour === lost ? loser : winner
  const path = pathTo(trace, arrived.rumour, met.process, met.seq + 1)
  drawHops(asked, path, path.slice(path.length > 3 ? -2 : 0), hopLabel(arrived), arrived === winner ? BLUE : PINK)
  sketch.mark(met, isTie ? 'a tie: sorts last' : 'higher stamp wins', {
    verdict: knows(trace.worldBefore(winner.told), winner.told.process, lost) ? 'fine' : 'allowed',
    tell: `${rule}, so ${who(met.process)} ${arrived === winner ? 'drops' : 'ignores'} ${loser.text}.`,
    shows,
  })
}

/** When a server first knew both: `wanted` if it has, or else the first. */
function meetingOf({ trace, until }: Asked, winner: Spread, loser: Spread, wanted: ProcessId) {
  const all = trace.notes(['tells', 'hears'], { until, note: { rumour: [winner.rumour, loser.rumour] } })
  const firsts = new Map(all.toReversed().map((one) => [one.process, one.note.rumour]))
  const meetings = all.filter(({ process, note }) => note.type === 'hears' && firsts.get(process) !== note.rumour)
  return meetings.find(({ process }) => process === wanted) ?? meetings[0]
}

/** Both writes with their timestamps, after the clock or the cut that set them against each other. */
function drawWrites(asked: Asked, winner: Spread, loser: Spread): void {
  const { trace, sketch } = asked
  const isLater = loser.told.seq > winner.told.seq
  const [first, second] = isLater ? [winner, loser] : [loser, winner]
  const world = trace.worldBefore(second.told)
  const isBlind = !knows(world, second.told.process, first.rumour)
  const errorOf = ({ rumour, told }: Spread) => Math.abs((stampOf(rumour) ?? 0) - told.at)
  const { told: skewed } = errorOf(winner) > errorOf(loser) ? winner : loser
  const setsClock = (one: Command<Gossip>) => one.type === 'clock' && one.process === skewed.process
  const isSkewed = isLater && drawCommand(asked, skewed, { on: skewed.process, label: 'clock changed' }, setsClock)
  const cut = trace.event(world.cutOf(first.told.process, second.told.process))
  const isCut = isBlind && sketch.fault(cut, { on: second.told.process })
  // Of four steps, the first write can best do without one.
  const isFull = [isSkewed, isCut, asked.event].filter(Boolean).length > 1
  for (const [one, other] of [[first, second] as const, [second, first] as const]) {
    const stamp = stampText(one.rumour, other.rumour)
    const isSecond = one === second
    const blind = isSecond && isBlind ? `, which has not heard ${other.text}` : ''
    const tell = `${isSecond && second.told.at > first.told.at ? 'Later, ' : ''}${startText(trace, one)}${blind}. It gets the timestamp ${stamp}.`
    sketch.mark(one.told, `${one.text} stamped ${stamp}`, { tell: (isSecond || !isFull) && tell })
  }
}
