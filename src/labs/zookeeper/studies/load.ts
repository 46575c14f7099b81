import { type LabBase, type ProcessId, seconds, simulate, type Study } from '../../../kit/index.ts'
import type { Operation } from '../protocol/client/state.ts'
import type { Zoo } from '../types.ts'

/** The messages that reach the busiest server if every client reads once, or writes once. */
export interface Load {
  servers: number
  clients: number
  reads: number
  writes: number
}

const SIZES = [3, 5, 9]
/** They spread evenly over each size. */
const CLIENTS = 45
/** Heartbeats and pings flow with or without requests. */
const WORK = new Set(['Request', 'REQUEST', 'PROPOSAL', 'ACK', 'COMMIT'])

export const loadIn = (lab: LabBase<Zoo>): Study =>
  function* () {
    const loads: Load[] = []
    for (const servers of SIZES) {
      yield { done: loads.length / SIZES.length, doing: `${servers} servers` }
      loads.push(measure(lab, servers))
    }
    return loads
  }

function measure(lab: LabBase<Zoo>, servers: number): Load {
  const setup = { servers, config: { topic: 'znodes', clients: CLIENTS } } as const
  const received = new Map<ProcessId, number>()
  const run = simulate(lab, setup, {
    delivered({ message, process }) {
      if (WORK.has(message.type)) received.set(process, (received.get(process) ?? 0) + 1)
    },
  })
  const busiest = (operation: Operation): number => {
    received.clear()
    for (const client of run.ids('client')) run.apply({ type: 'invoke', client, operation })
    run.advanceTo(run.now + seconds(1))
    return Math.max(...received.values())
  }
  run.advanceTo(seconds(2))
  const reads = busiest({ type: 'getData', path: '/' })
  return { servers, clients: CLIENTS, reads, writes: busiest({ type: 'setData', path: '/', data: '1' }) }
}
