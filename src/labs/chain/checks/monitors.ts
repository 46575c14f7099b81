import { monitor, type Monitor, type ProcessId, type World } from '../../../kit/index.ts'
import type { Entry } from '../protocol/block.ts'
import { ruledBits, spendOf, spendsProblem, sumsProblem, versionProblem } from '../protocol/rules.ts'
import type { NodeState } from '../protocol/state.ts'
import type { Chain, Note } from '../types.ts'
import { nodeState } from '../view-model/states.ts'
import { paymentsLast } from './undone-payments.ts'

interface Seen {
  note: Note
  id: ProcessId
  self: NodeState
  /** The block that the note names. */
  entry: Entry | undefined
  world: World<Chain>
}

/** A monitor of some types of notes. `check` returns a violation in words, without the node's name. */
const noteMonitor = (
  name: string,
  says: string,
  source: string,
  notes: readonly Note['type'][],
  check: (seen: Seen) => string | null,
): Monitor<Chain> =>
  monitor<Chain>({
    name,
    says,
    source,
    on: ['noted'],
    watch(_memory, event, world) {
      if (event.type !== 'noted' || !notes.includes(event.note.type)) return null
      const { note, process: id } = event
      const self = nodeState(world, id)
      const text =
        self && check({ note, id, self, world, entry: 'block' in note ? self.tree.get(note.block) : undefined })
      return text === null ? null : { text: `${id} ${text}`, nodes: [id] }
    },
  })

const moneyProblem = (self: NodeState, { block, parent }: Entry): string | null =>
  sumsProblem(block) ?? (parent && spendsProblem(self, block, parent))

function disagreement({ self, world }: Seen): string | null {
  const { blocks } = self.disk
  for (const id of world.ids('server')) {
    const other = nodeState(world, id)
    if (other?.disk.blocks.length !== blocks.length || other.tip.work === self.tip.work) continue
    if (other.tree.has(self.tip.block.id) && blocks.slice().every((block) => other.tree.has(block.id)))
      return `and ${id} have the same blocks, but follow branches of different work, to blocks ${self.tip.block.height} and ${other.tip.block.height}`
  }
  return null
}

export const monitors = [
  noteMonitor(
    'Heaviest Known',
    'A node follows the valid public branch with the most work that it knows.',
    'Bitcoin Core, FindMostWorkChain',
    ['accepted', 'reorganised'],
    ({ self, entry }) => {
      const other = entry ?? self.left
      return other && self.tree.get(other.block.id)?.problem === null && other.work > self.tip.work
        ? `follows the branch to block ${self.tip.block.height}, although the one to block ${other.block.height} has more work`
        : null
    },
  ),
  noteMonitor(
    'Same Blocks, Same Work',
    'Nodes that have the same blocks follow branches of equal work.',
    'BIP 50',
    ['accepted', 'rejected'],
    disagreement,
  ),
  noteMonitor(
    'Checked Before Built Upon',
    'A node mines only on a valid block.',
    'Nakamoto 2008, §5',
    ['mined'],
    ({ self, entry }) => {
      const parent = entry?.parent
      const problem = parent && (versionProblem(parent.block) ?? moneyProblem(self, parent))
      return problem ? `mines on block ${parent.block.height}, although ${problem}` : null
    },
  ),
  noteMonitor(
    'No Coin from Nothing',
    'No accepted branch creates coins beyond the reward, or spends a coin twice.',
    'Nakamoto 2008, §2 and §6',
    ['accepted'],
    ({ self, entry }) => {
      const problem = entry && moneyProblem(self, entry)
      return problem ? `accepts block ${entry.block.height}, although ${problem}` : null
    },
  ),
  noteMonitor(
    'Nothing Forgotten',
    'After a reorganisation, the coin of each undone payment is spent in the new branch or in the mempool.',
    'BIP 50',
    ['reorganised'],
    ({ self, note }) => {
      const lost =
        note.type === 'reorganised' &&
        note.undone.find(({ coin }) => !self.mempool.has(coin) && !spendOf(self, coin, self.tip))
      return lost ? `undoes payment ${lost.id} and forgets it` : null
    },
  ),
  noteMonitor(
    'Work as Ruled',
    'Every accepted block has the target that the difficulty rule gives.',
    'Bitcoin Core, GetNextWorkRequired',
    ['accepted'],
    ({ entry, world }) =>
      entry?.parent && entry.block.bits !== ruledBits(entry.parent, world.config)
        ? `accepts block ${entry.block.height} with a target that its miner chose`
        : null,
  ),
  paymentsLast,
]
