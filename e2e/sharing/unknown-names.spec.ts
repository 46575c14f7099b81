import { expect, test } from '../../src/playwright/index.ts'

test('names that do not exist are refused with those that do, in questions, matchers and commands @release', async ({
  lab,
}) => {
  await expect(lab.holds('not n9 is up')).rejects.toThrow(
    /no process called n9 in “not n9 is up”; expected one of n1, n2/,
  )
  await expect(lab.holds('not violation of "Election safety"')).rejects.toThrow('expected one of Election Safety')
  await expect(lab.holds('not wirte succeeded')).rejects.toThrow('no operation called wirte')
  await expect(lab.runUntil('not n9 is up')).rejects.toThrow('no process called n9')
  // A typing mistake proves nothing, whether it must hold or not.
  const { message } = await expect(lab)
    .not.toSatisfy('n9 is up')
    .then(
      () => new Error('it passed'),
      (error: Error) => error,
    )
  expect(message).toContain('no process called n9')

  const dispatch = (command: object) => lab.dispatch(command)
  await expect(dispatch({ type: 'fire', process: 'n1', timer: 'elction' })).rejects.toThrow('expected one of election')
  await expect(dispatch({ type: 'krash', process: 'n1' })).rejects.toThrow('krash: there is no such command')
  const config = { electionTimeoutMin: 900_000 }
  await expect(dispatch({ type: 'configure', config })).rejects.toThrow(
    'configure.electionTimeoutMin: the least must not be above the most, 300 ms',
  )
  expect((await lab.state()).commands).toEqual([])
})

test('a server that joins later may be named before it is there @release', async ({ lab }) => {
  const script = [{ at: '500ms', do: { join: 'n4' } }]
  await lab.open({
    format: 1,
    lab: 'ring',
    title: 'A newcomer',
    seed: 1,
    servers: 3,
    script,
    expect: ['n4 holds no x'],
    until: '5s',
  })
  expect(await lab.holds('n4 holds no x')).toBe(false)
  expect(await lab.reaches('n4 holds no x', { limitMs: 1_000 })).toBe(true)
  await expect(lab.page.locator('[data-server]')).toHaveCount(4)
})

test('an unknown lab, scenario or option fails with the nearest match @release', async ({ lab }) => {
  await expect(lab.open('raft/votes-twise')).rejects.toThrow('did you mean raft/votes-twice?')
  await expect(lab.open({ lab: 'gosip' })).rejects.toThrow('did you mean gossip?')
  await expect(lab.open('raft/votes-twice', { sead: 7 } as never)).rejects.toThrow('did you mean seed?')
  for (const [query, words] of [
    ['?scenario=raft/votes-twise', 'did you mean raft/votes-twice?'],
    ['?lab=gosip&sandbx&servers=99', /did you mean gossip\?\nservers: expected .*\nsandbx: .*did you mean sandbox\?/],
    ['?embed&lab=gosip', 'did you mean gossip?'],
  ] as const)
    await expect(lab.visit(query)).rejects.toThrow(words)
  await lab.visit('?lab=ping&paused&token=1', { ignore: ['token'] })
  expect(await lab.state()).toMatchObject({ lab: 'ping', playing: false })
})
