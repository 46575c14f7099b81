import {
  firstPerLink,
  type Inquiry,
  names,
  type Noted,
  type ProcessId,
  type Trip,
  who,
  type World,
} from '../../../../kit/index.ts'
import { guaranteeOf, isTraitor } from '../../checks/guarantee.ts'
import { roundsOf, signerOf } from '../../protocol/byzantine/general.ts'
import type { Generals } from '../../types.ts'
import { serverState } from '../../view-model/server-state.ts'
import { hue, requestHue, short } from '../labels.ts'

/** With more generals or rounds than this, the orders do not fit a diagram. */
const MOST = { generals: 5, rounds: 2 }

function showTraitors({ sketch }: Inquiry<Generals>): void {
  sketch.bars((world, id) => (isTraitor(world, id) ? { label: 'traitor', hue: 7 } : null))
}

/** The orders behind a loyal lieutenant's decision, or without one, behind the outcome. */
export function drawOrders(inquiry: Inquiry<Generals>, process: ProcessId | null): void {
  const { trace, sketch } = inquiry
  const { world } = trace
  const [commander, ...lieutenants] = world.ids('server')
  const orders = trace.trips('Say', 'Signed')
  const direct = orders.filter(({ from }) => from === commander)
  const valueFor = (id: string) => direct.find(({ to }) => to === id)?.message.value
  const isLie = ({ from, message }: Trip<Generals, 'Say' | 'Signed'>) =>
    from !== commander && isTraitor(world, from) && message.value !== valueFor(from)
  const all = trace.notes('decided').filter((one) => one.process !== commander)
  const loyal = all.filter((one) => !isTraitor(world, one.process) && one.process === (process ?? one.process))
  const decided = loyal.find((one) => orders.some((trip) => trip.to === one.process && isLie(trip))) ?? loyal[0]
  if (!decided || !commander) return
  if (lieutenants.length >= MOST.generals || roundsOf(world.config) > MOST.rounds) return
  const id = decided.process
  const isSigned = world.config.problem === 'signed'
  const { value } = decided.note
  const rival = loyal.find(({ note }) => note.value !== value)
  const shown = lieutenants.length === 2 ? loyal : loyal.filter((one) => one === decided || one === rival)
  const relayed = orders.filter(({ from, to }) => from !== commander && shown.some((one) => one.process === to))
  // A late order counts as none, which the arrows would not show.
  if ([...direct, ...relayed].some(({ sent, end }) => end && end.at - sent.at > world.config.bound)) return
  sketch.ask(`Why does ${who(id)} ${value}${rival ? `, while ${who(rival.process)} ${rival.note.value}s` : ''}?`)
  showTraitors(inquiry)
  sketch.cast(commander, { role: 'commander' })
  for (const trip of [...direct, ...relayed]) {
    const { message, from } = trip
    const said = from === commander ? message.value : `“${who(commander)} said ${message.value}”`
    const label =
      'signatures' in message ? `${message.value}, signed ${message.signatures.map(signerOf).join(', ')}` : said
    sketch.arrow(trip, isLie(trip) ? `${label}, a lie` : label, { hue: hue(message) })
  }
  const values = [...new Set(direct.map(({ message }) => message.value))]
  const told = values.map((one) => `“${one}” to ${names(lieutenants.filter((to) => valueFor(to) === one))}`)
  const label = values.length > 1 ? 'gives two different orders' : `orders: ${values[0]}`
  if (direct[0])
    sketch.mark(direct[0].sent, label, {
      tell: `The commander ${isSigned ? 'signs' : 'sends'} ${told.join(', but ')}.`,
    })
  const lie = relayed.find(isLie)
  if (lie)
    sketch.mark(lie.sent, '', { tell: `${who(lie.from)} tells ${who(lie.to)} that it was “${lie.message.value}”.` })
  const isDisobeyed = !isTraitor(world, commander) && value !== world.config.order
  const isAlone = all.some((one) => !isTraitor(world, one.process) && one.note.value !== value)
  for (const one of shown) {
    const tell = `${who(one.process)} decides to ${one.note.value}, because ${one.note.because}.`
    sketch.mark(one, `${evidenceOf(trace.worldAfter(one), one.process)}: ${one.note.value}s`, {
      verdict: isDisobeyed || isAlone ? 'allowed' : 'fine',
      tell,
    })
  }
}

/** What decides for a lieutenant, after at most two rounds. A missing oral message counts as retreat. */
function evidenceOf(world: World<Generals>, id: ProcessId): string {
  const state = serverState(world, id)
  const held = state?.kind === 'oral' || state?.kind === 'signed' ? Object.values(state.held) : []
  if (state?.kind === 'signed') return ['no signed order', 'one signed order'][held.length] ?? 'both orders are signed'
  const attacks = held.filter((value) => value === 'attack').length
  const retreats = (roundsOf(world.config) === 1 ? 1 : world.ids('server').length - 1) - attacks
  const votes = `${Math.max(attacks, retreats)} to ${Math.min(attacks, retreats)}`
  const count = attacks === retreats ? 'a tie' : votes
  return held.length < attacks + retreats ? `silence counts as retreat, so ${count}` : count
}

