import { expect, it } from 'vitest'
import { ms } from '../../../../base/units.ts'
import { defaultSetup, freshRun } from '../../../../features/definition/setup.ts'
import { linksBetween } from '../../../../features/script/script-command.ts'
import { recorders } from '../../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../../engine/timeline/timeline.ts'
import { viewWorld } from '../../../../engine/worker/world-view.ts'
import type { World } from '../../../../kernel/types.ts'
import { lab } from '../../lab.ts'
import type { Raft } from '../../types.ts'
import { sizeControl } from '../../view-model/cluster-size.ts'
import { observe } from '../../view-model/observe.ts'
import { askAt, invoke } from '../../view-model/requests.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { cellWords, dataWords, rowsOf } from '../../view/sandbox/rows.ts'
import { distinctHues, termHue } from '../../view-model/term-hue.ts'

function cluster() {
  const timeline = new Timeline(lab, freshRun(lab, defaultSetup(lab, 1, 5)), { recorders })
  const world = () => timeline.world as World<Raft>
  const view = () => observe(world(), {})
  const wait = () => timeline.seek(world().now + ms(1000))
  const write = (value: string, at = view().leader as string) => {
    timeline.act(invoke(`c${at.slice(1)}`, { type: 'put', key: 'x', value }, at))
    wait()
  }
  const linksOf = (id: string) =>
    linksBetween(
      [id],
      world()
        .ids('server')
        .filter((other) => other !== id),
      world(),
    )
  /** Writes at a leader that is cut off, and heals after the next election. Returns that server. */
  const lose = (value: string) => {
    const old = view().leader as string
    timeline.act({ type: 'cut', links: linksOf(old) })
    write(value, old)
    timeline.act({ type: 'mend', links: linksOf(old) })
    wait()
    return old
  }
  wait()
  return { view, write, lose, linksOf, timeline, wait, world }
}

it('terms that are on stage together have different hues, and the earlier one keeps its own', () => {
  expect(termHue(8)).toBe(termHue(3))
  const hueOf = distinctHues([8, 3, 1], [13, 6, 18, 23])
  expect(new Set([1, 3, 6, 8, 13, 18, 23].map(hueOf)).size).toBe(7)
  expect([1, 3].map(hueOf)).toEqual([1, 3].map(termHue))
})

it('eight terms keep apart, and the first five keep their hues', () => {
  const terms = [1, 2, 3, 4, 5, 6, 7, 8]
  const hues = terms.map(distinctHues(terms, []))
  expect(new Set(hues).size).toBe(8)
  expect(hues).not.toContain(0)
  expect(hues.slice(0, 5)).toEqual(terms.slice(0, 5).map(termHue))
})

it('a server names only the write that it lost last, with its row, until the next write', () => {
  const { view, write, lose } = cluster()
  const erased = () => view().servers.flatMap(({ id, erased: own }) => own.map((one) => ({ id, ...one })))
  const first = lose('5')
  expect(erased()).toMatchObject([{ id: first, index: 2, text: 'x ← 5' }])
  const second = lose('10')
  expect(erased()).toMatchObject([{ id: second, index: 3, text: 'x ← 10' }])
  write('11')
  expect(erased()).toEqual([])
})

it('only the leader has confirmers, and they are a majority', () => {
  const { servers, leader } = cluster().view()
  const confirming = servers.filter(({ confirmers }) => confirmers.length > 0)
  expect(confirming.map(({ id }) => id)).toEqual([leader])
  expect(confirming[0]?.confirmers.length).toBeGreaterThanOrEqual(3)
})

it('Ada or Ben makes a request to a server, and goes there first', () => {
  const { view, linksOf, timeline } = cluster()
  const asked = (id: string) => askAt(view(), viewWorld(lab, timeline.world, []), id, { type: 'get', key: 'x' })
  const askers = () => view().servers.map(({ id }) => asked(id).inputs.client)
  expect(askers()).toEqual(['c1', 'c1', 'c1', 'c4', 'c4'])
  expect(asked('n1').commands.map(({ type }) => type)).toEqual(['invoke'])
  expect(asked('n2').commands[0]).toEqual({ type: 'move', process: 'c1', beside: 'n2' })
  timeline.act({ type: 'cut', links: linksOf('n1') })
  expect(askers()).toEqual(['c1', 'c4', 'c4', 'c4', 'c4'])
})

