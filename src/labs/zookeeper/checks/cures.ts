import type { Cures } from '../../../kit/index.ts'
import type { Zoo } from '../types.ts'

export const cures: Cures<Zoo> = (_config, { verdict }) =>
  verdict === 'stale'
    ? [
        {
          label: 'a sync before the read',
          config: {},
          operation: (what) => (what.type === 'getData' ? { ...what, syncFirst: true } : what),
        },
      ]
    : []
