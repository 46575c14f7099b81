import { type Event, drawAbandoned, type Explainer, type ProcessId, type Requested, who } from '../../../kit/index.ts'

import { EMPTY_SHELF, items } from '../protocol/store/shelf.ts'
import type { Ring } from '../types.ts'
import { commonView, copyOn, diskOf, serverState } from '../view-model/cluster.ts'
import { viewKeys } from '../view-model/key-view.ts'
import { drawBrokenRule } from './cause/violation.ts'
import { drawChord } from './cause/chord.ts'
import { drawOverruled, drawSiblings } from './cause/conflict.ts'
import { drawCopies, explainOwners, newestOf } from './cause/copies.ts'
import { exchangeOf, isSame, isWrite, versionOf, writeOf } from './cause/exchange.ts'
import { drawFailure, drawSearch } from './cause/failure.ts'
import type { Asked } from './cause/looks.ts'
import { drawLoss } from './cause/loss.ts'
import { drawBlockedChange, drawChange } from './cause/membership.ts'
import { explainPlace } from './cause/place.ts'
import { drawAnsweredRead, readOf } from './cause/read.ts'
import { drawAntiEntropy, drawHintStep, drawReadRepair } from './cause/repairs.ts'
import { includes } from './cause/spread.ts'
import { drawSavedWrite } from './cause/write.ts'

export const explainer: Explainer<Ring> = {
  draw,
  items: (world, id) => Array.from(items(diskOf(world, id)?.shelf ?? EMPTY_SHELF), ({ key }) => key),
}

/** *Why?* for the ring: hands each kind of subject to the drawing that explains it. */
function draw(asked: Asked): void {
  const { trace, event, request, process, item, headline, violation } = asked
  if (trace.world.config.protocol === 'chord') return drawChord(asked)
  if (event && violation && drawBrokenRule(asked, violation, event)) return
  if (request) return drawRequest(asked, request)
  if (headline?.id === 'copies' && headline.key !== undefined) return drawCopies(asked, headline.key)
  if (headline?.id === 'place') return explainPlace(asked, headline.key ?? '', headline.about?.[0] ?? '')
  if (headline?.id === 'change') return drawChangeOf(asked, headline.about?.[0] ?? '')
  if (process !== null && !trace.world.has(process)) return
  if (process !== null && item !== null) return drawCopies(asked, item, process)
  if (process !== null)
    return trace.world.ids('client').includes(process) ? drawClient(asked, process) : drawServer(asked, process)
  if (event?.type === 'noted') drawNote(asked, event)
}

function drawNote(asked: Asked, event: Event<Ring> & { type: 'noted' }): void {
  const { note } = event
  switch (note.type) {
    case 'joined':
    case 'left':
    case 'moved':
      return drawChange(asked, { ...event, note })
    case 'repaired':
      return drawReadRepair(asked, { ...event, note })
    case 'healed':
      return drawAntiEntropy(asked, { ...event, note })
    case 'keepsHint':
    case 'handedBack':
      return drawHintStep(asked, { ...event, note })
    case 'overruled': {
      const [loser, winner] = [note.lost, note.by].map((version) => writeOf(asked.trace, note.key, version))
      return loser && winner && drawOverruled(asked, loser, winner, { end: event, server: event.process })
    }
    default:
  }
}

function drawRequest(asked: Asked, request: Requested<Ring>): void {
  const { trace } = asked
  if (drawAbandoned(asked, request)) return
  if (request.what.type === 'find') return drawSearch(asked, request)
  const exchange = exchangeOf(trace, request)
  const read = readOf(exchange)
  if (read) return drawAnsweredRead(asked, read)
  const { completed, wrong } = request
  if (completed?.outcome.type !== 'written') return drawFailure(asked, exchange)
  if (!isWrite(exchange)) return
  if (wrong?.verdict === 'lost') return void drawLoss(asked, exchange, { end: trace.event(wrong.seq) ?? trace.end })
  const reply = exchange.reply?.message
  const siblings = reply?.type === 'PutReply' ? reply.versions.siblings : []
  const hasRival = siblings.some((one) => one.value !== null && !isSame(one, versionOf(exchange)))
  if (siblings.length > 1 && hasRival && drawSiblings(asked, exchange.key, siblings, { end: completed }))
    return asked.sketch.mark(completed, '', {
      on: exchange.wrote.process,
      tell: `${who(request.client)} is told that the key has siblings.`,
    })
  drawSavedWrite(asked, exchange, completed)
}

/** If the client has only just sent its next request, there is nothing to draw of it yet. Use the answered one. */
function drawClient(asked: Asked, client: ProcessId): void {
  const own = asked.trace.requests().filter((one) => one.client === client)
  const last = own.at(-1)
  const before = own.at(-2)
  const request = last?.completed === null && before?.completed?.at === last.invoked.at ? before : last
  if (request) drawRequest(asked, request)
}

function drawChangeOf(asked: Asked, server: ProcessId): void {
  const { trace } = asked
  if (trace.world.has(server) && serverState(trace.world, server)?.moving) return drawBlockedChange(asked, server)
  const ended = trace.lastNote(['joined', 'left', 'moved'], { process: server })
  if (ended) drawChange(asked, ended)
}

/** What stands out about a running server: its change of the ring, a request that it holds up, an old copy or a hint. */
function drawServer(asked: Asked, server: ProcessId): void {
  const { trace } = asked
  const { world } = trace
  const state = serverState(world, server)
  if (state === null || world.status(server) !== 'up') return
  if (state.moving || state.disk.view[server]?.status === 'left') return drawChangeOf(asked, server)
  const waiting = [...state.open.values()].find(({ replied }) => !replied)
  const request = trace.requests().find(({ id }) => id === waiting?.operation)
  if (request) return drawRequest(asked, request)
  const owned = viewKeys(world, commonView(world)).filter(({ owners }) => owners.includes(server))
  const behind = owned.find(
    ({ key, copies }) =>
      copies.length > 0 && newestOf(asked, key).some((one) => !includes(copyOn(world, server, key), one)),
  )
  const [hint] = Object.values(state.disk.hints).flatMap((shelf) => [...items(shelf)])
  const written = trace.notes('wrote').findLast(({ note }) => owned.some(({ key }) => key === note.key))
  const changed = trace.lastNote(['joined', 'moved'], { process: server })
  if (!behind && !hint && changed && changed.seq > (written?.seq ?? 0)) return drawChange(asked, changed)
  const key = behind?.key ?? hint?.key ?? written?.note.key ?? owned[0]?.key ?? trace.lastNote('wrote')?.note.key
  if (key === undefined) return
  const isPlain = !behind && !hint && owned.some((one) => one.key === key && one.owners.length === 1)
  if (isPlain) explainOwners(asked, key, server)
  else drawCopies(asked, key, server)
}
