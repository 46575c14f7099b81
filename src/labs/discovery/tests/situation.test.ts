import { afterEach, expect, it, vi } from 'vitest'
import { findControl } from '../../../features/controls/find-control.ts'
import { type AnyLab, crashOf, cutOff, ms, seconds } from '../../../kit/index.ts'
import { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../lab.ts'
import { since4 } from '../legacy/versions.ts'
import { shownBalancer } from '../view-model/reach.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'

const REGISTRY = ['r1', 'r2', 'r3']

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

afterEach(() => vi.restoreAllMocks())

it('names both ends of a cut that parts nobody from the registry', async () => {
  const { look, press } = await sandbox('watch')
  const links = [
    { from: 'c1', to: 'f1' },
    { from: 'f1', to: 'c1' },
  ]
  press({ commands: [{ type: 'cut', links }] })
  expect(look().context.faults.map(({ clause }) => clause)).toEqual(['the link between f1 and Ada is cut'])
})

it('tells which dead address a call tried, if calls to another instance fail too', async () => {
  const { press } = await sandbox('watch')
  press(crashOf('r1'), 0)
  press(crashOf('f2'), 0)
  press({ commands: [{ type: 'cut', links: [{ from: 'c1', to: 'f1' }] }] }, 0)
  expect(press('call', seconds(2))).toMatchObject({
    state: 'waiting',
    text: 'The call to foo tried the dead 10.0.0.12: 1 of 3 answers.',
  })
})

it('says why a crash is noticed later than a refused connection', async () => {
  const silent = await sandbox('watch')
  const { text, why, phases } = silent.press(crashOf('f1'), seconds(4))
  expect(text).toBe('Ada still calls the dead f1.')
  expect(phases?.map((one) => one.text)).toEqual([
    'You crashed f1',
    'f1’s check must time out',
    'the registry knows',
    'Ada drops f1',
  ])
  expect(why).toContain('the port refuses, and the check fails at once')
  expect(silent.look().view.instances[0]?.agent?.timesOutIn).toBeGreaterThan(5)
  expect(silent.pastTimer(seconds(2)).text).toMatch(/^f1’s address was dropped after 1\d s/)
  const refusing = await sandbox('watch')
  expect(refusing.press('kill', seconds(5)).text).toMatch(/^f2’s address was dropped after [0-4]\b/)
})

it('is stuck on a dead address while the registry has no majority', async () => {
  const { look, press } = await sandbox('watch')
  press(crashOf('r1'))
  expect(press(crashOf('r2'), seconds(3)).text).toContain('requests go on')
  expect(press('kill', seconds(10)).text).toBe(
    'Ada still calls the dead f2. The registry has no majority, so it cannot record that.',
  )
  expect(look().offers[0]?.label).toBe('Restart r1')
})

it.each(['dns', 'configured'])('counts down to the next copy in %s', async (topic) => {
  const { press, pastTimer } = await sandbox(topic)
  expect(press('kill', seconds(5)).phases?.slice(-2)).toMatchObject([
    { id: 'report', state: 'done' },
    { id: 'list', state: 'now' },
  ])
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

it('keeps what is awaited in the phases after a call, and suggests no second call', async () => {
  const { look, press } = await sandbox('dns')
  press(crashOf('f1'), seconds(1))
  expect(press('call', seconds(3)).text).toMatch(/^Only 2 of 3 answers: Ada still calls the dead f1\.$/)
  expect(look().situation.phases?.[1]).toMatchObject({ text: 'f1’s check must time out', state: 'now' })
  expect(look().offers[0]?.label).toBe('Restart f1')
})

it('says that only half of the requests fail while one of two load balancers is down', async () => {
  const { look, press } = await sandbox('balancer')
  press(crashOf('lb1'))
  expect(press('balancers=2', seconds(20)).text).toBe(
    'Ada’s requests to lb1 fail: lb1 is down. The other half go to lb2.',
  )
  const { served, failed } = look().view.toll
  expect(served.count / (served.count + failed.count)).toBeCloseTo(0.5, 1)
  expect(press(crashOf('lb2')).text).toContain('No other way leads to foo.')
})

it('blames the way to a load balancer that is cut off, and shows the checks of the other', async () => {
  const { look, press } = await sandbox('balancer')
  press('balancers=2')
  const { text } = press(cutOff(['lb1'], look().context.world), seconds(10))
  expect(text).toBe('Ada’s requests to lb1 fail: lb1 is cut off. The other half go to lb2.')
  const { id, strikes = {} } = shownBalancer(look().view, look().context.world) ?? {}
  expect([id, ...Object.values(strikes)]).toEqual(['lb2', 0, 0, 0])
})

it('counts the requests that time out behind a load balancer', async () => {
  const { look, press } = await sandbox('balancer')
  const { text } = press(crashOf('f2'), seconds(12))
  expect(text).toContain(`. ${look().view.callers[0]?.failed} requests failed since it died.`)
})

it('names a cut by what the stage shows, and suggests healing it', async () => {
  const { look, press } = await sandbox('balancer')
  expect(press('cut-f1').phases?.[0]?.text).toBe('You cut off f1')
  expect(look().offers[0]?.label).toBe('Heal the network')
})

it('says that a caller who is cut off with the registry reaches no instance', async () => {
  const { look, press } = await sandbox('dns')
  const { text, phases } = press(cutOff(['c1', 'r1', 'r2', 'r3'], look().context.world))
  expect(text).toMatch(/^Ada is cut off from every instance/)
  expect(phases?.[0]?.text).toBe('You cut off Ada, r1, r2 and r3')
})

it('does not blame a registry server’s crash for an earlier death', async () => {
  const { press } = await sandbox('dns')
  press('kill', seconds(12))
  expect(press(crashOf('r1')).phases?.[0]?.text).toBe('f2’s fault is seen')
})

it('names every instance beyond a cut, before and after the load balancer drops them', async () => {
  const { look, press, after } = await sandbox('balancer')
  expect(press(cutOff(['m2', 'm3', 'r2', 'r3'], look().context.world)).text).toBe('lb1 calls f2 and f3 across a cut.')
  expect(after(seconds(12)).text).toBe('lb1 cannot reach f2 and f3, and sends every request to f1.')
  expect(look().offers[0]?.label).toBe('Heal the network')
})

it('charts a late cut as a gap in the served requests', async () => {
  const { look, press, after } = await sandbox('balancer')
  after(seconds(110))
  const { at, world } = look().context
  press(cutOff(['m1', 'm2', 'm3'], world), seconds(10))
  press('Heal the network', seconds(10))
  const { served, network } = look().view.toll
  expect(network).toEqual({ cutAt: at, healedAt: at + seconds(10) })
  expect(served.times.length).toBeLessThan(served.count)
  expect(served.times.find((time) => time > at + seconds(1))).toBeGreaterThan(at + seconds(10))
})

it('blames the cache once the registry knows', async () => {
  const { press } = await sandbox('dns')
  expect(press('kill', seconds(5)).text).toBe('Ada still calls the dead f2. The cached DNS answer is out of date.')
})

it('calls an address old only if the instance has a new one', async () => {
  const { press, pastTimer } = await sandbox('dns')
  press('kill')
  press('replace', seconds(5))
  expect(pastTimer(seconds(2)).text).toMatch(/^f2’s old address was dropped/)
})

it('blames no single address when none on the list works', async () => {
  const { look, press } = await sandbox('dns')
  press(cutOff(['m1'], look().context.world))
  for (const id of ['r1', 'r2', 'f2']) press(crashOf(id))
  expect(press(crashOf('f3')).text).toBe(
    'No address on Ada’s list works. The registry has no majority, so it cannot record that.',
  )
})

it('counts down to the next check of a load balancer', async () => {
  const { press, pastTimer } = await sandbox('balancer')
  expect(press(crashOf('f2')).phases?.[1]?.text).toBe('0 of 3 failed, next check')
  pastTimer(ms(100))
  expect(pastTimer(ms(100)).phases?.[1]?.text).toBe('1 of 3 failed, next check')
})

it('tells of a dead load balancer, and names every instance that it forgets', async () => {
  const { press } = await sandbox('balancer')
  press(crashOf('lb1'))
  expect(press('call', seconds(2)).text).toBe('The call to foo tried the dead lb1: 0 of 3 answers.')
  expect(press('Restart lb1', 0).text).toBe('lb1 knows no address, although f1, f2 and f3 run.')
})

/** f2 has moved to a new address. The registry has recorded that and then crashed, before Ada has asked again. */
async function afterRegistryCrash() {
  const play = await sandbox('dns')
  play.press(crashOf('f2'), seconds(20))
  play.press({ commands: [{ type: 'restart', process: 'f2' }] }, seconds(20))
  play.press({ commands: REGISTRY.map((process) => ({ type: 'crash', process })) }, seconds(30))
  return play
}

it('says that DNS is down, and not that it has yet to record an instance', async () => {
  const { look } = await afterRegistryCrash()
  expect(look().situation.text).toBe('f2 runs, but Ada does not call it. DNS is down, so Ada gets no new list.')
})

it.each([
  ['leaves out a dead address', true, ['10.0.0.11', '10.0.0.13', '10.0.1.12']],
  ['gave out its snapshot in version 3', false, ['10.0.0.11', '10.0.0.12', '10.0.0.13']],
])('a restarted registry %s', async (_title, replays, addresses) => {
  if (!replays) vi.spyOn(since4, 'replaysBeforeReads').mockReturnValue(false)
  const { look, press } = await afterRegistryCrash()
  press({ commands: REGISTRY.map((process) => ({ type: 'restart', process })) }, seconds(15))
  expect(
    look()
      .view.callers[0]?.list.map(({ address }) => address)
      .toSorted(),
  ).toEqual(addresses)
})
