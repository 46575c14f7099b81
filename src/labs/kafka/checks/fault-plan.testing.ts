import {
  type Command,
  linksBetween,
  type MistakePlan,
  ms,
  type ProcessId,
  Random,
  seconds,
  type Setup,
  stateOfKind,
  stream,
  uniform,
  type World,
} from '../../../kit/index.ts'
import { type Draw, type FaultPlan, type FaultRun, healAll, reviveAll } from '../../../kit/testing/fault-runs.ts'
import { usualFault } from '../../../kit/testing/faults.ts'
import { readFields } from '../../../features/definition/config.ts'
import { readScriptCommand } from '../../../features/script/script-command.ts'
import { lab } from '../lab.ts'
import type { KafkaConfig } from '../protocol/config.ts'
import type { Note } from '../protocol/notes.ts'
import type { Outcome, Send } from '../protocol/producer/state.ts'
import type { Action, Kafka } from '../types.ts'
import { metadataOf } from '../view-model/world.ts'
import { divergedPartitions, unfinishedTransactions, unreadPartitions, wrongAnswers } from './final-checks.testing.ts'
import { hints, QUICK, transact } from './hunt.ts'
import {
  followerFault,
  incompleteJoiner,
  LATE_PROPOSALS,
  setControllerLinks,
  SLOW_LINK,
} from './late-proposals.testing.ts'
import { drawInOrder, drawnSetup } from '../../../kit/testing/setting-values.ts'

// A slow consumer's next join overtakes its LeaveGroup. In the last, a marker lands between two copies of a write.
const FAILED_SEEDS = [699221177, 734, 1181, 20274387]

/** One run in five has the faults of `late-proposals.testing.ts` in place of the usual ones. */
const hasLateProposals = ({ seed, mistake }: Draw<Kafka>): boolean =>
  mistake === null && !FAILED_SEEDS.includes(seed) && new Random(stream(seed, 'late proposals')).chance(0.2)

/** Crashes, shutdowns, cuts, planned elections and changes of settings. After healing, a producer writes once more. */
export const plan: FaultPlan<Kafka> = {
  stream: 'kafka chaos',
  // The poem never ends, and the final checks need logs at rest.
  harsh: { notDrawn: ['poem'], mayWipe },
  minCoverage: {
    'five elections': { counter: 'elected', times: 5, share: 0.2 },
    'a truncated log': { counter: 'cut', share: 0.15 },
    'a follower that rejoined the ISR': { counter: 'joins', share: 0.4 },
    'an eligible replica elected': { counter: 'elr', share: 0.1 },
    'the last known leader elected': { counter: 'last', share: 0.3 },
    'a preferred leader elected': { counter: 'preferred', share: 0.3 },
    'eligible replicas cleared': { counter: 'elrCleared', share: 0.03 },
    'three rebalances': { counter: 'rebalances', times: 3, share: 0.2 },
    'a consumer that polled too late': { counter: 'pollTimedOut', share: 0.01 },
    'a failed save': { counter: 'saveFailed', share: 0.1 },
    'a duplicate batch': { counter: 'repeated', share: 0.4 },
    'a commit marker': { counter: 'commit marker', share: 0.15 },
    'an abort marker': { counter: 'abort marker', share: 0.15 },
    'a transaction that timed out': { counter: 'timeout', share: 0.05 },
    'a request with an old producer epoch': { counter: 'stale', share: 0.05 },
    'every answer compared with the logs': { counter: 'judged', share: 0.5 },
    'every input compared with the output': { counter: 'judged transaction', share: 0.05 },
    '30 records committed': { counter: 'committed', times: 30, share: 0.25 },
  },
  failedSeeds: FAILED_SEEDS,
  script(draw) {
    // Some mistakes need more than bad luck, and borrow the faults of their hunt.
    const hint = hints.mistakes?.[draw.mistake ?? '']
    const hunted = hint?.act === undefined ? null : hint
    const isLate = hasLateProposals(draw)
    const gap = hunted?.gap ?? ms(isLate ? 40 : 90)
    const setup = drawSetup(
      isLate ? { ...draw, config: { ...configOf(LATE_PROPOSALS), ...draw.config } } : draw,
      hunted,
    )
    let wrongJoin: string | null = null
    const sent = new Map<string, Send>()
    const answers: [Send, Outcome][] = []
    const duplicated = new Set<string>()
    // The producer cannot know that the broker appended one copy of its request before it refused the other.
    const isRefusedCopy = ([{ value }, outcome]: [Send, Outcome]): boolean =>
      duplicated.has(value) && outcome.type === 'failed' && outcome.why === 'INVALID_PRODUCER_EPOCH'
    return {
      setup,
      ...(isLate && { begin: (run) => setControllerLinks(run, SLOW_LINK) }),
      schedule: { from: ms(60), until: seconds(2), gap: { min: Math.round(gap / 4), max: Math.round(gap * 2.25) } },
      injectFaults(run) {
        if (hunted !== null) return applyHunted(hunted, run)
        run.simulation.apply((isLate ? followerFault : nextFault)(run.random, run.simulation))
        if (run.simulation.config.transactions) applyHunted({ act: transact }, run)
      },
      observes: ['invoked', 'completed', 'doubled'],
      observe(event, run) {
        if (event.type === 'noted') countDetails(event.note, run)
        if (event.type === 'noted') wrongJoin ??= incompleteJoiner(event.note, run.simulation)
        if (event.type === 'doubled' && event.message.type === 'Produce')
          for (const { value } of event.message.records) duplicated.add(value)
        if (event.type === 'invoked' && event.what.type === 'send') sent.set(event.operation, event.what)
        if (event.type === 'completed' && sent.has(event.operation))
          answers.push([sent.get(event.operation) as Send, event.outcome])
      },
      heal(run) {
        if (isLate) setControllerLinks(run, { ...setup.network, loss: 0, duplication: 0 })
        heal(run)
      },
      afterHealing: (run) => afterHealing(run, answers, isRefusedCopy) ?? wrongJoin,
    }
  },
}

