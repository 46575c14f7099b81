import { describe, expect, it } from 'vitest'
import { ms, seconds } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import { eventSet } from '../../../kernel/event.ts'
import { Simulation } from '../../../kernel/simulation.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { defaultSetup } from '../../../features/definition/setup.ts'
import { lab } from '../lab.ts'
import type { ChainConfig } from '../protocol/config.ts'
import type { Chain } from '../types.ts'

const PAY: Command<Chain> = { type: 'invoke', client: 'c1', operation: { type: 'pay', amount: 10 } }
const TAKE_BACK: Command<Chain> = { type: 'invoke', client: 'c1', operation: { type: 'takeBack' } }
const ATTACK: Command<Chain> = { type: 'act', process: 'n3', action: { type: 'strategy', strategy: 'doubleSpend' } }
const mine = (process: string): Command<Chain> => ({ type: 'fire', process, timer: 'mine' })
const link = (type: 'cut' | 'mend', ...links: string[]): Command<Chain> => ({
  type,
  links: links.map((one) => ({ from: one.slice(0, 2), to: one.slice(-2) })),
})
const hold = (from: string, to: string, isHeld: boolean): Command<Chain> => ({
  type: 'link',
  link: { from, to },
  settings: { hold: isHeld },
})
const restart = (process: string): Command<Chain>[] => [
  { type: 'crash', process },
  { type: 'restart', process },
]

/** Three nodes that mine only when told to. Each step takes 2 s, and a number waits. Counts notes and outcomes. */
function play(version: string, config: Partial<ChainConfig>, steps: readonly (Command<Chain> | number)[]) {
  const seen: string[] = []
  const setup = defaultSetup(lab, 1, 3, { ...lab.defaults.config, hashrate: 0, ...config })
  const disk = { ...setup.disk, sync: { type: 'constant', value: ms(2) } as const }
  const run = new Simulation<Chain>(labAt(lab, version), { setup: { ...setup, disk }, commands: [] }, undefined, {
    wants: eventSet(['noted', 'completed']),
    observe(event) {
      if (event.type === 'noted') seen.push(event.note.type)
      if (event.type === 'completed') seen.push(event.outcome.type)
    },
  })
  for (const step of steps) {
    if (typeof step !== 'number') run.apply(step)
    run.advanceTo(run.now + seconds(typeof step === 'number' ? step : 2))
  }
  return (what: string): number => seen.filter((one) => one === what).length
}

describe.each([
  [lab.version, true],
  ['1', false],
])('in version %s', (version, isRight) => {
  const not = isRight ? '' : ' not'

  it(`a double spender whose goods are lost does${not} publish`, () => {
    const steps = [link('cut', 'c2 n3'), ATTACK, mine('n3'), mine('n3'), mine('n3'), mine('n1')]
    expect(play(version, { confirmations: 1 }, steps)('published')).toBe(0)
    expect(play(version, { confirmations: 1 }, [...steps, mine('n1')])('robbed')).toBe(isRight ? 1 : 0)
  })

  it(`a double spender whose payment is lost does${not} send it again`, () => {
    const steps = [link('cut', 'n3 n1', 'n3 n2'), ATTACK, link('mend', 'n3 n1', 'n3 n2'), 30]
    expect(play(version, { confirmations: 0 }, steps)('shipped')).toBe(isRight ? 1 : 0)
  })

  it(`the merchant does${not} ignore a payment that its node has refused`, () => {
    const holds = [hold('n1', 'n2', true), hold('n3', 'n2', true)]
    const steps = [...holds, PAY, TAKE_BACK, hold('n3', 'n2', false), hold('n1', 'n2', false), 40]
    expect(play(version, { confirmations: 0 }, steps)('shipped')).toBe(isRight ? 0 : 1)
  })

  it(`the merchant does${not} ignore a payment that was replaced before it heard of it`, () => {
    const steps = [link('cut', 'n2 c2'), PAY, TAKE_BACK, link('mend', 'n2 c2'), 40]
    expect(play(version, { confirmations: 0 }, steps)('shipped')).toBe(isRight ? 0 : 1)
  })

  it(`a refused replacement does${not} fail`, () => {
    const count = play(version, { confirmations: 0, replaceByFee: false }, [PAY, TAKE_BACK, mine('n1')])
    expect([count('ok'), count('failed')]).toEqual(isRight ? [1, 1] : [2, 0])
  })

  it(`a restarted merchant does${not} remember a shipment`, () => {
    const pays: Command<Chain> = { ...PAY, client: 'c2' }
    const steps = [PAY, mine('n1'), pays, ...restart('c2'), 40]
    expect(play(version, { confirmations: 1 }, steps)('shipped')).toBe(isRight ? 1 : 2)
  })
})

it('lets the merchant ship by hand, once, and only for a payment that it has seen', () => {
  const ship: Command<Chain> = { type: 'act', process: 'c2', action: { type: 'ship' } }
  const shipped = (...steps: Command<Chain>[]) => play(lab.version, { confirmations: 2 }, steps)('shipped')
  expect([shipped(ship), shipped(PAY), shipped(PAY, ship)]).toEqual([0, 0, 1])
  expect(shipped(PAY, ship, ship, mine('n1'), mine('n1'))).toBe(1)
})
