import { type Event, names, who } from '../../../../kit/index.ts'
import { distinct } from '../../protocol/quorum.ts'
import { covers } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { versionOf, type Write, writeOf } from './exchange.ts'
import { type Asked, castServers, hasRoom, HUES, valueText, whoseWrite, writeText } from './looks.ts'
import { arrivalsOf } from './spread.ts'
import { drawWrite } from './write.ts'

/** For each server that had the write, the first copy without it that arrived afterwards. */
function overwritesOf({ trace }: Asked, write: Write, end: Event<Ring>) {
  const arrivals = arrivalsOf(trace, write).filter(({ event, isHint }) => !isHint && event.seq <= end.seq)
  const { dot } = versionOf(write)
  const copies = trace
    .trips('WriteReplica', { message: { key: write.key, hintFor: null }, arrivedUntil: end })
    .filter(({ message }) => !covers(message.versions.clock, dot))
    .toSorted((a, b) => a.arrival - b.arrival)
  const firsts = arrivals.map(({ server, event }) =>
    copies.find(({ to, arrival }) => to === server && arrival > event.seq),
  )
  return copies.filter((trip) => firsts.includes(trip))
}

/** With `lastArrivalWins`, copies of another write have overwritten this one. False if none has. */
export function drawLateCopy(asked: Asked, write: Write, end: Event<Ring>): boolean {
  const { trace, sketch } = asked
  const late = write.config.mistakes.lastArrivalWins ? overwritesOf(asked, write, end) : []
  const last = late.at(-1)
  const [version] = last?.message.versions.siblings ?? []
  if (!last?.end || version === undefined) return false
  const { key, owners } = write
  const holders = late.map(({ to }) => to)
  const servers = distinct([...write.quorum, ...holders])
  const lanes = distinct([...servers, ...late.map(({ from }) => from)])
  castServers(asked, { key, owners, exchanges: [write], write: versionOf(write), rival: version })
  drawWrite(asked, write, { hasClient: hasRoom([write], lanes), servers, end })
  sketch.arrow(late, valueText(version), { hue: HUES.rival })
  const rival = writeOf(trace, key, version)
  const what = rival ? whoseWrite(rival) : valueText(version)
  sketch.mark(last.sent, '', { tell: `${who(last.from)} sends copies of ${what}.` })
  sketch.ask(`Why is ${writeText(write)} overwritten?`)
  sketch.mark(last.end, 'overwrites it', {
    mistake: 'lastArrivalWins',
    tell: `The ${valueText(version)} arrives last at ${names(holders)}. With this mistake, nobody compares the versions.`,
  })
  if (end.at > last.end.at)
    sketch.mark(end, '', { on: last.to, tell: `${writeText(write)} was saved, but its copies are overwritten.` })
  return true
}
