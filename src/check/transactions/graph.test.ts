import * as fc from 'fast-check'
import { isDeepStrictEqual } from 'node:util'
import { describe, expect, it } from 'vitest'
import { cyclicPart } from './cyclic-part.ts'
import {
  commonName,
  type Edge,
  excludes,
  findCycle,
  type Graph,
  graphOf,
  KINDS,
  LEVELS,
  nameOf,
  shortestCycle,
} from './graph.ts'
import { runsOf } from '../../kit/testing/sample.testing.ts'

/** `T1 rw x T2, T2 ww x T1`; `rw!` is over a condition. */
function edgesOf(text: string): Edge[] {
  return text.split(', ').map((words) => {
    const [from, kind, key, to] = words.split(' ') as [string, string, string, string]
    const condition = kind.endsWith('!')
    return { from, to, kind: kind.replace('!', '') as Edge['kind'], key, ...(condition && { condition }) }
  })
}

const found = (text: string, level = 'serializable'): string => {
  const cycle = findCycle(graphOf(edgesOf(text)), { level: level as 'serializable' })
  return cycle === null ? 'none' : `${cycle.name}, ${commonName(cycle)}`
}

describe('the dependency graph', () => {
  it.each([
    ['T1 ww x T2, T2 ww y T1', 'G0, dirty write'],
    ['T1 wr x T2, T2 wr y T1', 'G1c, circular information flow'],
    ['T1 rw x T2, T2 ww x T1', 'G-single, lost update'],
    ['T1 rw x T2, T2 wr y T1', 'G-single, read skew'],
    ['T1 rw x T2, T2 wr x T1', 'G-single, non-repeatable read'],
    ['T1 rw x T2, T2 rw y T1', 'G2-item, write skew'],
    ['T1 rw! x T2, T2 rw! x T1', 'G2, phantom'],
    ['T1 rw x T2, T2 wr y T3, T3 rw z T4, T4 wr w T1', 'G-nonadjacent, long fork'],
    ['T1 ww x T2, T2 wr x T3, T1 rw y T3', 'none'],
  ])('names %s', (text, name) => expect(found(text)).toBe(name))

  it('names the worst cycle, and the shortest of its kind', () => {
    const edges = edgesOf('a rw x b, b rw y a, a ww x c, c ww x d, d ww x a, c wr y a, d ww z c')
    expect(findCycle(graphOf(edges))?.edges.map(({ from }) => from)).toEqual(['c', 'd'])
  })

  it('counts real time for strict serializability alone', () => {
    const text = 'T1 rt - T2, T2 rw x T1'
    expect(found(text)).toBe('none')
    expect(found(text, 'strict-serializable')).toBe('G-single, read skew')
  })

  it('allows at each level what it allows by locks and by versions', () => {
    const all = ['G0', 'G1a', 'G1b', 'G1c', 'G-single', 'G-single!', 'G-nonadjacent', 'G2-item', 'G2!', 'G0 rt']
    const allowed = (level: (typeof LEVELS)[number], method: 'locks' | 'versions'): string =>
      all
        .filter((word) => {
          const name = word.replace(/!| rt/, '') as 'G0'
          return !excludes(level, { name, condition: word.includes('!'), realTime: word.includes('rt') }, method)
        })
        .join()
    expect(allowed('read-uncommitted', 'locks')).toBe(all.slice(1).join())
    expect(allowed('read-committed', 'versions')).toBe(all.slice(4).join())
    expect(allowed('repeatable-read', 'locks')).toBe('G-single!,G2!,G0 rt')
    expect(allowed('repeatable-read', 'versions')).toBe('G2-item,G2!,G0 rt')
    expect(allowed('snapshot-isolation', 'locks')).toBe('G2-item,G2!,G0 rt')
    expect(allowed('serializable', 'locks')).toBe('G0 rt')
    expect(allowed('strict-serializable', 'versions')).toBe('')
  })
})

const edge = fc
  .record({ from: fc.nat(5), to: fc.nat(5), kind: fc.constantFrom('ww', 'wr', 'rw', 'rt'), condition: fc.boolean() })
  // Time has no cycles.
  .filter(({ from, to, kind }) => from !== to && (kind !== 'rt' || from < to))
  .map(({ condition, ...rest }): Edge => (condition && rest.kind === 'rw' ? { ...rest, condition } : rest))
const search = fc.record({ level: fc.constantFrom(...LEVELS), method: fc.constantFrom('locks', 'versions') })

/** Every cycle that visits no transaction twice, by trying all paths. */
function everyCycle(graph: Graph, path: Edge[] = []): Edge[][] {
  const last = path.at(-1)
  const ways = last === undefined ? [...graph.values()].flat() : (graph.get(last.to) ?? [])
  return ways.flatMap((way) => {
    if (path.some(({ to }) => to === way.to)) return []
    const longer = [...path, way]
    return way.to === longer[0]?.from ? [longer] : everyCycle(graph, longer)
  })
}

const ORDER = ['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item', 'G2']

describe('a search for cycles', () => {
  it('agrees with one that tries all paths', async () => {
    await fc.assert(
      fc.property(fc.array(edge, { maxLength: 12 }), search, (edges, { level, method }) => {
        const graph = graphOf(edges)
        const excluded = everyCycle(graph).filter((cycle) => excludes(level, nameOf(cycle), method))
        const rank = (cycle: readonly Edge[]): number => {
          const { name, condition, realTime } = nameOf(cycle)
          return 1000 * Number(realTime) + 100 * ORDER.indexOf(name) + 10 * Number(condition) + cycle.length
        }
        const cycle = findCycle(graph, { level, method })
        expect(cycle === null ? Infinity : rank(cycle.edges)).toBe(Math.min(Infinity, ...excluded.map(rank)))
      }),
      { numRuns: runsOf(300) },
    )
  })

  it('finds each kind, also beside worse ones, and in the cyclic part of the graph', async () => {
    await fc.assert(
      fc.property(fc.array(edge, { maxLength: 12 }), fc.constantFrom(...KINDS), (edges, kind) => {
        const graph = graphOf(edges)
        const rank = (cycle: readonly Edge[] | null): number => (cycle === null ? Infinity : cycle.length)
        const isOne = (cycle: Edge[]): boolean => isDeepStrictEqual(nameOf(cycle), kind)
        const lengths = everyCycle(graph).filter(isOne).map(rank)
        const cycle = shortestCycle(graph, kind)
        if (cycle === null || isOne(cycle)) expect(rank(cycle)).toBe(Math.min(Infinity, ...lengths))
        expect(rank(shortestCycle(cyclicPart(graph, kind), kind))).toBe(rank(cycle))
      }),
      { numRuns: runsOf(300) },
    )
  })

  it('finds with the last transaction what it finds in the whole graph', async () => {
    await fc.assert(
      fc.property(fc.array(edge, { maxLength: 12 }), search, (edges, how) => {
        let first = null
        for (let id = 0; id < 6 && first === null; id++) {
          const graph = graphOf(edges.filter(({ from, to }) => Number(from) <= id && Number(to) <= id))
          first = findCycle(graph, { through: id, ...how })
          expect(first === null).toBe(findCycle(graph, how) === null)
        }
      }),
      { numRuns: runsOf(150) },
    )
  })
})
