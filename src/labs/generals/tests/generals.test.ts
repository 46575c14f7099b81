import { describe, expect, it } from 'vitest'
import { ms, seconds } from '../../../base/units.ts'
import { Watch } from '../../../check/monitor.ts'
import type { Command } from '../../../kernel/command.ts'
import { type Event, eventSet } from '../../../kernel/event.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { monitorsOf } from '../../../features/definition/monitors-of.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { councilRun } from '../checks/council.testing.ts'
import { decisions } from '../checks/decisions.ts'
import { plan as faultPlan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import { oralMessages } from '../protocol/byzantine/oral-messages.ts'
import { DEFAULT_CONFIG, type GeneralsConfig, type Value } from '../protocol/config.ts'
import type { ReplicaState } from '../protocol/pbft/state.ts'
import type { TacticName } from '../protocol/state.ts'
import type { Generals } from '../types.ts'

/** A run without loss, each message 20 ms under way and nothing on disk late, so that times are round. */
function begin(servers: number, config: Partial<GeneralsConfig>, seed = 1) {
  const base = defaultSetup(lab, seed, servers, { ...DEFAULT_CONFIG, ...config })
  const setup = {
    ...base,
    network: { ...base.network, loss: 0, latency: { type: 'constant', value: ms(20) } as const },
    disk: { sync: { type: 'constant', value: 0 } as const, lying: false },
  }
  const events: Event<Generals>[] = []
  const watch = new Watch<Generals>(monitorsOf(lab, setup.config))
  const sim = new Simulation<Generals>(lab, { setup, commands: [] }, undefined, {
    wants: watch.wants | eventSet(['sent', 'completed', 'refused']),
    observe(event, world) {
      events.push(event)
      watch.observe(event, world)
    },
  })
  const sent = (): number => events.filter(({ type }) => type === 'sent').length
  const refusals = (): string[] => events.flatMap((event) => (event.type === 'refused' ? [event.why] : []))
  return { sim, events, sent, refusals, watch, violations: watch.violations }
}
const traitor = (process: string, plan: TacticName): Command<Generals> => ({
  type: 'act',
  process,
  action: { type: 'traitor', plan },
})
const write = (client = 'c1'): Command<Generals> => ({
  type: 'invoke',
  client,
  operation: { type: 'write', key: 'x', value: client },
})

describe('Byzantine generals', () => {
  it.each([
    [4, 1],
    [7, 2],
    [10, 3],
  ])('%i of them send as many messages by OM(%i) as the formula says', (generals, traitors) => {
    const { sim, sent } = begin(generals, { problem: 'oral', traitors })
    sim.advanceTo(seconds(1))
    expect(sent()).toBe(oralMessages(generals, traitors))
  })

  it.each([3, 5, 8])('%i of them send (n − 1)² signed messages, if all are loyal', (generals) => {
    const { sim, sent } = begin(generals, { problem: 'signed' })
    sim.advanceTo(seconds(1))
    expect(sent()).toBe((generals - 1) * (generals - 1))
  })

  it.each([
    ['oral', 4, 1],
    ['oral', 7, 2],
    ['signed', 3, 1],
    ['signed', 4, 2],
  ] as const)(
    'agree and obey a loyal commander, %s, %i of them with up to %i traitors who say anything',
    (problem, n, m) => {
      let lies = 0
      for (let seed = 1; seed <= 30; seed++) {
        const run = councilRun(seed, {}, { problem, generals: n, traitors: m })
        expect(run, `seed ${seed}`).toMatchObject({ violations: [], agreed: true })
        lies += run.lies
      }
      expect(lies).toBeGreaterThan(50)
    },
  )
})

it('promises nothing while a loyal message takes longer than a round, though it is still under way when all decide', () => {
  const { sim, violations, watch } = begin(4, { problem: 'oral', liars: 'L2 flip' })
  const latency = { type: 'constant', value: ms(150) } as const
  sim.apply({ type: 'link', link: { from: 'C', to: 'L1' }, settings: { latency } })
  sim.advanceTo(ms(200))
  expect(sim.state('L1')).toMatchObject({ decided: 'retreat' })
  expect(violations).toEqual([])
  expect(watch.unpromised()).toContain('A loyal general was not heard in time, so nothing is promised.')
})

it('marks the property that a liar breaks among three generals, without a violation', () => {
  const { sim, violations, watch } = begin(3, { problem: 'oral', liars: 'L2 flip' })
  sim.advanceTo(seconds(1))
  expect(violations).toEqual([])
  expect(watch.upshots().map((upshot) => upshot?.held)).toEqual([true, false])
  expect(watch.unpromised()).toContain('3 generals are too few to withstand a liar: it takes 4.')
})

describe('one traitor among four generals', () => {
  /** Everything that somebody can say to each of these, or leave unsaid. */
  const everythingTo = (ids: readonly string[]): string[] =>
    ids.reduce(
      (told, id) => told.flatMap((one) => ['', ` ${id}=attack`, ` ${id}=retreat`].map((next) => one + next)),
      [''],
    )
  const lieutenants = ['L1', 'L2', 'L3']

  it.each(['C', ...lieutenants])('cannot divide the others if it is %s, whatever it says', (liar) => {
    const all = everythingTo(lieutenants.filter((id) => id !== liar))
    expect(all).toHaveLength(liar === 'C' ? 27 : 9)
    for (const order of ['attack', 'retreat'] as const) {
      for (const told of all) {
        const { sim, violations } = begin(4, { problem: 'oral', order, liars: `${liar} silent${told}` })
        sim.advanceTo(ms(200))
        expect(violations, `it says${told}`).toEqual([])
        expect(new Set(decisions(sim)?.map(({ value }) => value)).size, `it says${told}`).toBe(1)
      }
    }
  })
})

it('shows the majority that a lieutenant counts, also where its tree is too large to draw', () => {
  const { sim } = begin(10, { problem: 'oral', traitors: 3, liars: 'C split, L2 split, L3 split' })
  sim.advanceTo(ms(300))
  for (const { id, value } of decisions(sim) ?? [])
    expect(lab.observe(sim, { chosen: Number(id.slice(1)) }).council?.tree?.root.value).toBe(value)
  expect(decisions(sim)).toHaveLength(7)
})

describe('what a liar says', () => {
  const message = { type: 'Say', value: 'retreat', path: ['C', 'L3'] } as const
  it('can be changed on its way, and a loyal one’s words cannot', () => {
    const { sim, refusals } = begin(4, { problem: 'oral' })
    sim.apply(traitor('L3', 'byHand'))
    sim.advanceTo(ms(145))
    sim.apply({ type: 'message', id: 'L3>L1#1', do: { replace: message } })
    sim.apply({ type: 'message', id: 'L2>L1#1', do: { replace: { ...message, path: ['C', 'L2'] } } })
    sim.apply({ type: 'inject', from: 'L1', to: 'L2', message })
    expect(refusals()).toEqual([
      'L2 is loyal, and what it says arrives unchanged: make it a traitor first',
      'L1 is loyal, and what it says arrives unchanged: make it a traitor first',
    ])
    sim.advanceTo(ms(170))
    expect(sim.state('L1')).toMatchObject({ held: { C: 'attack', 'C L2': 'attack', 'C L3': 'retreat' } })
  })

  it('must make sense, and carries no forged signature', () => {
    const { sim, refusals } = begin(3, { problem: 'signed' })
    sim.apply(traitor('L2', 'byHand'))
    sim.advanceTo(ms(125))
    const replace = (value: string, signatures: string[]): void =>
      sim.apply({
        type: 'message',
        id: 'L2>L1#1',
        do: { replace: { type: 'Signed', value: value as Value, signatures } },
      })
    replace('perhaps', [])
    replace('retreat', ['C: retreat', 'L2: retreat'])
    replace('attack', ['C: attack', 'L2: attack'])
    expect(refusals()).toEqual([
      'value: expected attack or retreat, found "perhaps"',
      'C has not signed “C: retreat”, and nobody can forge that',
    ])
  })

  it('is nothing in Two Generals, where letters are sealed', () => {
    const { sim, refusals } = begin(2, { capture: 'network' })
    sim.apply(traitor('A1', 'flip'))
    sim.advanceTo(ms(110))
    sim.apply({ type: 'message', id: 'A1>A2#1', do: { replace: { type: 'Word', n: 2, copy: 1 } } })
    expect(refusals().join()).toMatch(/nobody lies in this problem.*a sealed letter cannot be changed/)
  })
})

describe('PBFT', () => {
  it.each([4, 7, 10])('takes 2n² − n + 1 messages a request, and five delays, with %i replicas', (n) => {
    const { sim, sent, events } = begin(n, { problem: 'replicas' })
    sim.apply(write())
    sim.advanceTo(ms(250))
    expect(sent()).toBe(2 * n * n - n + 1)
    expect(events.find(({ type }) => type === 'completed')?.at).toBe(ms(100))
  })

  it.each([
    [{ tentative: true }, write(), ms(80)],
    [{ readOnly: true }, { type: 'invoke', client: 'c1', operation: { type: 'read', key: 'x' } } as const, ms(40)],
  ])('answers sooner with %j', (config, command, answeredAt) => {
    const { sim, events } = begin(4, { problem: 'replicas', ...config })
    sim.apply(command)
    sim.advanceTo(ms(250))
    expect(events.find(({ type }) => type === 'completed')?.at).toBe(answeredAt)
  })

  it('reads nothing from an unwritten key named “constructor”', () => {
    const { sim, events } = begin(4, { problem: 'replicas' })
    sim.apply({ type: 'invoke', client: 'c1', operation: { type: 'read', key: 'constructor' } })
    sim.advanceTo(ms(250))
    expect(events.find(({ type }) => type === 'completed')).toMatchObject({ outcome: { result: 'nothing' } })
  })

  it('falls silent after a request, also with two accomplices among the backups', () => {
    const { sim } = begin(7, { problem: 'replicas' })
    sim.apply(traitor('r1', 'split'))
    sim.apply(write())
    sim.advanceTo(ms(50))
    sim.apply(traitor('r2', 'split'))
    sim.advanceTo(seconds(1))
    expect(sim.flights()).toEqual([])
  })

  it('reports its properties as not promised from the second liar on', () => {
    const { sim, watch } = begin(4, { problem: 'replicas' })
    sim.apply(traitor('r0', 'split'))
    expect(watch.unpromised().filter(Boolean)).toEqual([])
    sim.apply(traitor('r1', 'split'))
    expect(watch.unpromised().filter(Boolean)).toHaveLength(5)
  })

  it('lets two loyal replicas execute different requests with f + 1 liars, which only the mistake reports', () => {
    const runs = [1, 2, 3, 4, 5, 6].map((seed) => faultRun(lab, faultPlan, seed, { mistake: 'oneLiarTooMany' }))
    const broken = runs.filter(({ violations }) =>
      violations.some(({ monitor }) => monitor === 'One Request per Number'),
    )
    expect(broken.length).toBeGreaterThan(3)
    const config = { mistakes: DEFAULT_CONFIG.mistakes }
    for (const { seed } of broken.slice(0, 1))
      expect(faultRun(lab, faultPlan, seed, { mistake: 'oneLiarTooMany', config }).violations).toEqual([])
  })

  it('answers after two timeouts and six delays if the primary is down', () => {
    const { sim, events } = begin(4, { problem: 'replicas' })
    sim.apply({ type: 'crash', process: 'r0' })
    sim.apply(write())
    sim.advanceTo(seconds(2))
    expect(events.find(({ type }) => type === 'completed')?.at).toBe(ms(720))
  })

  it('passes on the beginning of a view to a replica that missed it, though the primary is gone', () => {
    const { sim } = begin(4, { problem: 'replicas' })
    sim.apply({ type: 'crash', process: 'r0' })
    sim.apply({ type: 'cut', links: [{ from: 'r1', to: 'r2' }] })
    sim.apply(write())
    sim.advanceTo(ms(690))
    const viewOf = (id: string) => (sim.state(id) as ReplicaState).stored
    expect([viewOf('r2'), viewOf('r3')]).toMatchObject([{ active: false }, { view: 1, active: true }])
    sim.apply({ type: 'crash', process: 'r1' })
    sim.advanceTo(ms(970))
    expect(viewOf('r2')).toMatchObject({ view: 1, active: true })
  })

  it('goes on after all replicas were down, with what was on their disks', () => {
    const { sim, events, violations } = begin(4, { problem: 'replicas', checkpointEvery: 2 })
    for (let i = 0; i < 5; i++) sim.apply(write())
    sim.advanceTo(seconds(1))
    for (const id of sim.ids('server')) sim.apply({ type: 'crash', process: id })
    for (const id of sim.ids('server')) sim.apply({ type: 'restart', process: id })
    sim.apply({ type: 'invoke', client: 'c2', operation: { type: 'read', key: 'x' } })
    sim.advanceTo(seconds(3))
    const outcomes = events.flatMap((event) => (event.type === 'completed' ? [event.outcome] : []))
    expect(outcomes.at(-1)).toEqual({ type: 'ok', result: 'c1' })
    expect(outcomes).toHaveLength(6)
    expect(violations).toEqual([])
  })
})
