import { must } from '../../../base/assert.ts'
import { MS, ms, seconds } from '../../../base/units.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { FigureCheck } from '../../../features/definition/figures.ts'
import { readScriptCommand } from '../../../features/script/script-command.ts'
import type { ScriptCommand } from '../../../features/script/script.ts'
import { lab as raftLab } from '../../../labs/raft/lab.ts'
import { lab as ringLab } from '../../../labs/ring/lab.ts'
import { constant, simulate } from '../../../kit/index.ts'

/** The one-way delay, in milliseconds. */
const L = 25
const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5']
const clientOf = (server: string): string => server.replace('n', 'c')

/** Five settled servers, each with a client beside it. */
function start(lab: AnyLab, config: object, seed: number) {
  const processes = [
    ...lab.processes(SERVERS.length).filter(({ role }) => role !== 'client'),
    ...SERVERS.map((beside) => ({ id: clientOf(beside), role: 'client', beside })),
  ]
  const confirmed: number[] = []
  const setup = { seed, processes, config, latency: constant(ms(L)), sync: constant(0) }
  const world = simulate<LabTypes>(lab, setup, {
    completed: ({ outcome, at }) => lab.outcomeText(outcome).verdict === 'ok' && confirmed.push(at),
  })
  world.advanceTo(seconds(5))
  const run = (command: ScriptCommand): void => {
    const read = readScriptCommand(lab, command, world)
    if (!read.ok) throw new Error(read.error)
    world.apply(read.value)
    world.advanceTo(world.now + seconds(5))
  }
  /** Milliseconds until the write is confirmed; NaN if it is not. */
  const write = (via: string): number => {
    const asked = world.now
    run({ write: 'x = 1', via, client: clientOf(via) })
    return ((confirmed.pop() ?? Number.NaN) - asked) / MS
  }
  return { run, write, leader: () => must(lab.aliases['leader']?.(world), 'a leader') }
}

function trial(seed: number): number[] {
  const raft = start(raftLab, { preVote: true, checkQuorum: true }, seed)
  const ring = start(ringLab, { n: 5, r: 1, w: 1, sloppyQuorum: true }, seed)
  const leader = raft.leader()
  const latencies = [ring.write('n1'), raft.write(leader), raft.write(leader === 'n1' ? 'n2' : 'n1')]
  const answering = [ring, raft].map(({ run, write }) => {
    run({ cut: 'n1 n2 | n3 n4 n5' })
    return SERVERS.map(write).filter(Number.isFinite).length
  })
  return [...latencies, ...answering]
}

const EXPECTED = [
  ['ring, W = 1: write latency', 2 * L, 'ms', '2L: request and reply'],
  ['Raft: write latency at the leader', 4 * L, 'ms', '4L: one more round trip to a majority (Abadi 2012)'],
  ['Raft: write latency via a follower', 6 * L, 'ms', '6L: one more round trip to reach the leader'],
  ['ring: confirm a write in the partition', 5, 'servers', 'all of them'],
  ['Raft: confirm a write in the partition', 3, 'servers', 'the majority side only (Gilbert and Lynch 2002)'],
] as const

export const figureChecks: readonly FigureCheck[] = [
  {
    id: 'cost-of-consistency',
    title: 'What consistency costs in latency and availability',
    setup: `Five servers, L = ${L} ms each way, instant disks. Writes without faults, then one to each server in a 2 | 3 partition.`,
    trials: { short: 5, long: 200 },
    prepare: () => trial,
    digits: 1,
    figures: EXPECTED.map(([title, published, unit, source]) => ({ title, published, unit, source })),
  },
]
