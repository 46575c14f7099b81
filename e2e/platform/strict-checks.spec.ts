import { expectFixtureOptions } from '../../src/playwright/options.ts'
import { expect, Lab, test } from '../../src/playwright/index.ts'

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

test('the leader and a failure’s story have the user’s names @release', async ({ lab }) => {
  const sites = { 'EU (Paris)': 'kube-1, kube-2', Rome: '10.0.1.23' }
  await lab.open({ lab: 'raft', setup: { sites, roundTrips: '0.5ms', leaderIn: 'eu (paris)' } })
  await expect(lab).toHaveLeader({ withinMs: 5_000 })
  expect([await lab.leader(), await lab.leaderName()]).toEqual(['n1', 'kube-1'])
  await lab.dispatch({ crash: 'KUBE-1 10.0.1.23' })
  const failure = await expect(lab).toHaveLeader('kube-2').catch(String)
  expect(failure).toMatch(/up to it.*You crashed Rome and kube-1.*found/s)
  expect(failure?.split('it opens at')[0]).not.toMatch(/\bn\d/)
})

test('a strict check fails on nothing, and a failure gives the measured share @release', async ({ lab }) => {
  await expect(expect(lab).toBeLinearizable()).rejects.toThrow('nothing to check: no operation has ended')
  await expect(expect(lab).not.toSatisfy('c1#9 succeeded')).rejects.toThrow('the request c1#9 was not made')
  for (const server of ['n1', 'n2', 'n3']) await lab.crash(server)
  expect(await lab.read('x', { via: 'n4' })).toMatchObject({ status: expect.not.stringMatching('ok'), value: null })
  await lab.write('x = 5')
  await expect(expect(lab).toBeLinearizable()).rejects.toThrow(/no operation has succeeded.*c1 is Ada/s)
  await lab.visit('?lab=ring&sandbox')
  await lab.write('cart = tea')
  await expect(lab.runUntil('n1 holds no carts')).rejects.toThrow('did you mean cart?')
  await lab.dispatch({ join: 'n6' })
  await lab.runUntil('n6 is in the ring')
  await expect(expect(lab).toSatisfy('the join of n6 moves at most 25 percent of the keys')).rejects.toThrow(
    /\d+ of \d+ keys \([\d.]+%\) change an owner, counting every replica/,
  )
})

test('a lost write fails its own matcher, and is among the results', async ({ lab }) => {
  await lab.open({ lab: 'raft', servers: 3, script: [{ at: '0ms', do: { campaign: 'n1' } }] })
  await lab.runUntil('n1 is leader')
  await lab.dispatch({ isolate: 'n3' })
  await lab.write('x = 1', { via: 'n1' })
  await expect(lab).toHaveNoLostWrites()
  await lab.dispatch({ crash: 'n1 n2' })
  await lab.dispatch({ forceNewCluster: 'n3' })
  await lab.advance(2_000)
  await expect(lab).toHaveNoViolation()
  expect((await lab.findings('no violation')).loss?.note).toContain('but 1 acknowledged write is lost')
  await expect(expect(lab).toHaveNoLostWrites()).rejects.toThrow(/x = 1 was lost at/)
  expect((await lab.results())[0]).toMatchObject({ id: 'lost writes', grade: 'allowed' })
  await expect(lab).toHaveResults({ 'lost writes': { state: 'lost', value: 1 }, rules: { state: 'kept' } })
  await expect(expect(lab).toHaveResults({ 'lost writes': { value: 0 } })).rejects.toThrow('value 0, found 1')
  await expect(expect(lab).not.toHaveResults({ rule: { state: 'kept' } })).rejects.toThrow('did you mean rules?')
})

test('a misspelt sentence or verb gets the one that was meant, and nothing before it @release', async ({ lab }) => {
  await expect(lab.holds('n1 is dwon')).rejects.toThrow(/^“n1 is dwon” .* the nearest is “PROCESS is down”/)
  await expect(lab.dispatch({ confgure: {} })).rejects.toThrow(/^unknown verb “confgure”.*did you mean configure\?$/)
})

test('a damaged link rejects, unless the test is about that @release', async ({ lab, page }) => {
  await lab.crash('n2')
  const cut = (await lab.link()).slice(0, -30)
  await expect(lab.visit(cut)).rejects.toThrow(/^link: This link is damaged/)
  for (const kind of ['lesson', 'assignment', 'course'])
    await expect(lab.visit(`?paused#${kind}=1.a.AAAA`)).rejects.toThrow(/^link: .* damaged/)
  await lab.visit(cut, { ignore: ['link'] })
  await page.setContent(`<iframe src="${cut.replace(/(\?[^#]*)?#/, '?embed#')}"></iframe>`)
  await expect(Lab.inFrame(page.locator('iframe'))).rejects.toThrow(/^link: This link is damaged/)
})

