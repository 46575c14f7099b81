import {
  bySeq,
  type Event,
  type Holding,
  type Inquiry,
  type Noted,
  type ProcessId,
  stateOfKind,
  type Trip,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { Lookup } from '../../protocol/config.ts'
import { fooRows } from '../../protocol/registry/catalog.ts'

import type { Discovery } from '../../types.ts'
import { hueOf } from '../../view-model/hue.ts'
import { isStale, listOf } from '../../view-model/states.ts'

type Call = Trip<Discovery, 'Request'>

/** Who has the address of this call, and what is at that address. */
const holdings =
  ({ from, to, message: { address } }: Call) =>
  (world: World<Discovery>, id: ProcessId): Holding | null => {
    const has = (label: string): Holding => ({ label, hue: hueOf(address) })
    const lacks = (label: string): Holding => ({ label, kind: 'lacks' })
    const catalog = stateOfKind(world, id, 'server')?.catalog
    const instance = id === to ? stateOfKind(world, id, 'instance') : null
    if (catalog) {
      const isListed = fooRows(catalog).some((row) => row.address === address && row.status !== 'critical')
      return isListed ? has(`registry lists ${who(to)}`) : lacks(`${who(to)} is out`)
    }
    if (instance) return isStale(world, address) ? lacks(instance.running ? 'new address' : 'stopped') : null
    if (id !== from || !listOf(world, id)?.list.some((one) => one.address === address)) return null
    return has(`${world.config.lookup === 'dns' ? 'caches' : 'has'} ${who(to)}’s address`)
  }

/** A call that failed at a dead address, or at an instance that passes its check. Other failures stay words. */
export function drawFailedCall(inquiry: Inquiry<Discovery>, failure: Noted<Discovery, 'failed'>): void {
  const { trace, sketch } = inquiry
  const { address, result } = failure.note
  const isBehindBalancer = (trip: Call) => address === trip.from && sketch.obstacle(trip) !== ''
  const then = trace.worldAfter(failure)
  const isDead = address !== null && isStale(then, address)
  const call = trace.trips('Request').findLast((trip) => {
    if (trip.sent.seq > failure.seq || trip.message.origin !== failure.process) return false
    return isDead || result === 'error' ? trip.message.address === address : isBehindBalancer(trip)
  })
  if (call === undefined) return
  if (isStale(then, call.message.address)) drawDeadAddress(inquiry, call)
  else if (result === 'error') drawGreyFailure(inquiry, call)
}

/** The calls to one address, by `holder` or else by whoever called it last. */
export function drawAddress(inquiry: Inquiry<Discovery>, address: string, holder: ProcessId | undefined): void {
  const { trace } = inquiry
  const call = trace.trips('Request', { message: { address } }).findLast(({ from }) => from === (holder ?? from))
  if (call === undefined) return
  if (isStale(trace.worldAfter(call.end ?? trace.end), address)) drawDeadAddress(inquiry, call)
  else drawGreyFailure(inquiry, call)
}

function drawDeadAddress(inquiry: Inquiry<Discovery>, call: Call): void {
  const { trace, sketch } = inquiry
  const { from: caller, to: target, message } = call
  const replies = trace.trips('Reply', { from: target, message: { address: message.address } })
  const lastOk = replies.findLast((one) => one.message.result === 'ok' && one.sent.seq < call.arrival)
  const deaths = [...trace.events('crashed'), ...trace.notes('stopped', 'started')]
    .filter(({ process, seq }) => process === target && seq < (call.end ?? trace.end).seq)
    .toSorted(bySeq)
  const death = lastOk ? deaths.find(({ seq }) => seq > lastOk.sent.seq) : deaths.at(-1)
  if (death === undefined) return
  const isAfter = ({ seq }: Event<Discovery>) => seq > death.seq
  const dropped = trace
    .notes('list', { process: caller, after: call.sent })
    .find((one) => one.note.dropped.includes(message.address))
  const failed = trace
    .trips('Request', { from: caller, message: { address: message.address } })
    .filter((one) => isAfter(one.end ?? one.sent))
    .filter(({ sent }) => sent.seq < (dropped ?? trace.end).seq)
  const last = failed.at(-1) ?? call
  const name = who(target)
  const runsAgain = trace.notes('started').some(({ process, seq }) => process === target && seq >= death.seq)
  sketch.ask(`Why does ${who(caller)} keep calling ${runsAgain ? `${name}’s old address` : `the dead ${name}`}?`)
  sketch.bars(holdings(call))
  const how = death.type === 'crashed' ? 'crashes' : death.note.type === 'stopped' ? 'stops' : 'is replaced'
  sketch.mark(death, death.type === 'crashed' ? '' : how, { tell: `${name} ${how}, and ${who(caller)} does not know.` })
  sketch.arrow(failed.slice(0, -1), 'call')
  sketch.arrow(last, dropped && failed.length > 1 ? 'last call' : 'call')
  const refusal = replies.find((one) => one.message.id === last.message.id)
  sketch.arrow(refusal, 'refused', { verdict: 'allowed' })
  const end = last.end ?? last.sent
  sketch.shade([caller, target], death, end, `calls fail for ${sketch.between(death, end)}`, 'allowed')
  if (trace.world.ids('balancer').includes(target)) {
    sketch.ask(`Why do ${who(caller)}’s calls fail?`)
    const only = trace.world.ids('balancer').length === 1 ? 'only ' : ''
    const tell = `${who(caller)} knows no instance’s address, and keeps calling the ${only}load balancer.`
    return sketch.mark(last.sent, 'knows no instance', { tell })
  }
  const { lookup } = trace.world.config
  const isTold =
    lookup !== 'hardcoded' && lookup !== 'balancer' && drawDetection(inquiry, call, death, dropped ?? trace.end)
  if (lookup === 'balancer') {
    const checks = trace.trips('Check', {
      from: caller,
      to: target,
      sentAfter: death,
      sentBefore: dropped ?? trace.end,
    })
    sketch.arrow(checks, 'failed check')
  }
  if (dropped !== undefined) {
    const news = trace.broughtBy(dropped)
    if (news?.message.type === 'Answer') sketch.arrow(news, `list without ${name}`)
    return sketch.mark(dropped, RENEWAL[lookup].mark, {
      tell: `${who(caller)} drops the address ${RENEWAL[lookup].when}.`,
    })
  }
  const lost = trace
    .trips('Query', 'Answer')
    .findLast((one) => [one.from, one.to].includes(caller) && isAfter(one.sent))
  const obstacle = lookup === 'balancer' ? '' : sketch.obstacle(lost)
  if (obstacle !== '') sketch.arrow(lost, lost?.from === caller ? 'lookup' : 'new list')
  const waits = isTold || lookup === 'hardcoded' || lookup === 'balancer' ? RENEWAL[lookup].waits : ''
  const reason = obstacle
    ? `cannot renew its list, because ${obstacle}`
    : `drops the address only ${RENEWAL[lookup].when}`
  sketch.mark(trace.end, obstacle ? 'keeps its old list' : waits, { on: caller, tell: `${who(caller)} ${reason}.` })
}

/** How a list of addresses gets renewed. */
const RENEWAL: Record<Lookup, { mark: string; waits: string; when: string }> = {
  hardcoded: { mark: '', waits: 'hard-coded list', when: 'when somebody changes its code' },
  configured: { mark: 'file rewritten', waits: 'file not rewritten yet', when: 'when its file is rewritten' },
  balancer: { mark: 'takes it out', waits: 'too few failed checks', when: 'after several failed checks' },
  dns: { mark: 'DNS cache expires', waits: 'cache not expired yet', when: 'when its DNS cache expires' },
  watch: { mark: 'drops it', waits: 'not told yet', when: 'when the registry tells it' },
}

/** How the registry noticed the death. Returns whether it had by `end`. */
function drawDetection(
  { trace, sketch }: Inquiry<Discovery>,
  { from: caller, to: target, message: { address } }: Call,
  death: Event<Discovery>,
  end: Event<Discovery>,
): boolean {
  const noticed = trace.notes('removed', 'status').find(({ seq, note }) => {
    const isOut = note.type === 'removed' || note.status === 'critical'
    return isOut && note.row.address === address && seq > death.seq && seq <= end.seq
  })
  const name = who(target)
  if (noticed === undefined) {
    const then = trace.worldAfter(death)
    const lists = (id: ProcessId) =>
      stateOfKind(then, id, 'server')?.catalog.rows.some((row) => row.address === address)
    const server = then.ids('server').find((id) => trace.world.status(id) === 'up' && lists(id))
    if (server === undefined) return true
    const kept = trace.lastNote('preserving', { after: death, until: end })
    if (kept === undefined)
      sketch.mark(end, 'has not noticed yet', { on: server, tell: `The registry still lists ${name}.` })
    else {
      const count = `${kept.note.renewals} heartbeats a minute`
      const tell = `Eureka gets only ${count}, and needs over ${kept.note.threshold}. It suspects the network, and keeps ${name}.`
      sketch.mark(kept, 'too few heartbeats: evicts nobody', { tell })
    }
    return false
  }
  const { process: server, note } = noticed
  const { machine } = note.row
  sketch.cast(machine, { role: `${name}’s agent` })

  const limited = trace
    .notes('limited', { process: caller, before: end })
    .findLast((one) => !trace.isSameStep(one, end))
  if (limited && limited.at + limited.note.wait > noticed.at) sketch.mark(limited, 'rate limit: pauses its watch')
  const delay = sketch.between(death, noticed)
  const mark = (label: string, reason: string) =>
    sketch.mark(noticed, label, { tell: `After ${delay}, the registry takes ${name} out, because ${reason}.` })
  if (trace.firstNote('machineLost', { sameStepAs: noticed })) {
    const probes = trace.trips('Probe', { from: server, to: machine, sentAfter: death, sentBefore: noticed })
    sketch.arrow(probes, 'alive?')
    mark(
      `machine ${who(machine)} silent for ${delay}`,
      `its machine ${who(machine)}, with the agent that checks it, is silent`,
    )
  } else if (trace.world.config.registration === 'agent') {
    const checked = trace.firstNote('health', { process: machine, after: death, before: noticed })
    const check = trace.lastTrip('Check', { from: machine, sentBefore: checked?.seq ?? 0 })
    const report = trace.lastTrip('Write', { from: machine, arrivedBefore: noticed })
    sketch.arrow(check, 'next health check')
    if (checked) sketch.mark(checked, `check fails after ${sketch.between(death, checked)}`)
    sketch.arrow(report, `${name} is ${checked ? 'critical' : 'gone'}`)
    mark('', checked ? 'a health check has failed' : 'its agent no longer has that address')
  } else mark(`lease ends after ${delay}`, 'its lease was not renewed')
  return true
}

function drawGreyFailure({ trace, sketch }: Inquiry<Discovery>, { to: instance, message: { origin } }: Call): void {
  const error = trace.lastTrip('Reply', { from: instance, fate: 'arrived', message: { result: 'error', origin } })
  const turned = trace.lastEvent('acted', { process: instance })
  const isGrey = stateOfKind(trace.world, instance, 'instance')?.behaviour === 'grey'
  const check = trace.lastTrip('CheckReply', { from: instance, message: { status: 'passing' }, sentAfter: turned })
  const call = trace.lastTrip('Request', { to: instance, message: { id: error?.message.id, origin } })
  if (!isGrey || !check || !error?.end || !call || !turned) return
  const { from: caller, to: target } = call
  const name = who(target)
  sketch.ask(`Why does ${who(caller)} get errors from the healthy ${name}?`)
  sketch.bars(holdings(call))
  sketch.arrow(trace.broughtBy(check.sent), 'health check')
  sketch.arrow(check, 'passing', { verdict: 'fine' })
  sketch.arrow(call, 'call')
  sketch.arrow(error, 'error', { verdict: 'allowed' })
  const registries = trace.world.ids('server').filter((id) => trace.world.status(id) === 'up')
  sketch.show(...registries.slice(0, 1))
  sketch.mark(turned, 'breaks', { tell: `${name} begins to fail every real request.` })
  sketch.mark(check.sent, 'passes the check', { tell: `It still passes its health check, so it stays listed.` })
  sketch.mark(error.end, 'call fails', { verdict: 'allowed', tell: `Only its callers see the errors.` })
}