/** Any broker, unless it started in this instant: its incarnation is its start time, and must differ next time. */
function mayWipe(process: ProcessId, _wiped: unknown, world: World<Kafka>): boolean {
  const state = world.state(process)
  return state?.kind === 'broker' ? state.incarnation <= world.now : world.ids('server').includes(process)
}

function drawSetup({ seed, random, config: given }: Draw<Kafka>, hunted: MistakePlan<Kafka> | null): Setup<Kafka> {
  const config = {
    ...configOf({ ...QUICK, autoCommitEvery: '60ms' }),
    ...drawInOrder(lab, random, [
      'partitions',
      'minInsync',
      'acks',
      'crash',
      'group',
      'staticMembers',
      'saves',
      'workTime',
      'nearReader',
    ]),
    consumers: 2,
    ...(hunted === null && random.chance(0.35) && drawTransactions(random)),
    ...configOf(hunted?.config ?? {}),
    ...given,
  }
  return drawnSetup(lab, {
    seed,
    config,
    servers: random.pick(hunted?.servers ?? [2, 3, 3, 4]),
    latency: uniform(ms(1), ms(hunted === null ? random.pick([2, 5, 12]) : 8)),
    network: { loss: random.pick([0, 0, 0.02]), duplication: random.pick([0, 0.05]), fifo: random.chance(0.7) },
    workload: { rate: hunted?.workload?.rate ?? 60, readShare: 0, keys: 3 },
  })
}

function configOf(fields: object): Partial<KafkaConfig> {
  const read = readFields(lab, fields)
  if (!read.ok) throw new Error(read.error)
  return read.value
}

const drawTransactions = (random: Random): Partial<KafkaConfig> => ({
  transactions: true,
  isolation: 'read_committed',
  producers: random.pick([1, 2]),
  sharedId: random.chance(0.5),
  ...(random.chance(0.5) && { saves: 'transaction', group: random.pick(['classic', 'consumer']) }),
})

/** Applies a hunt's action, or occasionally heals the cuts. */
function applyHunted({ act }: MistakePlan<Kafka>, { random, simulation }: FaultRun<Kafka>): void {
  const links = simulation.cuts()
  if (links.length > 0 && random.chance(0.3)) return simulation.apply({ type: 'mend', links })
  const command = act?.(random, simulation) ?? null
  const read = command === null ? null : readScriptCommand(lab, command, simulation)
  if (read?.ok === true) simulation.apply(read.value as Command<Kafka>)
}

const ODDS = { restart: 0.25, resume: 0.35, mend: 0.45, crash: 0.55, pause: 0.6 }

