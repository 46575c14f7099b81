import type { Level, RingConfig } from '../protocol/config.ts'
import { levelOf, type Use } from '../protocol/levels.ts'

const RULES: Record<Level, string> = {
  ONE: 'any one copy',
  LOCAL_ONE: 'one copy at its own site',
  QUORUM: 'a majority of all copies',
  LOCAL_QUORUM: 'a majority of the copies at its own site',
  EACH_QUORUM: 'a majority of the copies at each site',
  ALL: 'all copies',
}

/** What follows “A write waits for”. */
export function levelRule(config: RingConfig, use: Use): string {
  const level = levelOf(config, use)
  return level ? RULES[level] : `${config[use]} of the copies`
}