/** The latest number that a primary gave to two requests before this view, and its proposals to the loyal replicas. */
function twoFacedSlot({ trace }: Inquiry<Generals>, before = Infinity) {
  const proposals = trace
    .trips('PrePrepare', { fate: 'arrived' })
    .filter(({ message }) => message.view < before)
    .slice(-120)
  const slotOf = ({ message: { view, number } }: Trip<Generals, 'PrePrepare'>) =>
    proposals.filter(({ message }) => message.view === view && message.number === number)
  const twoFaced = proposals.filter((one) => slotOf(one).some(({ message }) => message.digest !== one.message.digest))
  const first = twoFaced.find(({ message }) => message.view === twoFaced.at(-1)?.message.view)
  if (first === undefined) return null
  const isLoyal = (id: string) => !isTraitor(trace.world, id)
  // A replica ignores the repetitions.
  const slot = slotOf(first).filter((one, _, all) => isLoyal(one.to) && one === all.find(({ to }) => to === one.to))
  const executed = trace
    .notes('executed', { note: { number: first.message.number } })
    .filter(({ process }) => isLoyal(process))
  return { first, slot, executed, isLoyal }
}

type Slot = NonNullable<ReturnType<typeof twoFacedSlot>>

function drawProposals(inquiry: Inquiry<Generals>, { first, slot }: Slot): void {
  const { sketch } = inquiry
  const { number } = first.message
  showTraitors(inquiry)
  for (const trip of slot) {
    const { digest } = trip.message
    sketch.arrow(trip, `number ${number} is ${short(digest)}`, { hue: requestHue(digest) })
  }
  const primary = who(first.from)
  sketch.cast(first.from, { role: 'primary' })
  sketch.mark(first.sent, `two requests for number ${number}`, {
    tell: `${primary} gives number ${number} to two requests.`,
  })
}

/** A new primary, if the one before it gave one number to two requests. */
export function drawReplacement(inquiry: Inquiry<Generals>, entered: Noted<Generals, 'entered'> | undefined): void {
  const { trace, sketch } = inquiry
  const found = entered && twoFacedSlot(inquiry, entered.note.view)
  if (!found || found.first.message.view !== entered.note.view - 1) return
  const { first, slot, executed, isLoyal } = found
  const suspects = trace
    .notes('suspects', { note: { view: entered.note.view } })
    .find(({ process }) => isLoyal(process))
  const heard = slot.find(({ to }) => to === suspects?.process)?.end
  if (!suspects || !heard || executed.some(({ seq }) => seq < entered.seq)) return
  const primary = who(first.from)
  sketch.ask(`Why is the primary ${primary} replaced?`)
  drawProposals(inquiry, found)
  sketch.wait(suspects.process, heard, suspects, 'too few votes to execute either')
  sketch.mark(suspects, 'times out', {
    tell: 'Neither request gets enough votes, so the backups ask for a new primary.',
  })
  const votes = trace
    .trips('ViewChange', { to: entered.process, message: { view: entered.note.view } })
    .filter(({ from }) => isLoyal(from))
  sketch.arrow(firstPerLink(votes.filter(({ fate }) => fate === 'arrived')), `replace ${primary}`)
  const tell = `${who(entered.process)} has enough of these, and leads view ${entered.note.view}.`
  sketch.mark(entered, 'is the new primary', { verdict: 'fine', tell })
}

/** Two loyal replicas that execute different requests under one number. */
export function drawSplit(inquiry: Inquiry<Generals>): void {
  const { trace, sketch } = inquiry
  const found = twoFacedSlot(inquiry)
  const [first] = found?.executed ?? []
  const other = found?.executed.find(({ note }) => note.digest !== first?.note.digest)
  if (!found || !first || !other) return
  const pair = [first, other]
  const verdict = guaranteeOf(trace.world)?.holds ? 'broken' : 'allowed'
  drawProposals(inquiry, found)
  sketch.ask(`Why do ${names(pair.map(({ process }) => process))} execute different requests?`)
  for (const one of pair) {
    const { digest, number } = one.note
    const votes = trace.trips(['Prepare', 'Commit'], {
      to: one.process,
      message: { number, digest },
      arrivedBefore: one,
    })
    const lies = votes.filter(({ from }) => isTraitor(trace.world, from))
    const liars = [...new Set(lies.map(({ from }) => from))]
    for (const liar of liars) {
      const lie = lies.findLast(({ from }) => from === liar)
      sketch.arrow(lie, `votes for ${short(digest)}`, { hue: requestHue(digest) })
    }
    const tell = `With the votes of ${names(liars)}, ${who(one.process)} has a quorum for ${short(digest)}.`
    sketch.mark(one, `executes ${short(digest)}`, { verdict, tell })
  }
}
