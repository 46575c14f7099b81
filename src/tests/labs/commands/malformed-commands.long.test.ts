import { describe, expect, it } from 'vitest'
import { ms, seconds } from '../../../base/units.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { FieldKind, Requests } from '../../../features/definition/parts/verb.ts'
import { COMMAND_TYPES } from '../../../files/saved-runs/shape.ts'
import { readScenario } from '../../../files/scenario/scenario.ts'
import { eventSet, Simulation } from '../../../index.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, ProcessSetup } from '../../../kernel/types.ts'

const loaders = labsOnDisk()
const labs = await Promise.all(Object.values(loaders).map((load) => load()))
const TOPICS = labs.flatMap((lab) =>
  (lab.topics ?? []).map(({ id, opening }) => ({ lab, name: `${lab.id}/${id}`, opening })),
)

const JUNK = [undefined, null, -1, 0.5, 'nonsense', 'c1', '', true, [], [null], {}]

type Fields = Record<string, unknown>

/** A well-formed request of each type, which need not make sense. */
function samplesOf(types: Requests['actions'], fields: Requests['fields'], server: string): Fields[] {
  const kindOf = (field: string, type = '') => fields?.[`${type}.${field}`] ?? fields?.[field] ?? 'scalar'
  const object = (required: readonly string[], type?: string): Fields => ({
    ...Object.fromEntries(required.map((field) => [field, sample(kindOf(field, type))])),
    ...(type && { type }),
  })
  function sample(kind: FieldKind): unknown {
    if (typeof kind === 'string') return { text: server, scalar: server, process: server, number: 1, flag: true }[kind]
    if ('among' in kind) return kind.among[0]
    if ('orNull' in kind) return sample(kind.orNull)
    if ('listOf' in kind) return [sample(kind.listOf)]
    return 'has' in kind ? object(kind.has) : samplesOf(kind.types, fields, server)[0]
  }
  return Object.entries(types).map(([type, required]) => object(required, type))
}

/** The value, and each way to put junk into one of its fields or of these further ones. */
function spoilt(value: unknown, further: readonly string[] = []): unknown[] {
  if (Array.isArray(value)) return [...JUNK, ...spoilt(value[0])].map((item) => [item])
  if (typeof value !== 'object' || value === null) return []
  const one = value as Fields
  return [...new Set([...Object.keys(one), ...further])].flatMap((field) =>
    [...JUNK, ...spoilt(one[field])].map((item) => ({ ...one, [field]: item })),
  )
}

/** Every request of the lab and its spoilt forms, for one process of each role. */
function requestsFor({ requests }: AnyLab, processes: readonly ProcessSetup[]): unknown[] {
  const { actions = {}, operations = {}, fields = {}, nestedIn } = requests ?? {}
  const all = (samples: Fields[]) => [
    ...JUNK,
    ...samples.flatMap((one) => [
      one,
      ...spoilt(one, ['via', ...Object.keys(fields).filter((name) => !name.includes('.'))]),
    ]),
  ]
  const server = processes[0]?.id ?? ''
  const asked = samplesOf(operations, fields, server).map((one) => (nestedIn ? { [nestedIn]: one } : one))
  const firsts = [...Map.groupBy(processes, ({ role }) => role).values()].map(([first]) => first?.id)
  return firsts.flatMap((id) => [
    ...all(samplesOf(actions, fields, server)).map((action) => ({ type: 'act', process: id, action })),
    ...all(asked).map((operation) => ({ type: 'invoke', client: id, operation })),
  ])
}

