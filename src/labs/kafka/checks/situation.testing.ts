import { type ProcessId, seconds } from '../../../kit/index.ts'
import { isWhole, type SituationCheck, untrueFault } from '../../../kit/testing/situation-check.ts'
import type { Kafka } from '../types.ts'
import { metadataOf, replicaOf } from '../view-model/world.ts'

/** Longer than a follower may lag, with a request timeout and some retries. */
const SEVERAL_TIMEOUTS = seconds(8)

const idOf = (name: string): ProcessId =>
  ({ 'the controller': 'k1', 'the producer': 'w1', ada: 'c1', ben: 'c2', cleo: 'c3', dev: 'c4' })[name.toLowerCase()] ??
  `b${name.at(-1)}`

const FAULT = /(Broker \d|[Tt]he controller|[Tt]he producer|Ada|Ben|Cleo|Dev) is (down|paused|cut off)/g

export const check: SituationCheck<Kafka> = {
  patience: () => seconds(16),
  contradiction({ state, text, why = '' }, world, { request, actedAt }) {
    const untrue = untrueFault(`${text} ${why}`, world, FAULT, idOf)
    if (untrue !== null) return untrue
    if (state === 'stuck' && isWhole(world) && !/fenced|must abort/.test(text)) return 'nothing is down or cut'
    const { partitions } = metadataOf(world)
    const isServed = partitions.every(
      ({ leader, isr }) => leader !== null && world.status(leader) === 'up' && isr.length >= world.config.minInsync,
    )
    if (state === 'calm' && !isServed) return 'a partition cannot commit'
    if (/has no leader/.test(text) && partitions.every(({ leader }) => leader !== null)) return 'each has a leader'
    const isOverdue = request?.verdict === 'waiting' && world.now - actedAt > SEVERAL_TIMEOUTS
    if (isOverdue && state !== 'stuck' && state !== 'waiting') return 'the request makes no progress'
    const [, leader] = /^(Broker \d) leads Partition 0/.exec(text) ?? []
    if (leader !== undefined && partitions[0]?.leader !== idOf(leader)) return `${leader} does not lead`
    const [, word, fate] = /^“(.+)” is (committed|lost)/.exec(text) ?? []
    const copy = replicaOf(world, partitions[0]?.leader ?? '', 'p0')
    const isCommitted = copy?.log.slice(0, copy.highWatermark).some(({ value }) => value === word)
    return fate === 'committed' && !isCommitted ? `${word} is not below the leader’s high watermark` : null
  },
}
