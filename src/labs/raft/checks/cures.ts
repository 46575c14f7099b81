import type { Cure, Cures } from '../../../kit/index.ts'
import type { ReadMode } from '../protocol/messages.ts'
import type { Raft } from '../types.ts'

/**
 * A stale read needs a read mode that asks a majority (thesis §6.4). A lost write needs its mistake switched off.
 * No setting undoes a forced recovery.
 */
export const cures: Cures<Raft> = (_config, { verdict, promise }) =>
  verdict === 'lost' || promise === 'allowed'
    ? []
    : [reading('readIndex', 'safe reads (ReadIndex)'), reading('log', 'reads through the log')]

const reading = (readMode: ReadMode, label: string): Cure<Raft> => ({
  label,
  config: { readMode },
})