test.describe('in the ring’s market', () => {
  test.use({ labQuery: '?lab=ring&sandbox=market' })

  test('the ten keys are there when a test begins @release', async ({ lab }) => {
    expect(await lab.state()).toMatchObject({ atMs: 1_800, playing: false })
    await lab.dispatch({ slow: 'n3 x 2' })
    for (const key of 'apples aubergine broccoli banana orange mango pepper corn lime tomato'.split(' '))
      expect((await lab.read(key)).value).toMatch(/^\dkg$/)
  })
})

const expecting = (...sentences: string[]) => ({ lab: 'raft', until: '1s', expect: sentences })

test('the matcher plays a scenario to its verdict @release', async ({ lab }) => {
  await expect(expect(lab).not.toMeetExpectations()).rejects.toThrow('expected an open scenario with “expect”')
  await lab.open(expecting('there is a leader', 'always n1 is up'))
  await expect(lab).toMeetExpectations()
  await lab.open(expecting('there is a leader', 'n1 is down'))
  await expect(expect(lab).toMeetExpectations()).rejects.toThrow(/met at .*: there is a leader\n {2}failed: n1 is down/)
  await lab.open(expecting('always n1 is down'))
  await expect(lab).not.toMeetExpectations()
  const sides = ['A', 'B'].map((name) => ({ name, lab: 'raft' }))
  const script = [{ at: '500ms', do: { write: 'x = 1' } }]
  await lab.open({ sides, script, until: '2s', expect: ['always n1 is up', 'all answers are the same'] })
  await expect(lab).toMeetExpectations()
  await lab.open({ sides, script, until: '2s', expect: ['not all answers are the same'] })
  await expect(lab).not.toMeetExpectations()
})

test('a ready-made scenario that the test has changed only warns @release', async ({ lab }, { annotations }) => {
  await lab.open('raft/leader-crash')
  for (const server of ['n1', 'n2', 'n3']) await lab.crash(server)
  await lab.advance(30_000)
  expect(annotations[0]?.description).toContain('the scenario’s expectation')
})

/** Its fixture ends after the page's. The failure is only accepted if it is that of the expectation. */
const unmet = test.extend<{ report: void }>({
  report: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads what a fixture needs from its first parameter.
    async ({}, provide, info) => {
      await provide()
      expect(info.errors).toMatchObject([{ message: expect.stringContaining('“always n1 is down” has failed') }])
      expect(info.errors[0]?.message).toContain("lab.read('x', { limitMs: 0 }) got no result")
      expect(info.attachments.map(({ name }) => name)).toContain('run.json')
      info.fail()
    },
    { auto: true },
  ],
})

unmet(
  'a strict test fails if an expectation of a scenario has failed, or if it takes no answer for an absent key',
  async ({ lab }) => {
    await lab.open(expecting('always n1 is down'))
    await lab.advance(2_000)
    expect((await lab.read('x', { limitMs: 0 })).value).toBeNull()
    await expect(lab).toHaveNoViolation()
  },
)

test.describe('without labStrict', () => {
  test.use({ labStrict: false })

  test('a failed expectation warns once @release', async ({ lab }, { annotations }) => {
    await lab.open(expecting('always n1 is down'))
    expect((await lab.advance(2_000)).expectations).toEqual([{ text: 'always n1 is down', ok: false, at: 0 }])
    await expect(lab).toHaveNoViolation()
    expect(annotations).toMatchObject([{ type: 'warning', description: expect.stringContaining('always n1 is down') }])
  })

  test('a check on nothing passes with a warning @release', async ({ lab }, { annotations }) => {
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
      expect(info.attachments.at(-1)).toMatchObject({
        name: expect.stringMatching(/^Why/),
        contentType: 'image/svg+xml',
      })
      info.fail()
    },
    { auto: true },
  ],
})

failing('a test that fails in one of Playwright’s own matchers has its run attached', async ({ lab }) => {
  await lab.dispatch({ cut: 'n4 n5 | others' })
  expect((await lab.write('x = 5', { via: 'n5' })).status).toBe('ok')
})
