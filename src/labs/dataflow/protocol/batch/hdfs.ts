import type { FlowEnv } from '../../types.ts'
import type { Master } from '../state.ts'
import { corpusOf } from '../text/corpus.ts'

const REPLICAS = 3

export const rackOf = (id: string, workers: readonly string[]): number =>
  workers.indexOf(id) < workers.length / 2 ? 0 : 1

/** The blocks that a worker holds at the start. Each has one replica on one rack and two on the other. */
export function initialBlocks(id: string, env: FlowEnv): number[] {
  const workers = env.founders('server')
  return Array.from({ length: corpusOf(env.config).blocks }, (_, block) => block).filter((block) => {
    const first = workers[block % workers.length] as string
    const far = workers.filter((other) => rackOf(other, workers) !== rackOf(first, workers))
    const turn = block + Math.floor(block / workers.length)
    return [first, far[turn % far.length], far[(turn + 1) % far.length]].includes(id)
  })
}

/** The workers that have a block and send heartbeats. */
export const readersOf = (self: Master, block: number): string[] =>
  [...self.peers].filter(([, peer]) => !peer.lost && peer.blocks.includes(block)).map(([id]) => id)

/** The name node orders copies of blocks with too few replicas, fewest first, and deletes surplus ones. */
export function replicate(self: Master, env: FlowEnv): void {
  const workers = env.founders('server')
  const live = workers.filter((id) => self.peers.get(id)?.lost === false)
  const blocks = Array.from({ length: corpusOf(env.config).blocks }, (_, block) => ({
    block,
    holders: [...self.peers].filter(([, peer]) => !peer.dead && peer.blocks.includes(block)).map(([id]) => id),
  }))
  const sources: string[] = []
  for (const { block, holders } of blocks.toSorted((a, b) => a.holders.length - b.holders.length)) {
    const onRackOf = (id: string) => holders.filter((other) => rackOf(other, workers) === rackOf(id, workers)).length
    const readers = readersOf(self, block)
    if (readers.length > REPLICAS) {
      env.send(readers.toSorted((a, b) => onRackOf(b) - onRackOf(a))[0] as string, { type: 'Delete', block })
      continue
    }
    const from = readers.find((id) => sources.filter((other) => other === id).length < 2)
    const order = env.config.mistakes.oneRack ? -1 : 1
    const [to] = live.filter((id) => !holders.includes(id)).toSorted((a, b) => order * (onRackOf(a) - onRackOf(b)))
    if (holders.length >= REPLICAS || from === undefined || to === undefined) continue
    sources.push(from)
    env.note({ type: 'copyOrdered', block, to, holders, live })
    env.send(from, { type: 'Copy', block, to })
  }
}
