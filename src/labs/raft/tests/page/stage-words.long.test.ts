import { expect, it } from 'vitest'
import { fault, sandbox } from '../../../../tests/labs/free-play/raft-sandbox.testing.ts'
import { completed } from '../../scripting/start/reigns.ts'
import { factsOf } from '../../view-model/message-facts.ts'
import { isSpentRefusal, probeKind } from '../../view-model/repeats.ts'
import { firstAskedBy } from '../../view-model/requests.ts'
import { dataWords } from '../../view/sandbox/rows.ts'

it('Ada remembers the leader while her own server is down', async () => {
  const { play, look } = await sandbox()
  const asks = () => firstAskedBy('c1', look().view, look().context.world)
  play(fault('crash', 'n1'), 900)
  expect(asks()).toBe('n1')
  play('write', 500, { key: 'config', value: 'v41' })
  const { leader, servers } = look().view
  expect(servers.map(dataWords(servers, 'config', true))[1]?.lines[0]?.at(-1)).toBe('v41')
  expect(play('read', 150).at(-1)).toBe(`Ada read config = v41. ${leader} answered.`)
  play(fault('restart', 'n1'), 5)
  expect(asks()).toBe('n1')
})

it('a repair shows each question and each refusal once', async () => {
  const seen = new Map<string, string>()
  const { player, play } = await sandbox({}, ({ view, context: { world } }) => {
    for (const flight of world.flights.filter(({ from, to }) => from === 'n5' || to === 'n5')) {
      const facts = factsOf(flight)
      if (facts?.type === 'append' && probeKind(flight, view, world) === 'probe')
        seen.set(flight.id, `${facts.prevLogIndex}?`)
      if (facts?.type === 'refused' && !isSpentRefusal(flight, view, world)) seen.set(flight.id, 'no')
    }
  })
  const current = [1, 1, 1, 3, 3, 4]
  const logs = { n1: current, n2: current, n3: current, n4: [1, 1, 1, 3], n5: [1, 1, 2, 2, 2, 2, 2] }
  const start = JSON.stringify(completed({ logs, terms: {}, votes: {}, leader: 'n1', commit: 2 }, Object.keys(logs)))
  player.press({ begin: { servers: 5, config: { start, backtracking: 'decrement' } } })
  player.timeline.seek(0)
  play({}, 400)
  expect([...seen.values()].join(' ')).toBe('6? no 5? no 4? no 3? no 2?')
})
