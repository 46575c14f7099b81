import { expect, it } from 'vitest'
import { findControl } from '../../../contract/controls/find-control.ts'
import { type AnyLab, crashOf, ms, seconds } from '../../../kit/index.ts'
import { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../lab.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'

async function sandbox(topic: string, change = {}) {
  const any = lab as AnyLab
  const player = await Player.open(any, any.topics?.find(({ id }) => id === topic) as never, change)
  const look = () => player.look<DiscoveryView>()
  const after = (time: number) => {
    player.wait(time)
    return look().situation
  }
  const press = (what: string | object, time = ms(400)) => {
    const { controls, offers } = look()
    expect(
      player.press((typeof what === 'string' ? findControl([...controls, ...offers], what) : what) as never),
    ).toEqual([])
    return after(time)
  }
  /** Waits until this long after the awaited timer. */
  const pastTimer = (time: number) => after((look().situation.waitsUntil ?? 0) - look().context.at + time)
  return { look, after, press, pastTimer }
}

it('says why a crash is noticed later than a refused connection', async () => {
  const silent = await sandbox('watch')
  const { text, why } = silent.press(crashOf('f1'), seconds(4))
  expect(text).toBe('Ada still calls the dead f1. Its health check gets no reply, and must time out.')
  expect(why).toContain('the port refuses, and the check fails at once')
  expect(silent.look().view.instances[0]?.agent?.timesOutIn).toBeGreaterThan(5)
  expect(silent.pastTimer(seconds(2)).text).toMatch(/^f1’s old address was dropped after 1\d s/)
  const refusing = await sandbox('watch')
  expect(refusing.press('kill', seconds(5)).text).toMatch(/^f2’s old address was dropped after [0-4]\b/)
})

it('is stuck on a dead address while the registry has no majority', async () => {
  const { look, press } = await sandbox('watch')
  press(crashOf('r1'))
  expect(press(crashOf('r2'), seconds(3)).text).toContain('requests go on')
  expect(press('kill', seconds(10)).text).toBe(
    'Ada still calls the dead f2. The registry has no majority, so no list can change.',
  )
  expect(look().offers[0]?.label).toBe('Restart r1')
})

it.each(['dns', 'configured'])('counts down to the next copy in %s', async (topic) => {
  const { press, pastTimer } = await sandbox(topic)
  expect(press('kill', seconds(5)).text).toContain('knows, but')
  expect(pastTimer(seconds(2)).text).toContain('was dropped')
})

it('counts the failures at the address that it names, and splits the delay', async () => {
  const { look, press } = await sandbox('configured')
  press('kill')
  const { text, why } = press(crashOf('f1'), seconds(40))
  const { piles, failed } = look().view.toll
  expect(piles['10.0.0.11']).toBeLessThan(failed.count)
  expect(text).toContain(`${piles['10.0.0.11']} requests failed there`)
  expect(why).toMatch(/learned of f1’s death after 1\d s.*a timeout.*next rewrite/)
})

it('blames no single address when all instances are dead', async () => {
  const { look, press } = await sandbox('hardcoded')
  for (const id of ['f1', 'f2', 'f3']) press(crashOf(id))
  expect(press('call', seconds(3)).text).toBe('The call got 0 of 3 answers: no instance of foo runs.')
  expect(look().offers[0]?.label).toBe('Restart f1')
})

it('says why a rewrite keeps a dead address', async () => {
  const { press } = await sandbox('configured')
  press(crashOf('f1'), seconds(4))
  const { text, why } = press('rewrite')
  expect(text).toMatch(/^The rewrite kept f1\./)
  expect(why).toContain('which still lists f1')
})

it('keeps what is awaited in the headline after a call, and suggests no second call', async () => {
  const { look, press } = await sandbox('dns')
  press(crashOf('f1'), seconds(1))
  expect(press('call', seconds(3)).text).toMatch(/^Only 2 of 3 answers: .* must time out\.$/)
  expect(look().offers[0]?.label).toBe('Restart f1')
})

it('names a cut by what the stage shows, and suggests healing it', async () => {
  const { look, press } = await sandbox('balancer')
  expect(press('cut-f1').causes?.[0]?.text).toBe('You cut f1 off from Ada')
  expect(look().offers[0]?.label).toBe('Heal the network')
})
