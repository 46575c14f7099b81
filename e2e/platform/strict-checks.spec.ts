import { expectFixtureOptions } from '../../src/playwright/options.ts'
import { expect, test } from '../../src/playwright/index.ts'

test('an unknown option fails, and names the nearest', async ({ lab }) => {
  const timeout = { timeout: 5_000 } as never
  await expect(expect(lab).not.toSatisfy('there is a leader', timeout)).rejects.toThrow('did you mean withinMs?')
  await expect(expect(lab).not.toHaveLeader(null, 5_000 as never)).rejects.toThrow('expected { withinMs }, found 5000')
  await expect(expect(lab).toHaveNoViolation(timeout)).rejects.toThrow('expected no options')
  await expect(expect(lab).toAgreeOn('log' as never)).rejects.toThrow('did you mean logs?')
  await expect(lab.runUntil('there is a leader', timeout)).rejects.toThrow('did you mean limitMs?')
  await expect(lab.open('raft/leader-crash', { sed: 3 } as never)).rejects.toThrow('did you mean seed?')
  await expect(lab.write('x = 5', { limitMS: 3 } as never)).rejects.toThrow('did you mean limitMs?')
  expect(() => test.use({ labQeury: '?lab=ring' } as never)).toThrow('did you mean labQuery?')
  expect(() => expectFixtureOptions('use', { labQueue: 1, labScript: '' })).not.toThrow()
})

test('a strict check fails on nothing, and a failure gives the measured share', async ({ lab }) => {
  await expect(expect(lab).toBeLinearizable()).rejects.toThrow('nothing to check: no operation has ended')
  await expect(expect(lab).not.toSatisfy('c1#9 succeeded')).rejects.toThrow('the request c1#9 was not made')
  await lab.visit('?lab=ring&sandbox')
  await lab.write('cart = tea')
  await expect(lab.runUntil('n1 holds no carts')).rejects.toThrow('did you mean cart?')
  await lab.dispatch({ join: 'n6' })
  await lab.runUntil('n6 is in the ring')
  await expect(expect(lab).toSatisfy('the join of n6 moves at most 25 percent of the keys')).rejects.toThrow(
    /\d+ of \d+ keys \([\d.]+%\) change an owner, counting every replica/,
  )
})

test.describe('without labStrict', () => {
  test.use({ labStrict: false })

  test('a check on nothing passes with a warning', async ({ lab }, { annotations }) => {
    await expect(lab).toBeLinearizable()
    expect(annotations).toMatchObject([{ type: 'warning', description: expect.stringContaining('no operation') }])
  })
})

/** Its fixture ends after the page's. The failure is only accepted if the run has been attached by then. */
const failing = test.extend<{ report: void }>({
  report: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads what a fixture needs from its first parameter.
    async ({}, provide, info) => {
      await provide()
      expect(info.attachments.map(({ name }) => name)).toContain('run.json')
      expect(info.attachments.map(({ body }) => String(body)).join()).toContain('cut: n1, n2, n3 | n4, n5')
      info.fail()
    },
    { auto: true },
  ],
})

failing('a test that fails in one of Playwright’s own matchers has its run attached', async ({ lab }) => {
  await lab.dispatch({ cut: 'n4 n5 | others' })
  expect((await lab.write('x = 5', { via: 'n5' })).status).toBe('ok')
})
