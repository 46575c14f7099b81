import { range } from 'd3'
import { plural } from '../../../../../kit/index.ts'
import type { PaxosView, ServerView, SlotView } from '../../../view-model/view-types.ts'
import { ownerIn, roundIn } from '../../../view-model/ballots.ts'
import type { Speech } from '../Speeches.tsx'

/** In a log, blue is a command that is still open, and green one that is chosen. */
export const OPEN_HUE = 1
export const CHOSEN_HUE = 3

export const slotWordings = (text: string): string[] => [text, text.replaceAll(' ', ''), text.split(' ').at(-1) ?? '']

/** A slot of the log, from what all servers hold. */
export interface Slot {
  slot: number
  /** `chosen` once a running server knows it. */
  state: 'empty' | 'open' | 'chosen'
  text: string
  isNoOp: boolean
  /** The newest round in which a server has voted. */
  round: number
  /** The servers whose vote is from the newest round. */
  voters: readonly string[]
  /** Whether the leader took the command from a vote that a promise reported. */
  isRecovered: boolean
  /** Whether it is the first of its round, which had to wait for the promises. */
  isFirst: boolean
  /** The columns of a quorum that holds votes from one ballot, be it the newest or not; otherwise none. */
  quorum: readonly number[]
  /** What each server holds. */
  copies: readonly Pick<SlotView, 'kind' | 'text' | 'round'>[]
}

const NO_VOTES = { round: 0, voters: [], quorum: [], copies: [] }
const BLANK = { ...NO_VOTES, state: 'empty', text: '', isNoOp: false, isRecovered: false, isFirst: false } as const

/** The newest slots. If the log is stuck at a gap, they start there. */
export function slotsOf({ log, servers, leader, acceptQuorum }: PaxosView, least: number, most: number): Slot[] {
  const rows = log?.rows ?? []
  const reports = servers.find(({ id }) => id === leader)?.attempt?.reports ?? []
  const used = (rows[0]?.slots ?? []).map(({ slot }, i): Slot => {
    const cells = rows.flatMap(({ slots }) => slots[i] ?? [])
    const known = cells.find(({ kind }) => kind === 'chosen' || kind === 'executed')
    const round = Math.max(0, ...cells.map((cell) => cell.round ?? 0))
    const newest = cells.find((cell) => cell.round === round)
    const groups = cells.map((one) =>
      cells.flatMap((cell, k) => (one.by !== null && cell.round === one.round && cell.by === one.by ? k : [])),
    )
    return {
      slot,
      state: known ? 'chosen' : newest ? 'open' : 'empty',
      text: (known ?? newest)?.text ?? '',
      isNoOp: (known ?? newest)?.isNoOp ?? false,
      round,
      voters: rows.filter((_, k) => cells[k]?.round === round && cells[k].by === newest?.by).map(({ id }) => id),
      quorum: groups.find((group) => group.length >= acceptQuorum) ?? [],
      isRecovered: reports.some((report) => report.slot === slot),
      isFirst: slot === 1 || (i > 0 && rows.every(({ slots }) => slots[i - 1]?.round !== round)),
      copies: cells.map((cell) => ({ kind: cell.kind, text: cell.text, round: cell.round })),
    }
  })
  const next = (used.at(-1)?.slot ?? 0) + 1
  const blanks = range(least - used.length).map((i) => ({ ...BLANK, slot: next + i }))
  const gap = used.findIndex(({ copies }) => copies.every(({ kind }) => kind !== 'executed'))
  const first = Math.max(0, Math.min(used.length - most, gap < 0 ? used.length : gap))
  return [...used, ...blanks].slice(first, first + most)
}

/** Whether servers know different commands as chosen. */
export const isContested = ({ copies, text }: Slot): boolean =>
  copies.some((copy) => (copy.kind === 'chosen' || copy.kind === 'executed') && copy.text !== text)

