import { plural, upTo } from '../../../kit/index.ts'
import type { Quorums } from './quorum-rules.ts'

export interface Drinks {
  old: string
  fresh: string
}

/** The sizes of a run, and the letter of the question's setting that has them. */
type Setting = Quorums & { name?: string }

const STAGE = { picture: 'copies', hide: ['promise', 'lag', 'sets', 'idle-clients'] }

const ids = (places: readonly number[]): string[] => places.map((i) => `n${i}`)
const without = (n: number, places: readonly number[]): number[] => upTo(n).filter((i) => !places.includes(i))
const opening = (name: string | undefined): string => (name ? `Setting ${name}: with` : 'With')

/** A fresh run in which all replicas hold the old drink, and then these things happen. */
const runOf = ({ r, w }: Quorums, { old }: Drinks, ...script: object[]) => ({
  run: { setup: { config: { r, w } }, script: [{ at: '0ms', do: { write: `drink = ${old}`, via: 'n1' } }, ...script] },
  stage: STAGE,
})

/** The network splits, and Ada writes the fresh drink on the near side. */
const writeBehindCut = (near: readonly string[], far: readonly string[], { fresh }: Drinks) => ({
  at: '70ms',
  do: [{ cut: `${near.join(' ')} | ${far.join(' ')}` }, { write: `drink = ${fresh}`, via: near[0], as: 'ada' }],
})

/** The worst case for a read: only W replicas get the write, and they answer last. The first is n1, beside Ada. */
export function readRun(setting: Setting, drinks: Drinks, holders: readonly number[]): object {
  const { n, r, w, name } = setting
  const near = ids(holders)
  const far = ids(without(n, holders))
  const drink = r + w > n ? drinks.fresh : drinks.old
  return {
    ...runOf(setting, drinks, writeBehindCut(near, far, drinks), {
      when: 'ada was written',
      do: [
        { heal: 'all' },
        ...near.map((id) => ({ slow: `${id} x 20` })),
        { read: 'drink', via: far[0], client: 'c2', as: 'ben' },
      ],
    }),
    when: `ben read ${drink}`,
    tell: `${opening(name)} W = ${w} and R = ${r}, the read returns the ${r + w > n ? 'new' : 'old'} value, ${drink}.`,
    say: `In the worst case, the write reaches only ${w} replicas, and the other ${n - w} ${far.length > 1 ? 'answer' : 'answers'} first. ${r + w > n ? 'The read waits for more than that.' : 'The read waits for no more.'}`,
  }
}

/** A write, and a read unless `r` is null, while these replicas are down. */
export function downRun(
  { n, r, w }: Omit<Quorums, 'r'> & { r: number | null },
  drinks: Drinks,
  down: readonly number[],
): object {
  const up = ids(without(n, down))
  const requests = [
    { size: w, as: 'ada', command: { write: `drink = ${drinks.fresh}` }, words: 'the write waits for W' },
    ...(r === null
      ? []
      : [{ size: r, as: 'ben', command: { read: 'drink', client: 'c2' }, words: 'the read waits for R' }]),
  ]
  const outcomeOf = (size: number, as: string) => {
    if (as === 'ada') return size <= up.length ? 'ada was written' : 'ada is unknown'
    return size <= up.length ? `ben read ${drinks.fresh}` : 'ben failed'
  }
  return {
    ...runOf(
      { n, r: r ?? n - w + 1, w },
      drinks,
      { at: '70ms', do: ids(down).map((crash) => ({ crash })) },
      ...requests.map(({ command, as }, i) => ({ at: `${70 + 120 * i}ms`, do: { ...command, via: up[0], as } })),
    ),
    when: requests.map(({ size, as }) => outcomeOf(size, as)).join(' and '),
    tell: `With ${plural(down.length, 'replica')} down, ${requests.map(({ size, words }) => `${words} = ${size} and ${size <= up.length ? 'gets them' : 'cannot get them'}`).join('; ')}.`,
    say: `Ada wants to replace ${drinks.old} with ${drinks.fresh}.`,
  }
}

/** The network splits so that one side has just W replicas, and each side writes. Ada is beside n1, and Ben beside n2. */
export function splitRun(setting: Setting, drinks: Drinks): object {
  const { n, w, name } = setting
  const others = upTo(n - w).map((i) => i + 1)
  const near = ids(without(n, others))
  const far = ids(others)
  return {
    ...runOf(setting, drinks, writeBehindCut(near, far, drinks), {
      at: '80ms',
      do: { write: 'drink = cola', via: far[0], client: 'c2', as: 'ben' },
    }),
    when: `ada was written and ben ${2 * w > n ? 'is unknown' : 'was written'}`,
    tell: `${opening(name)} W = ${w}, ${2 * w > n ? 'only one side of a cut confirms its write' : 'both sides of a cut confirm a write, and no replica has seen both'}.`,
  }
}

/** Nothing repairs a replica in the background. */
export const quorumStory = (n: number, beats: readonly object[]) => ({
  servers: n,
  speed: 0.08,
  until: '1s',
  setup: {
    config: {
      n,
      tokens: 1,
      versions: 'lastWrite',
      sloppyQuorum: false,
      readRepair: false,
      antiEntropyInterval: '0s',
      handoffInterval: '60s',
      replicaTimeout: '60ms',
      suspectFor: '1ms',
      requestTimeout: '100ms',
      clientTimeout: '140ms',
    },
    network: { latency: '15ms' },
    disk: { sync: '0.1ms' },
  },
  beats,
})