function nextFault(random: Random, world: World<Kafka>): Command<Kafka> {
  const brokers = world.ids('server')
  const target = random.pick(brokers)
  const dice = random.unit()
  const usual = usualFault(random, world, target, dice, ODDS)
  if (usual !== null) return usual
  if (random.chance(0.2)) return clientFault(random, world)
  const [controller] = world.ids('controller') as [ProcessId]
  const act = (process: ProcessId, action: Action): Command<Kafka> => ({ type: 'act', process, action })
  if (dice < 0.64) return act(target, { type: 'stop' })
  if (dice < 0.75)
    return act(controller, { type: 'hand', partition: random.pick(metadataOf(world).partitions).id, to: target })
  // As in Kafka, a static member of a classic group misses a partition that is added while it is down.
  const { group, staticMembers } = world.config
  if (dice < 0.76 && !(group === 'classic' && staticMembers)) return act(controller, { type: 'addPartition' })
  if (dice < 0.79) return { type: 'configure', config: { minInsync: 3 - world.config.minInsync } }
  if (dice < 0.83) return { type: world.status(controller) === 'up' ? 'crash' : 'restart', process: controller }
  const other = random.pick([controller, ...brokers.filter((id) => id !== target)])
  if (dice < 0.92) return { type: 'cut', links: [{ from: other, to: target }] }
  return { type: 'cut', links: linksBetween([target], [controller, ...brokers], world) }
}

function clientFault(random: Random, world: World<Kafka>): Command<Kafka> {
  const process = random.pick([...world.ids('consumer'), ...(world.config.transactions ? world.ids('client') : [])])
  if (world.status(process) === 'down') return { type: 'restart', process }
  if (world.status(process) === 'paused') return { type: 'resume', process }
  if (random.chance(0.5)) return { type: random.pick(['crash', 'pause']), process }
  return { type: 'act', process, action: { type: random.pick(['subscribe', 'unsubscribe']) } }
}

function countDetails(note: Note, { count }: FaultRun<Kafka>): void {
  if (note.type === 'proposes' && note.joins !== null) count('joins')
  if (note.type === 'elected') count(note.how)
  if (note.type === 'marked') count(`${note.marker} marker`)
  if (note.type === 'decided') count(note.cause)
}

function heal({ simulation }: FaultRun<Kafka>): void {
  simulation.advanceTo(seconds(2))
  healAll(simulation)
  simulation.apply({ type: 'network', settings: { hold: false } })
  // Consumers become fast enough to finish, and find added partitions.
  simulation.apply({ type: 'configure', config: { workTime: 0, metadataAge: ms(300) } })
  for (const process of simulation.ids('consumer')) {
    simulation.apply({ type: 'act', process, action: { type: 'subscribe' } })
    simulation.apply({ type: 'fire', process, timer: 'refresh' })
  }
  if (simulation.config.transactions) simulation.apply({ type: 'invoke', client: 'w1', operation: { type: 'commit' } })
  simulation.advanceTo(simulation.now + ms(400))
  // A shutdown that was under way has finished, and a fenced producer must be replaced.
  replaceFencedProducer(simulation)
  reviveAll(simulation)
  simulation.advanceTo(simulation.now + ms(100))
  // A producer whose transaction timed out may learn only now that it is fenced.
  replaceFencedProducer(simulation)
}

function replaceFencedProducer(simulation: FaultRun<Kafka>['simulation']): void {
  if (stateOfKind(simulation, 'w1', 'producer')?.transactor?.isFenced !== true) return
  simulation.apply({ type: 'crash', process: 'w1' })
  simulation.apply({ type: 'restart', process: 'w1' })
}

function afterHealing(
  { simulation, watch, count }: FaultRun<Kafka>,
  answers: readonly [Send, Outcome][],
  isUncertain: (answer: [Send, Outcome]) => boolean,
): string | null {
  const operation = { type: 'send', key: 'sea', value: 'last', acks: 'all' } as const
  simulation.apply({ type: 'invoke', client: 'w1', operation })
  const isIntact = (): boolean => watch.unpromised().every((why) => why === null)
  const problem = (): string | undefined => {
    const last = answers.find(([{ value }]) => value === 'last')?.[1]
    // Another producer with the same id may still fence w1.
    const isFenced = last?.type === 'failed' && last.why === 'PRODUCER_FENCED' && simulation.config.sharedId
    if (last?.type !== 'ok' && !isFenced) return `the last write was not acknowledged: ${JSON.stringify(last)}`
    // A transaction whose state was lost may hang and block its readers, as in Kafka.
    const mayHang = !isIntact() && simulation.config.transactions
    return [
      ...divergedPartitions(simulation),
      ...(mayHang ? [] : [...unreadPartitions(simulation), ...unfinishedTransactions(simulation)]),
    ][0]
  }
  do simulation.advanceTo(simulation.now + ms(200))
  while (simulation.now < seconds(6) && problem() !== undefined)
  if (!isIntact()) return problem() ?? null
  count('judged')
  count(`judged ${simulation.config.saves}`)
  const certain = answers.filter((answer) => !isUncertain(answer))
  return problem() ?? wrongAnswers(simulation, certain)[0] ?? null
}