/** As with one value, a quorum of votes chooses a command before any server knows it. */
export function verdictOf({ acceptQuorum, log }: PaxosView, slot: Slot, showsCosts: boolean) {
  const { state, voters, isRecovered, isFirst, quorum, copies } = slot
  if (isContested(slot)) return { state: 'conflict', verdict: '✕ Chosen twice', count: '', trips: 0 }
  if (state === 'empty')
    return { state: 'over', verdict: slot.slot < (log?.lastSlot ?? 0) ? 'Gap' : '', count: '', trips: 0 }
  if (state === 'chosen' && copies.every(({ kind }) => kind !== 'executed'))
    return { state: 'open', verdict: 'Chosen, waits', count: 'behind a gap', trips: 0 }
  const trips = isFirst || isRecovered ? 2 : 1
  if (state === 'chosen' && !showsCosts) return { state, verdict: 'Executed', count: '', trips: 0 }
  if (state === 'chosen') return { state, verdict: plural(trips, 'round trip'), count: '', trips }
  if (quorum.length > 0) return { state, verdict: 'Chosen', count: 'no server knows it', trips: 0 }
  return { state, verdict: plural(voters.length, 'vote'), count: `${acceptQuorum} needed`, trips: 0 }
}

export function speechOf(view: PaxosView, server: ServerView, column: number, slots: readonly Slot[]): Speech | null {
  const { status, attempt, role, promised } = server
  if (status === 'down') return null
  if (role === 'leader' && server.id !== view.leader) return { title: 'Am I still the leader?', rank: 2 }
  if (role === 'leader') return { ...leaderSpeech(server, slots), rank: 3 }
  if (attempt !== null) return { title: 'Let me lead!', text: `This is ballot ${roundIn(attempt.ballot)}.`, rank: 2 }
  const owner = promised === null ? undefined : view.servers[ownerIn(promised)]
  if (owner === undefined || owner === server) return null
  if (owner.status === 'down') return { title: `${owner.id} has gone quiet.` }

  const open = slots.find(({ state }) => state === 'open')
  const vote = owner.role === 'candidate' && open?.copies[column]?.kind === 'voted' ? open : undefined
  const title = `I promise, ${owner.id}.`
  if (vote !== undefined) return { title, text: `In slot ${vote.slot} I voted ${vote.text}.`, hue: OPEN_HUE, rank: 1 }
  return owner.role === 'candidate' ? { title, text: 'I will ignore older ballots.' } : null
}

function leaderSpeech({ id, attempt }: ServerView, slots: readonly Slot[]): Speech {
  // A leader knows nothing of an older round's votes, unless a promise reported them.
  const own = roundIn(attempt?.ballot ?? '0.0')
  const open = slots.find(({ state, round, isRecovered }) => state === 'open' && (isRecovered || round >= own))
  if (open !== undefined && slots.some(({ state, slot }) => state === 'chosen' && slot > open.slot))
    return { title: `Slot ${open.slot} is a gap.`, text: 'Later commands must wait.', hue: OPEN_HUE }
  const filled = slots.findLast(({ state, isRecovered }) => state === 'chosen' && !isRecovered)
  if (open === undefined && filled?.isNoOp)
    return { title: `I filled slot ${filled.slot}.`, text: 'Nobody reported a vote there.', hue: CHOSEN_HUE }
  const chosen = slots.filter(({ state }) => state === 'chosen')
  const slot = open ?? chosen.findLast(({ round }) => round === own) ?? chosen.at(-1)
  if (slot === undefined) return { title: 'I am the leader.', text: 'I decide the order.' }
  const witness = attempt?.reports.find((report) => report.slot === slot.slot && report.text === slot.text)?.from
  const hasRival = attempt?.reports.some((report) => report.slot === slot.slot && report.text !== slot.text)
  const reason = witness && (hasRival ? 'Its ballot is newer.' : `${witness === id ? 'I' : witness} had voted for it.`)
  const shortcut = (verb: string) => (slot.isFirst ? undefined : `I ${verb} no new promises.`)
  if (slot.state === 'open') return { title: `Vote for ${slot.text}!`, text: reason ?? shortcut('need'), hue: OPEN_HUE }
  if (reason !== undefined) return { title: `I kept ${slot.text}.`, text: reason, hue: CHOSEN_HUE }
  return { title: `Slot ${slot.slot} is chosen.`, text: shortcut('needed'), hue: CHOSEN_HUE }
}
