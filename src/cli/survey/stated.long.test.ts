import { expect, it } from 'vitest'
import { survey } from '../../index.ts'

const seeds = { first: 1, last: 2 }

it.each([
  { clientRetry: '10s' },
  { clientRetry: '60s', clientTimeout: '5s' },
  { clientRetry: '7s', clientTimeout: '1s', notLeader: 'forward' },
])('with %j, writes pause exactly if the leader’s site fails', async (set) => {
  const { rows, headline } = await survey('raft/sites', { set: { ...set, leaderIn: 'frankfurt' }, seeds })
  const paused = rows.filter(({ costs }) => costs['pauseMs'] !== 0).map(({ settings }) => settings['fails'])
  expect(paused).toEqual(['Frankfurt', 'Frankfurt'])
  expect(headline).toMatch(/The longest in 2 runs was|stop if Frankfurt fails/)
})

it('a survey states how its settings differ from memberlist’s, and takes them as a preset', async () => {
  const options = { vary: { servers: [8] }, seeds }
  const sandbox = await survey('gossip/detection', options)
  expect(sandbox.basis).toMatch(/memberlist DefaultLANConfig.*suspicionMult=2 \(not 4\)/)
  const lan = await survey('gossip/detection', { ...options, set: { Preset: 'LAN' } })
  expect(lan.basis).toBe('The settings are the preset lan (memberlist DefaultLANConfig).')
  // A probe fails after 1 s, and the suspect has 4 s.
  expect(lan.rows[0]?.least).toBeGreaterThanOrEqual(5)
  await expect(survey('gossip/detection', { set: { preset: 'man' } })).rejects.toThrow(
    'preset: expected one of lan, wan',
  )
})
