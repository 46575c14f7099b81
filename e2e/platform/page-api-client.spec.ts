import type { TestApi } from '../../src/app/core/test-api.ts'
import { expect, test } from '@playwright/test'

/*
 * A program that drives the page by `window.netsplit`, as somebody wrote it against commit d7e1d8a. It is never changed to fit
 * the page: if it fails, other people's programs do.
 */

test('window.netsplit does what it did @release', async ({ page }) => {
  await page.goto('/?lab=raft&seed=7&servers=5')
  await page.waitForFunction(() => 'netsplit' in window)
  const found = await page.evaluate(async () => {
    const api = (window as unknown as { netsplit: TestApi }).netsplit
    await api.ready
    const begun = await api.seek(0)
    const led = await api.runUntil('there is a leader', { limitMs: 5_000 })
    const leader = (led.view as { leader: string }).leader
    const crashed = await api.dispatch({ type: 'crash', process: leader })
    const refused = await api.dispatch({ type: 'crash', process: 'n9' }).catch(String)
    await api.dispatch({ type: 'configure', config: { heartbeatInterval: 45_000 } })
    await api.dispatch({ type: 'fire', process: leader === 'n1' ? 'n2' : 'n1', timer: 'election' })
    const later = await api.advance(500)
    const isDown = await api.holds(`${leader} is down`)
    const nonsense = await api.holds('n1 is boss').catch(String)
    const fingerprint = await api.fingerprint()
    const link = await api.link()
    const playing = (await api.play(0.5)).playing
    const opened = await api.open('raft/leader-crash', { seed: 3 })
    const own = await api.open({ format: 1, lab: 'ping', title: 'Mine', seed: 1, until: '1s' })
    const { lab, seed, atMs, steps } = await api.state()
    return {
      begun,
      leader,
      crashed,
      refused,
      later,
      isDown,
      nonsense,
      fingerprint,
      link,
      playing,
      opened,
      own,
      now: { lab, seed, atMs, steps },
    }
  })
  expect(found.begun).toMatchObject({ lab: 'raft', seed: 7, atMs: 0, playing: false, commands: [] })
  expect(found.leader).toMatch(/^n[1-5]$/)
  expect(found.crashed.commands).toMatchObject([{ command: { type: 'crash', process: found.leader } }])
  expect(found.refused).toContain('crash: there is no process called n9')
  expect(found.later.atMs).toBeCloseTo(found.crashed.atMs + 500, 0)
  for (const list of ['operations', 'violations', 'expectations', 'stories'] as const)
    expect(Array.isArray(found.later[list])).toBe(true)
  expect(found.isDown).toBe(true)
  expect(found.nonsense).toContain('“n1 is boss” is no sentence of this lab')
  expect(found.fingerprint).toMatch(/^[0-9a-f]{16}$/)
  expect(found.link).toContain('#run=')
  expect(found.playing).toBe(true)
  expect(found.opened).toMatchObject({ lab: 'raft', seed: 3, atMs: 0 })
  expect(found.own).toMatchObject({ lab: 'ping', seed: 1, atMs: 0 })
  expect(found.now).toMatchObject({ lab: 'ping', seed: 1, atMs: 0 })
})
