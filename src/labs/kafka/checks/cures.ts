import type { Cure, Cures } from '../../../kit/index.ts'
import type { Kafka } from '../types.ts'

/** The offset and the output commit in one transaction. */
const EXACTLY_ONCE: Cure<Kafka> = {
  label: 'offsets committed in a transaction',
  config: { saves: 'transaction', transactions: true, isolation: 'read_committed' },
}

export const cures: Cures<Kafka> = ({ acks, minInsync, unclean, crash }, { code }) => {
  if (code === 'twice') return [EXACTLY_ONCE]
  if (code === 'skipped')
    return [{ label: 'offsets committed after the work', config: { saves: 'after' } }, EXACTLY_ONCE]
  if (code === 'aborted') return [{ label: 'consumers set to read_committed', config: { isolation: 'read_committed' } }]
  const all = { acks: 'all' } as const
  const more = Math.max(2, minInsync + Number(acks === 'all' && crash === 'power'))
  return [
    acks !== 'all' && { label: 'acks=all', config: all },
    unclean && { label: 'unclean leader elections turned off', config: { ...all, unclean: false } },
    more > minInsync && {
      label: `${acks === 'all' ? '' : 'acks=all and '}min.insync.replicas=${more}`,
      config: { ...all, minInsync: more },
    },
  ].filter((cure) => cure !== false)
}
