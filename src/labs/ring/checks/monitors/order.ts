import { monitor, who, whoAll } from '../../../../kit/index.ts'
import { isSloppy } from '../../protocol/config.ts'
import { descends } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyReads, learnRead, noReads, type ReadsBegun } from './reads-begun.ts'

/**
 * R + W > N does not order reads: during a write, one read may see the new value and a later read the old one. This
 * monitor applies only to the `quorumIsLinearizable` mistake, which assumes otherwise.
 */
export const readsNeverGoBack = monitor<Ring, ReadsBegun>({
  name: 'Reads never go back',
  says: 'Where R + W > N is taken for linearizable: a read that begins after another has ended has seen all that the other saw.',
  source: 'Herlihy & Wing 1990; Attiya, Bar-Noy & Dolev 1995; Kleppmann 2017, figure 9-6',
  on: ['invoked', 'completed'],
  begin: noReads,
  copy: copyReads,
  watch(memory, event, world) {
    const read = learnRead(memory, event)
    if (read === null || !world.config.mistakes.quorumIsLinearizable) return null
    const { layout, n, r, w } = world.config
    if (layout !== 'ring' || isSloppy(world.config) || r + w <= n) return null
    const { key, process, from, clock, due } = read
    const missed = due.find((earlier) => !descends(clock, earlier.clock))
    if (missed === undefined) return null
    const text = `${who(process)} reads ${key} from ${whoAll(from).join(', ')} and misses what ${who(missed.process)} had read before it asked`
    return { text, nodes: [process, missed.process, ...from] }
  },
})