it('long logs show their last rows, and the first at which they differ', () => {
  const { view, write, timeline } = cluster()
  const indexes = () => rowsOf(view(), { most: 4, rowStep: 26 }, false).map(({ index }) => index)
  write('1')
  expect([view().fork, indexes()]).toEqual([null, [1, 2]])
  const absent = view().servers.find(({ role }) => role === 'follower')?.id as string
  timeline.act({ type: 'crash', process: absent })
  for (const value of '234567') write(value)
  expect(indexes()).toEqual([3, 6, 7, 8])
  expect(
    view()
      .servers.map(({ id, atFork }) => atFork?.text ?? id)
      .toSorted(),
  ).toEqual([absent, ...Array(4).fill('x ← 2')])
})

it('all data boxes begin with the key on which the servers differ, and say who is behind', () => {
  const [server] = cluster().view().servers as [ServerView]
  const having = (keys: string) => ({
    ...server,
    lastApplied: keys.length,
    store: keys.split('').map((key) => [key, '1'] as const),
  })
  const boxes = (docked: string, ...stores: string[]) => {
    const servers = stores.map(having)
    return servers.map(dataWords(servers, docked, true)).map(({ lines }) => lines.map(([full]) => full).join(' / '))
  }
  expect(boxes('a', '', '')).toEqual(['', ''])
  expect(boxes('b', 'abc', 'abc')).toEqual(Array(2).fill('b = 1 / a = 1, c = 1'))
  expect(boxes('a', 'ab', 'abc')).toEqual(['c: none / behind', 'c = 1 / a = 1, b = 1'])
  expect(boxes('a', 'a', 'b')).toEqual(['a = 1', 'a: none / differs'])
})

it('a long entry keeps its key, except in a narrow cell', () => {
  const last = (text: string, width: number) => cellWords(text, false, width).at(-1)
  expect([128, 40].map((width) => last('pet = hippopotamus', width))).toEqual(['pet = hippopotamus', 'hippopotamus'])
  expect(last('temperature = 21', 128)).toBe('temp… = 21')
  expect(cellWords('add n6 (learner)', false, 128).slice(1)).toEqual(['learner n6', 'learner', '(n6)'])
})

it('the size control shrinks the cluster to one server and grows it to nine, without an election or a loss', () => {
  const { view, write, timeline, wait, world } = cluster()
  const control = () => sizeControl(view(), viewWorld(lab, world(), []))
  write('7')
  const term = view().servers[0]?.term
  for (const size of [4, 3, 2, 1, 2, 3, 4, 5, 6, 7, 8, 9]) {
    const option = control().options.find(({ value }) => value === `${size}`)
    expect(option?.disabled ?? null).toBeNull()
    for (const command of option?.commands ?? []) timeline.act(command)
    expect(control().value).toBe(`${size}`)
    wait()
    expect(view().membership?.config.voters).toHaveLength(size)
  }
  expect(view().servers.map((one) => [one.term, one.store])).toEqual(
    Array.from({ length: 9 }, () => [term, [['x', '7']]]),
  )
  timeline.act({ type: 'crash', process: view().leader as string })
  expect(control().options.filter(({ disabled }) => !disabled)).toEqual([])
})

it('a write stays in view through nine elections, and no two of their terms share a hue or are grey', () => {
  const { view, write, timeline, wait } = cluster()
  write('1')
  for (let i = 0; i < 9; i++) {
    timeline.act({ type: 'fire', process: view().leader === 'n1' ? 'n2' : 'n1', timer: 'election' })
    wait()
  }
  const rows = rowsOf(view(), { most: 3, rowStep: 26 }, true)
  expect(rows.map(({ from, index }) => `${from}-${index}`)).toEqual(['1-1', '2-2', '3-10', '11-11'])
  const hues = new Set(view().servers[0]?.recent.map(({ hue }) => hue))
  expect([hues.size, hues.has(0)]).toEqual([10, false])
})
