import { castOf, elapsed, formatDuration, type ProcessId, type Trip, valueRow, who } from '../../../../kit/index.ts'
import { type Version, versionId } from '../../protocol/conflicts.ts'
import { errorAt } from '../../protocol/ntp/time-keeping.ts'
import type { Clocks } from '../../types.ts'
import { dialOf, friendState, watchAhead } from '../../view-model/observe.ts'
import { timeOfDay } from '../../view-model/times.ts'
import { roughly } from '../labels.ts'
import type { Asked } from './parts.ts'
import { type Decided, decidedAs } from './plans.ts'

const versionIn = ({ message: { outcome } }: Trip<Clocks, 'Answer'>): Version | undefined =>
  outcome.type === 'decided' ? outcome.version : undefined

/** A friend holds back its answer until a plan's stamp is past. False if it holds none back. */
export function drawWaiting(asked: Asked, id: ProcessId): boolean {
  const { trace, sketch } = asked
  const [waiting] = friendState(trace.world, id)?.waiting.values() ?? []
  const version = waiting?.outcome.version
  const decided = version && decidedAs(asked, versionId(version))
  const world = decided && trace.worldAfter(decided)
  const time = world && friendState(world, id)?.time
  if (!decided || !time) return false
  const dial = dialOf(world)
  const error = errorAt(time, elapsed(world.clock(id), decided.at), world.config)
  const earliest = timeOfDay(decided.at + watchAhead(world, id) - error, dial)
  const stamp = timeOfDay(version.stamps.wall, dial)
  sketch.ask(`Why does ${who(id)} not confirm ${version.value} yet?`)
  sketch.arrow(trace.broughtBy(decided), `write ${version.value}`, { hue: castOf(id).hue })
  sketch.mark(decided, `waits ${formatDuration(roughly(2 * error))}`, {
    tell: `${who(id)}’s clock may be ${formatDuration(roughly(error))} off, so the stamp is the latest that it can be: ${stamp}. But it may be only ${earliest}, so ${who(id)} waits until the stamp is certainly past.`,
    shows: [valueRow('stamp', stamp, 'decides'), valueRow('earliest now', earliest)],
  })
  return true
}

/** A write that was asked for after another friend had confirmed one. False if there is no such other. */
export function drawCommitOrder(asked: Asked, second: Decided): boolean {
  const { trace, sketch } = asked
  const ask = trace.broughtBy(second)
  const answers = trace.trips('Answer').filter(versionIn)
  const late = answers.map(versionIn).find((one) => one && versionId(one) === versionId(second.note.version))
  const [confirmation] = answers
    .filter(({ arrival }) => arrival < (ask?.sent.seq ?? 0))
    .toSorted((a, b) => (versionIn(b)?.stamps.wall ?? 0) - (versionIn(a)?.stamps.wall ?? 0))
  const early = confirmation && versionIn(confirmation)
  const first = early && decidedAs(asked, versionId(early))
  if (!first || !late || !confirmation) return false
  const isHigher = late.stamps.wall > early.stamps.wall
  const stamp = ({ stamps }: Version) => timeOfDay(stamps.wall, dialOf(trace.world))
  const name = who(early.writer)
  sketch.ask(`Why does the later ${late.value} get the ${isHigher ? 'higher' : 'lower'} timestamp?`)
  sketch.arrow(confirmation, 'confirmed', { hue: castOf(early.writer).hue })
  sketch.arrow(ask, `write ${late.value}`, { hue: castOf(late.writer).hue })
  const latest = `${name} stamps ${early.value} with the latest that the true time can be.`
  sketch.mark(first, `${early.value}, stamp ${stamp(early)}`, { tell: latest })
  if (trace.world.config.mistakes.noCommitWait) {
    const tell = `${name} should wait until that time is past, but that rule is off.`
    sketch.mark(confirmation.sent, 'confirms at once: rule off', { mistake: 'noCommitWait', tell })
  } else {
    sketch.toScale()
    const wait = `waits ${sketch.between(first, confirmation.sent)}, until that time is past on every clock`
    sketch.wait(early.writer, first, confirmation.sent, wait)
    sketch.mark(confirmation.sent, '', { tell: `${name} confirms only when that time is certainly past.` })
  }
  const written = `${who(late.writer)} writes ${late.value} after that`
  sketch.mark(second, isHigher ? 'higher stamp' : 'lower stamp', {
    verdict: isHigher ? 'fine' : 'broken',
    tell: isHigher ? `${written}, so its timestamp must be higher.` : `${written}, but gets a lower timestamp.`,
    shows: [valueRow(early.value, stamp(early)), valueRow(late.value, stamp(late), 'decides')],
  })
  return true
}
