import { describe, expect, it } from 'vitest'
import { labsOnDisk } from '../../cli/loaders.ts'
import { eventSet } from '../../kernel/event.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { lab as raft } from '../../labs/raft/lab.ts'
import type { AnyLab } from '../definition/definition.ts'
import { givenCommandProblem, newCommandProblem } from '../../files/saved-runs/commands/new-command.ts'
import { readScenario } from '../../files/scenario/scenario.ts'
import { defaultSetup } from '../definition/setup.ts'

const labs = labsOnDisk()

describe('a scenario that names what does not exist', () => {
  const at = '1ms'
  it.each([
    [
      'raft',
      { expect: ['not n9 is up'] },
      'there is no process called n9 in “not n9 is up”; expected one of n1, n2, n3',
    ],
    ['raft', { expect: ['not c1 is leader'] }, 'c1 is no server in “not c1 is leader”; expected one of n1, n2'],
    ['raft', { expect: ['not wirte succeeded'] }, 'there is no operation called wirte'],
    ['raft', { expect: ['not n1#1 succeeded'] }, 'there is no operation called n1#1'],
    ['raft', { expect: ['not violation of "Election safety"'] }, 'expected one of Election Safety'],
    ['raft', { expect: ['not RequestVotes from n1 to n2 is held'] }, 'expected one of RequestVote, RequestVoteReply'],
    ['gossip', { expect: ['not everyone believes g1 is daed'] }, 'expected one of alive, suspect, dead, left, unknown'],
    [
      'raft',
      { script: [{ at, do: { fire: 'n1 elction' } }] },
      'fire: n1 has no timer called “elction”; expected one of',
    ],
    [
      'raft',
      { script: [{ at, do: { fire: 'c1 election' } }] },
      'c1 has no timer called “election”; expected one of time',
    ],
    [
      'gossip',
      { script: [{ at, do: { fire: 'g1 suspect' } }] },
      'g1 has no timer called “suspect”; expected one of probe',
    ],
    [
      'raft',
      { script: [{ at, do: { drop: 'RequestVotes n1 > n2' } }] },
      'drop: there is no type of message called “Req',
    ],
    [
      'raft',
      { script: [{ at, do: { delay: 'Vote n1 > n2 by 5ms' } }] },
      'delay: there is no type of message called “Vote”',
    ],
    ['raft', { script: [{ at, do: { reorder: 'n1 > n2 before Vote n3 > n2' } }] }, 'no type of message called “Vote”'],
  ])('is refused with the names that there are: %s, %j', async (lab, fields, words) => {
    const read = await readScenario(labs, { format: 1, lab, title: 'T', seed: 1, until: '1s', ...fields })
    expect(read.ok ? 'no error' : read.error).toContain(words)
  })
})

describe('a setting that a setup refuses', () => {
  const electionTimeoutMin = '900ms'
  const electionTimeoutMax = '1s'
  const refusal = 'electionTimeoutMin: the least must not be above the most, 300 ms'
  const errorOf = async (fields: object): Promise<string | null> => {
    const read = await readScenario(labs, { format: 1, lab: 'raft', title: 'T', seed: 1, until: '1s', ...fields })
    return read.ok ? null : read.error
  }
  const configure = (...changes: object[]) => ({
    script: changes.map((change) => ({ at: '1ms', do: { configure: change } })),
  })

  it('is refused in the same words while the run goes on', async () => {
    expect(await errorOf({ setup: { config: { electionTimeoutMin } } })).toBe(`setup.config.${refusal}`)
    expect(await errorOf(configure({ electionTimeoutMin }))).toBe(`script[0].do: configure.${refusal}`)
  })

  it('is judged by what was set before it', async () => {
    expect(await errorOf(configure({ electionTimeoutMin, electionTimeoutMax }))).toBeNull()
    expect(await errorOf(configure({ electionTimeoutMax }, { electionTimeoutMin }))).toBeNull()
    expect(await errorOf(configure({ electionTimeoutMax: '100ms' }))).toContain(
      'Max: the most must not be below the least',
    )
    const commands = [{ electionTimeoutMax: 1_000_000 }, { electionTimeoutMin: 900_000 }].map((config) => ({
      at: '1ms',
      command: { type: 'configure', config },
    }))
    expect(await errorOf({ commands })).toBeNull()
    expect(await errorOf({ commands: commands.slice(1) })).toBe(`commands[0].command: config.${refusal}`)
  })
})

