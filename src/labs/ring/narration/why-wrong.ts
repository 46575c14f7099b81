import { between, names, type Reason, who, type WrongCase } from '../../../kit/index.ts'
import { acksNeeded, answersNeeded, isLastWrite } from '../protocol/config.ts'
import type { Outcome } from '../protocol/operations.ts'
import { covers } from '../protocol/store/versions.ts'
import type { Ring } from '../types.ts'
import { values } from './labels.ts'
import { standsFor } from './stand-ins.ts'
import { levelOf } from '../protocol/levels.ts'

type Written = Extract<Outcome, { type: 'written' }>

/** Explains a stale read or a lost write: who had the write when it was confirmed, and what became of it. */
export function whyWrong(found: WrongCase<Ring>): readonly Reason[] | null {
  const { answer, asked, other, then, world } = found
  if (answer.verdict === 'lost') return asked.outcome.type === 'written' ? whyLost(found, asked.outcome) : null
  if (asked.outcome.type !== 'read' || other === null) return null
  const { from, versions } = asked.outcome
  const earlier = other.outcome
  if (earlier.type !== 'written' && earlier.type !== 'read') return null
  const holders = earlier.type === 'written' ? earlier.acks : earlier.from
  const because = from.flatMap((id) => between(then, earlier.via, id)?.because ?? [])
  const first =
    earlier.type === 'written'
      ? confirmedText(found, earlier)
      : `${who(other.client)} read ${values(earlier.values)} from ${names(holders)} before all copies had it.`
  const r = world.config.layout === 'ring' ? ` (R = ${levelOf(world.config, 'r') || answersNeeded(world.config)})` : ''
  const heard = `${who(asked.client)}’s read heard only from ${names(from)}${r}`
  const last =
    earlier.type === 'written' && isLastWrite(world.config) && covers(versions.clock, earlier.dot)
      ? 'The old value has the later timestamp, so “last write wins” kept the old one.'
      : `${heard}, which ${earlier.type === 'written' && from.some((id) => holders.includes(id)) ? 'no longer had it' : 'had not received it'}.`
  return [
    { text: first, about: holders, because },
    { text: last, about: from },
  ]
}

function confirmedText({ asked, other, then }: WrongCase<Ring>, { acks }: Written): string {
  const { client, what } = other ?? asked
  if (what.type === 'find') return ''
  const write = what.type === 'put' ? `${what.key} = ${what.value}` : `deletion of ${what.key}`
  const w = then.config.layout === 'ring' ? ` (W = ${levelOf(then.config, 'w') || acksNeeded(then.config)})` : ''
  const standIns = acks.filter((id) => standsFor(then, what.key, id).length > 0)
  const owners = [...new Set(standIns.flatMap((id) => standsFor(then, what.key, id)))]
  const sloppy =
    standIns.length === 0 ? '' : `, with ${names(standIns)} standing in for ${names(owners)} (a sloppy quorum)`
  return `${who(client)}’s ${write} was confirmed as soon as ${names(acks)} had it${w}${sloppy}.`
}

function whyLost(found: WrongCase<Ring>, written: Written): Reason[] {
  const { event, then, world } = found
  const others = world.ids('server').filter((id) => !written.acks.includes(id))
  const because = others.flatMap((id) => between(then, written.via, id)?.because ?? [])
  const first = { text: confirmedText(found, written), about: written.acks, because }
  if (event.type === 'wiped' || event.type === 'crashed' || !isLastWrite(world.config)) {
    const gone =
      event.type === 'wiped' || event.type === 'crashed' ? `${who(event.process)} lost it` : 'that copy was gone'
    return [first, { text: `No other server had a copy when ${gone}.`, because: [event.seq] }]
  }
  const by = event.type === 'noted' && event.note.type === 'overruled' ? event.note.by : null
  const winner = by === null ? 'Another write' : `The write of ${by.value ?? 'a deletion'}`
  const text = `${winner} has a later timestamp, and “last write wins” keeps only that one.`
  return [first, { text, about: by === null ? world.ids('server') : [by.dot.by] }]
}
