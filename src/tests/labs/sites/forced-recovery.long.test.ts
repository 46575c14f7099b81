import { expect, it } from 'vitest'
import { damageOf, damageText } from '../../../contract/run/damage.ts'
import { ms } from '../../../kit/index.ts'
import { lab } from '../../../labs/raft/lab.ts'
import { invoke } from '../../../labs/raft/view-model/requests.ts'
import { exportedTest } from '../free-play/hand-played.testing.ts'
import { act, fault, sandbox } from '../free-play/raft-sandbox.testing.ts'
import { failingStep } from '../free-play/run-exported.testing.ts'

it('a forced recovery is judged as allowed, marked as damage, and exported as a test that passes', async () => {
  const { player, cut, look } = await sandbox()
  for (const move of [
    cut('n4', 'n5'),
    { commands: [invoke('c1', { type: 'put', key: 'x', value: '1' }, 'n1')] },
    fault('crash', 'n1'),
    act('n5', { type: 'forceNewCluster' }),
    { commands: [invoke('c4', { type: 'get', key: 'x' }, 'n5')] },
  ]) {
    player.press(move)
    player.wait(ms(600))
  }
  const { answers, events: stories, violations, at } = look().context
  expect(answers.map(({ verdict, promise }) => `${verdict}, ${promise}`)).toEqual(['lost, allowed', 'stale, allowed'])
  expect(damageText(damageOf({ commands: [], stories, violations, lost: [] }, Infinity, at))).toBe('New cluster forced')
  const source = await exportedTest(player, 'Recovery')
  expect(source).toContain("forceNewCluster: 'n5'")
  expect(await failingStep(lab, source), source).toBeNull()
})

it('the suggestions lead from a forced cluster back to three voters', async () => {
  const { player, look } = await sandbox()
  for (const id of ['n1', 'n2', 'n3']) player.press(fault('crash', id))
  player.press(act('n4', { type: 'forceNewCluster' }))
  for (const label of ['Add n5 again', 'Add a new server']) {
    player.wait(ms(1_000))
    const [offer = {}] = look().offers
    expect(offer).toMatchObject({ label })
    player.press(offer)
  }
  player.wait(ms(3_000))
  expect(look().view.members?.voters).toEqual(['n4', 'n5', 'n6'])
})
