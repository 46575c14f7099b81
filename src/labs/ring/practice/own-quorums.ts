import type { OwnNumbers } from '../../../kit/index.ts'
import { readsMeetText, writesMeetText } from './quorum-rules.ts'

const MAX_REPLICAS = 1000

export const ownQuorums: OwnNumbers = {
  label: 'What do these quorums promise?',
  limits: `Up to ${MAX_REPLICAS} replicas.`,
  fields: [
    { name: 'n', label: 'N: replicas', says: '', example: '5', size: 'short' },
    { name: 'w', label: 'W: a write waits for', says: '', example: '2', size: 'short' },
    { name: 'r', label: 'R: a read waits for', says: '', example: '4', size: 'short' },
  ],
  solve(given) {
    const n = given.field('n').integer(1, MAX_REPLICAS)
    const w = given.field('w').integer(1, n)
    const r = given.field('r').integer(1, n)
    return {
      findings: [
        {
          title: r + w > n ? 'Every read meets every confirmed write' : 'A read can miss a confirmed write',
          text: `${readsMeetText({ n, r, w })} With this W, the smallest safe R is ${n - w + 1}. With this R, the smallest safe W is ${n - r + 1}.`,
        },
        {
          title: 2 * w > n ? 'Any two writes share a replica' : 'Two writes can miss each other',
          text: `${writesMeetText({ n, r, w })} The smallest safe W is ${Math.floor(n / 2) + 1}.`,
        },
        {
          title: `Reads and writes both work with ${n - Math.max(r, w)} down`,
          text: `Writes work with N − W = ${n - w} down, and reads with N − R = ${n - r}.`,
        },
      ],
    }
  },
}
