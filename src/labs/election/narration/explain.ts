import { type Explainer, hasMistake, type Inquiry, isNote, type Noted, type ProcessId } from '../../../kit/index.ts'
import type { Note } from '../protocol/notes.ts'
import type { Election } from '../types.ts'
import { electionOf, leaderOf, leadersIn, lockOf, serversThatAre } from '../view-model/states.ts'
import { drawLostWrite, drawWin } from './cause/bully.ts'
import { drawWait } from './cause/lock.ts'
import { drawBrokenRing } from './cause/ring.ts'
import { sayDeferred, sayEntered, sayNoLeader, sayWaits, sayWon, sayWrongAnswer } from './cause/sentences.ts'

export const explainer: Explainer<Election> = { draw }

/** A planted mistake would be the cause, and the diagrams do not show it. */
const mayDraw = ({ trace }: Inquiry<Election>): boolean => !hasMistake(trace.world.config)

function draw(inquiry: Inquiry<Election>): void {
  const { trace, sketch, request, headline, event, process } = inquiry
  if (request !== null) {
    if (mayDraw(inquiry)) drawLostWrite(inquiry, request)
    if (sketch.question === null) sayWrongAnswer(inquiry, request)
  } else if (headline !== null) drawHeadline(inquiry, headline.id)
  else if (event?.type === 'noted') drawNote(inquiry, event)
  else if (process !== null && trace.world.ids('server').includes(process)) drawServer(inquiry, process)
}

const lastWinOf = ({ trace }: Inquiry<Election>, ids: readonly ProcessId[]) => trace.lastNote('won', { process: ids })

/** Without a diagram, the headline's own words are the answer. */
function drawHeadline(inquiry: Inquiry<Election>, id: string): void {
  const { world } = inquiry.trace
  if (!mayDraw(inquiry)) return
  const won = lastWinOf(inquiry, leadersIn(world))
  if (id === 'leader' && won) drawWin(inquiry, won, 'alone')
  if (id === 'leaders' && won) drawWin(inquiry, won, 'rivals')
  if (id === 'halted') drawHalt(inquiry, serversThatAre(world, 'waiting')[0])
}

function drawHalt(inquiry: Inquiry<Election>, server: ProcessId | undefined): void {
  const { algorithm } = inquiry.trace.world.config
  if (algorithm === 'ring' || algorithm === 'token') drawBrokenRing(inquiry, server)
  else if (algorithm !== 'bully' && server !== undefined) drawWait(inquiry, server)
}

function drawVictory(inquiry: Inquiry<Election>, won: Noted<Election, 'won'>, hasRival: boolean): void {
  if (mayDraw(inquiry) && inquiry.trace.world.config.algorithm === 'bully')
    drawWin(inquiry, won, hasRival ? 'rivals' : 'alone')
  if (inquiry.sketch.question === null) sayWon(inquiry, won)
}

function drawNote(inquiry: Inquiry<Election>, event: Noted<Election, Note['type']>): void {
  const { trace, sketch } = inquiry
  const { process, note, seq } = event
  if (isNote(event, 'won')) drawVictory(inquiry, event, leadersIn(trace.worldAfter(event)).length > 1)
  if (note.type === 'deferred') sayDeferred(inquiry, event, note.to)
  if (note.type !== 'entered') return
  const { algorithm } = trace.world.config
  if (mayDraw(inquiry) && algorithm !== 'token') drawWait(inquiry, process, seq)
  if (sketch.question === null) sayEntered(inquiry, event)
}

function drawServer(inquiry: Inquiry<Election>, id: ProcessId): void {
  const { trace, sketch } = inquiry
  const { world } = trace
  if (world.status(id) === 'down') {
    const isGap = trace.lastTrip(['Election', 'Elected', 'Token'])?.to === id && world.config.algorithm !== 'bully'
    return isGap && mayDraw(inquiry) ? drawBrokenRing(inquiry, undefined) : undefined
  }
  const { phase } = lockOf(world, id)
  const entered = trace.lastNote('entered', { process: id })
  const won = leaderOf(world, id) === id ? lastWinOf(inquiry, [id]) : undefined
  if (phase === 'waiting' || electionOf(world, id) !== null) {
    if (mayDraw(inquiry)) drawHalt(inquiry, id)
    if (sketch.question === null) (phase === 'waiting' ? sayWaits : sayNoLeader)(inquiry, id)
  } else if (entered !== undefined) drawNote(inquiry, entered)
  else if (won !== undefined) drawVictory(inquiry, won, leadersIn(world).length > 1)
}