describe('an exact command', () => {
  const errorOf = async (lab: string, entry: object, fields: object = {}): Promise<string | null> => {
    const commands = [{ at: '1ms', ...entry }]
    const read = await readScenario(labs, { format: 1, lab, title: 'T', seed: 1, until: '1s', commands, ...fields })
    return read.ok ? null : read.error
  }

  it.each([
    ['raft', { type: 'fire', process: 'n1', timer: 'elction' }, 'expected one of election, heartbeat, quorum'],
    ['raft', { type: 'inject', from: 'n1', to: 'n2', message: { type: 'Vote' } }, 'no type of message called “Vote”'],
    ['raft', { type: 'configure', config: { initialVoters: 2 } }, 'config.initialVoters: it cannot change'],
    [
      'raft',
      { type: 'invoke', client: 'c1', operation: { type: 'put' } },
      'operation.command.type: expected one of put',
    ],
    [
      'gossip',
      { type: 'act', process: 'g1', action: { type: 'leaf' } },
      'action.type: expected one of tell, write, read, leave',
    ],
    ['ring', { type: 'invoke', client: 'c1', operation: { type: 'get' } }, 'operation.key: expected this field'],
    ['ping', { type: 'act', process: 'a1', action: { type: 'pong' } }, 'pingNow, found "pong"'],
  ])('is checked like a command of the script: %s, %j', async (lab, command, words) => {
    expect(await errorOf(lab, { command })).toContain(words)
  })

  it('may contradict other settings if it was recorded, so that every saved run can be exported', async () => {
    const command = { type: 'configure', config: { electionTimeoutMin: 900_000 } }
    expect(await errorOf('raft', { within: 0, command })).toBeNull()
  })

  it('adds a server that the script and the expectations may name', async () => {
    const command = { type: 'join', process: { id: 'n9', role: 'server' } }
    expect(await errorOf('ring', { command }, { expect: ['n9 is up'] })).toBeNull()
    expect(await errorOf('ring', { command }, { script: [{ at: '2ms', do: { crash: 'n9' } }] })).toBeNull()
  })
})

describe('a command that another program gives', () => {
  const lab: AnyLab = raft
  const met = defaultSetup<LabTypes>(lab, 1)
  it.each([
    [undefined, ': there is no such command; expected one of crash, restart'],
    [{ type: 'krash', process: 'n1' }, ': there is no such command; expected one of crash, restart'],
    [{ type: 'crash' }, ': process: expected this field, found nothing'],
    [{ type: 'fire', process: 'n1', timer: 'elction' }, ': n1 has no timer called “elction”; expected one of election'],
    [
      { type: 'inject', from: 'n1', to: 'n2', message: { type: 'Vote' } },
      ': there is no type of message called “Vote”',
    ],
    [{ type: 'configure', config: { electionTimeout: 1 } }, '.electionTimeout: there is no such field'],
    [
      { type: 'configure', config: { electionTimeoutMin: 900_000 } },
      '.electionTimeoutMin: the least must not be above',
    ],
    [{ type: 'configure', config: { initialVoters: 2 } }, '.initialVoters: it cannot change while a run goes on'],
  ])('is refused if it makes no sense: %j', (command, words) => {
    expect(givenCommandProblem(lab, command, met)).toContain(words)
  })

  it('may have fields that nobody asks for, and leaves to the kernel what depends on the moment', () => {
    expect(givenCommandProblem(lab, { type: 'crash', process: 'n9', note: 'why not' }, met)).toBeNull()
    expect(givenCommandProblem(lab, { type: 'clock', process: 'n1', driftPpm: 1_500_000 }, met)).toBeNull()
  })
})

describe.each(Object.keys(labs))('the %s lab', async (name) => {
  const lab = await (labs[name] as () => ReturnType<(typeof labs)[string]>)()

  it('knows the names of all messages and timers that its runs show', () => {
    const messages = new Set<string>()
    const unknown = new Set<string>()
    const setup = { ...defaultSetup<LabTypes>(lab, 3), workload: lab.defaults.workload }
    const world = new Simulation<LabTypes>(lab, { setup, commands: [] }, undefined, {
      wants: eventSet(['sent', 'expired']),
      observe(event) {
        if (event.type === 'sent') messages.add(event.message.type)
        if (event.type !== 'expired') return
        const problem = newCommandProblem(lab, { type: 'fire', process: event.process, timer: event.timer }, world)
        if (problem !== null) unknown.add(problem)
      },
    })
    const [first = ''] = world.ids('server')
    world.advanceTo(10_000_000)
    world.apply({ type: 'crash', process: first })
    world.advanceTo(20_000_000)
    world.apply({ type: 'restart', process: first })
    world.advanceTo(40_000_000)
    expect(messages.size).toBeGreaterThan(1)
    // Users' programs name their messages themselves.
    if (lab.withPrograms === undefined && lab.actionsAreOutput !== true)
      expect([...messages].filter((type) => lab.messageTypes?.includes(type) !== true)).toEqual([])
    expect([...unknown]).toEqual([])
  })
})
