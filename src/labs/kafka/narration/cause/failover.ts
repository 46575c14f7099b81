import { type Inquiry, type Noted, who } from '../../../../kit/index.ts'
import type { Kafka } from '../../types.ts'
import { epochHue } from '../../view-model/hues.ts'
import { brokerState, metadataOf } from '../../view-model/world.ts'
import { logName } from '../situation/words.ts'

/** A leader that fell silent, and the controller's choice of the next one. */
export function drawFailover({ trace, sketch, headline }: Inquiry<Kafka>, elected: Noted<Kafka, 'elected'>): void {
  const { partition, leader, epoch, how } = elected.note
  const before = metadataOf(trace.worldBefore(elected)).partitions.find(({ id }) => id === partition)?.leader
  const fenced = trace.firstNote('fenced', { sameStepAs: elected, note: { broker: before } })
  if (fenced === undefined || fenced.note.why === 'shutdown') return
  const controller = fenced.process
  const old = fenced.note.broker
  const beats = trace.trips('Heartbeat', { from: old, sentBefore: fenced })
  const heard = beats.findLast(({ arrival }) => arrival < fenced.seq)
  // The controller may wait for other brokers than the one that fell silent.
  if (!heard?.end || headline?.about?.some((id) => id !== old)) return
  const missed = beats.filter(({ sent }) => sent.seq > heard.sent.seq)
  const topic = logName(partition)
  sketch.ask(leader === null ? `Why does ${topic} have no leader?` : `Why does ${who(leader)} take over ${topic}?`)
  sketch.bars((world, id) => {
    const replica = brokerState(world, id)?.replicas.get(partition)
    const hue = epochHue(replica?.known?.leaderEpoch ?? 0)
    return replica?.role === 'leader' ? { label: 'leads', hue, kind: 'leads' } : null
  })
  sketch.arrow(heard, 'heartbeat')
  sketch.arrow(missed, 'heartbeat')
  sketch.wait(controller, heard.end, fenced, `waits ${sketch.between(heard.end, fenced)} for a heartbeat`)
  sketch.faultBetween(controller, old, trace.worldAfter(fenced))
  const obstacle = sketch.obstacle(missed)
  const silence = `The controller hears no heartbeat from the leader, ${who(old)}${obstacle && `, because ${obstacle}`}.`
  if (leader === null) {
    const tell = `${silence} No other replica is known to have every record.`
    return sketch.mark(fenced, 'no other replica in sync', { verdict: 'allowed', tell })
  }
  const state = how === 'isr' ? 'is in sync' : how === 'elr' ? 'has all committed records' : 'may lack records'
  sketch.mark(fenced, `picks ${who(leader)}, which ${state}`, { tell: `${silence} It picks another replica.` })
  const leads = trace.firstNote('leads', { note: { partition, epoch } })
  if (leads === undefined) return
  sketch.arrow(trace.broughtBy(leads), 'you lead', { hue: epochHue(epoch) })
  sketch.mark(leads, '', { tell: `${who(leader)} leads ${topic} in epoch ${epoch}.` })
}
