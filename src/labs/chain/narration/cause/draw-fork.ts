import { type Inquiry, type Noted, plural, type ProcessId, who } from '../../../../kit/index.ts'
import { ancestor, type Block, type Entry, forkOf } from '../../protocol/block.ts'
import type { Chain } from '../../types.ts'
import { nodeState } from '../../view-model/states.ts'

type Mined = Noted<Chain, 'mined'>

const HUES = [1, 7]
/** Each reorganisation that is examined costs a replay. */
const MOST_CHANGES = 8

/** Two miners who each found a block without knowing the other's, and the block that decides between them. */
export function drawFork(
  inquiry: Inquiry<Chain>,
  [own, other]: readonly [Entry, Entry],
  asked?: Noted<Chain, 'reorganised'>,
): void {
  const { trace, sketch } = inquiry
  const firsts = [own, other].map((end) => ancestor(end, forkOf(own, other).block.height + 1).block.id)
  const rivals = trace.notes('mined', { note: { block: firsts } })
  const [a, b] = rivals
  if (!a || !b || a.process === b.process || a.note.secret || b.note.secret) return
  const { height } = a.note
  // A miner that knew the first block has forked on purpose, or has rejected it.
  if (nodeState(trace.worldAfter(b), b.process)?.tree.has(a.note.block)) return
  const sideOf = (world: typeof trace.world, id: ProcessId): number => {
    const tip = nodeState(world, id)?.tip
    return rivals.findIndex(({ note }) => tip && ancestor(tip, height).block.id === note.block)
  }
  const loser = rivals.find((one, i) =>
    asked ? hasDropped(inquiry, asked, one) : sideOf(trace.world, one.process) === 1 - i,
  )
  const changes = trace.notes('reorganised', { process: loser?.process, after: b })
  const left = loser && (asked ?? changes.slice(0, MOST_CHANGES).find((change) => hasDropped(inquiry, change, loser)))
  if (asked && trace.broughtBy(asked)?.message.type !== 'block') return
  sketch.bars((world, id) => {
    const side = sideOf(world, id)
    const label = `builds on ${who(rivals[side]?.process)}’s block ${height}`
    return side < 0 ? null : { label, hue: HUES[side] ?? null }
  })
  const carrying = (block: string) =>
    trace.trips('block').filter(({ message }) => message.blocks.some(({ id }) => id === block))
  for (const [i, { process, note }] of rivals.entries()) {
    const direct = carrying(note.block).find(({ from, to }) => from === process && to === (i === 0 ? b : a).process)
    sketch.arrow(direct, `${who(process)}’s block ${height}`, { hue: HUES[i] ?? null })
    if (i === 0) sketch.fault(direct)
    if (i === 0 && direct?.end && direct.fate === 'arrived')
      sketch.shade([b.process], a, direct.end, `the news takes ${sketch.between(a, direct.end)}`)
  }
  sketch.mark(a, `finds block ${height}`, { tell: `${who(a.process)} finds block ${height}.` })
  const unaware = `${who(b.process)} has not received it, and finds a block ${height} of its own. The chain forks.`
  sketch.mark(b, `unaware, finds block ${height} too`, { tell: unaware })
  const brought = left && trace.broughtBy(left)
  if (!loser || !left || brought?.message.type !== 'block') return sketch.ask(`Why are there two blocks ${height}?`)
  const { blocks } = brought.message
  const look = { hue: HUES[loser === a ? 1 : 0] ?? null }
  const decisive = trace.lastNote('mined', { note: { block: blocks.at(-1)?.id } })
  sketch.ask(`Why does ${who(left.process)} give up ${plural(left.note.left, 'block')}?`)
  sketch.arrow(brought, blocksText(blocks), look)
  if (decisive && !rivals.includes(decisive) && decisive.process === brought.from) {
    sketch.mark(decisive, `finds block ${decisive.note.height}`)
  }
  const rule = trace.world.config.mistakes.countBlocks ? 'more blocks' : 'more work'
  const tell = `The other branch has ${rule}, so ${who(left.process)} switches to it.`
  const label = `${rule} wins: drops ${plural(left.note.left, 'block')}`
  sketch.mark(left, label, { verdict: 'allowed', tell })
}

export const blocksText = (blocks: readonly Block[]): string =>
  blocks.length === 1 ? `block ${blocks[0]?.height}` : `${blocks.length} blocks`

/** Whether this reorganisation has dropped the miner's block. */
function hasDropped({ trace }: Inquiry<Chain>, change: Noted<Chain, 'reorganised'>, { note }: Mined): boolean {
  const { left, tip } = nodeState(trace.worldAfter(change), change.process) ?? {}
  const [was, is] = [left, tip].map((entry) => entry && ancestor(entry, note.height).block.id === note.block)
  return was === true && !is
}