function otherCommands({ timerNames }: AnyLab, processes: readonly ProcessSetup[]): unknown[] {
  const process = processes[0]?.id
  const link = { from: process, to: processes.at(-1)?.id }
  const latency = { type: 'uniform', min: 1, max: 2 }
  const samples = [
    { type: 'crash', process },
    { type: 'slow', process, factor: 2 },
    { type: 'clock', process, offset: 1, driftPpm: 1 },
    { type: 'disk', process, sync: latency },
    { type: 'cut', links: [link] },
    { type: 'link', link, also: [link], settings: { loss: 0 } },
    { type: 'network', settings: { latency, loss: 0 } },
    { type: 'message', id: 'nonsense', do: { delay: 1 } },
    { type: 'inject', ...link, message: { type: 'nonsense' } },
    { type: 'fire', process, timer: 'nonsense' },
    { type: 'draw', process, values: [0] },
    { type: 'join', process: { id: 'newcomer', role: 'nonsense' } },
    { type: 'configure', config: { nonsense: 1 } },
    { type: 'workload', workload: { rate: 1, readShare: 0.5, keys: 1, distribution: 'uniform' } },
  ]
  const timers = processes.flatMap(({ id, role }) =>
    (timerNames?.[role] ?? []).map((timer) => ({ type: 'fire', process: id, timer: timer.replace('NUMBER', '1') })),
  )
  return [
    ...JUNK,
    ...COMMAND_TYPES.map((type) => ({ type })),
    ...timers,
    ...samples,
    ...samples.flatMap((one) => spoilt(one)),
  ]
}

describe.each(TOPICS)('$name', ({ lab, opening }) => {
  async function settled(): Promise<Simulation<LabTypes>> {
    const read = await readScenario(loaders, await loaders[lab.id]?.scenario?.(opening))
    if (!read.ok) throw new Error(read.error)
    const simulation = new Simulation<LabTypes>(read.value.lab, { setup: read.value.scenario.run.setup })
    for (let steps = 0; steps < 2_000 && simulation.step(seconds(1)); steps++);
    return simulation
  }

  function listen(simulation: Simulation<LabTypes>): string[] {
    const reasons: string[] = []
    simulation.observer = {
      wants: eventSet(['refused']),
      observe: (event) => event.type === 'refused' && reasons.push(event.why),
    }
    return reasons
  }

  it('throws for no command, and still shows its state', async () => {
    const base = await settled()
    const checkpoint = base.checkpoint()
    const thrown = new Map<string, string>()
    let simulation = base
    for (const command of [...requestsFor(lab, base.processes), ...otherCommands(lab, base.processes)]) {
      try {
        const reasons = listen(simulation)
        simulation.apply(command as Command<LabTypes>)
        if (reasons.length > 0) continue
        const until = simulation.now + seconds(1)
        for (let steps = 0; steps < 100 && simulation.step(until); steps++);
        lab.observe(simulation, {})
      } catch (error) {
        const isUnknownName = /no process called|is a site/.test(String(error)) && base.run.setup.sites !== undefined
        if (!isUnknownName && !thrown.has(String(error))) thrown.set(String(error), JSON.stringify(command))
      }
      simulation = Simulation.from<LabTypes>(lab, checkpoint)
    }
    expect([...thrown].map(([error, command]) => `${command}: ${error}`)).toEqual([])
  })

  // Users' programs define their own requests.
  it.runIf(lab.requests)('refuses an unknown request, now or as planned, and runs on as without it', async () => {
    const simulation = await settled()
    const { processes, now, run } = simulation
    const unknown = [
      { type: 'act', process: processes[0]?.id, action: { type: 'nonsense' } },
      { type: 'invoke', client: processes.at(-1)?.id, operation: { type: 'nonsense' } },
    ] as Command<LabTypes>[]
    const planned = new Simulation<LabTypes>(lab, {
      ...run,
      commands: unknown.map((command) => ({ at: now, command })),
    })
    const plain = new Simulation<LabTypes>(lab, run)
    const reasons = [listen(simulation), listen(planned)]
    for (const command of unknown) simulation.apply(command)
    for (const one of [simulation, planned, plain]) one.advanceTo(now + ms(10))
    const expected = [/^act\.action\.type: expected one of /, /^invoke\.operation\.(command\.)?type: expected one of /]
    expect(reasons).toEqual(reasons.map(() => expected.map((pattern) => expect.stringMatching(pattern))))
    expect([simulation.fingerprint(), planned.fingerprint()]).toEqual([plain.fingerprint(), plain.fingerprint()])
  })
})
