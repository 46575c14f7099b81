import { ms, type StartModel } from '../../../../kit/index.ts'
import type { RingStart } from '../../protocol/store/positions.ts'
import type { Ring } from '../../types.ts'
import { chordFindings, fingersInStore, lookupFrom } from './chord-findings.ts'
import { placementFindings, whatMoves } from './placement-findings.ts'
import { LIMITS, read, write } from './read.ts'
import { hintFindings, readFindings } from './read-findings.ts'
import { nextWrite, versionFindings, violations } from './version-findings.ts'
import { DEFAULT_CONFIG } from '../../protocol/config.ts'

/** Without positions, there are as many servers as the versions name, and at least three. */
const countOf = ({ servers, versions }: RingStart): number =>
  servers.length || Math.max(3, ...versions.map(({ server }) => Number(server.slice(1))))

export const model: StartModel<Ring, RingStart> = {
  says: 'Place servers and keys on a ring by number, or give the versions that the replicas hold.',
  limits: `At most 65,536 positions, ${LIMITS.servers} servers with ${LIMITS.tokens} positions each, ${LIMITS.keys} keys, and ${LIMITS.versions} versions on a server.`,
  maxServers: LIMITS.servers,
  fields: [
    {
      name: 'size',
      label: 'Size of the ring',
      says: 'The number of positions, such as 100, 0–99, 2^9 or 9 bits. The default is 100, and 64 in Chord.',
      size: 'short',
    },
    {
      name: 'servers',
      label: 'Servers at',
      says: 'One position for each server. Outside Chord, “n1: 10 55, n2: 30 80” gives virtual nodes.',
      placeholder: '10 35 60',
    },
    { name: 'keys', label: 'Keys at', says: 'Positions, with or without names: “41, apple: 7”. Optional.' },
    {
      name: 'versions',
      label: 'Versions',
      says: 'A row for each replica: a value with its vector or timestamp, such as “n1: latte [2,1,0] | tea [0,0,1]” or “n1: x = latte t=5”. Optional, and not in Chord.',
      size: 'lines',
    },
  ],
  examples: [
    { label: 'Servers and keys', start: { size: 64, servers: '4 15 28 41 52', keys: '9 28 35 60' } },
    { label: 'Version vectors', start: { versions: { n1: 'latte [2,0,0]', n2: 'mocha [2,1,0]', n3: 'tea [1,0,1]' } } },
    { label: 'Timestamps', start: { versions: { n1: 'mocha t=7', n2: 'mocha t=7', n3: 'latte t=4' } } },
  ],
  read(given, context) {
    const start = read(given, context)
    const { r, w } = context.config
    const n = start.servers.length === 0 ? countOf(start) : context.config.n
    return Math.max(r, w) > n
      ? given.field('versions').refuse(`there are ${n} replicas, but R = ${r} and W = ${w}; add rows, or lower R and W`)
      : start
  },
  write,
  servers: countOf,
  config(start) {
    const [first] = start.versions
    return {
      layout: 'ring',
      tokens: 1,
      ...(start.servers.length === 0 && { n: countOf(start) }),
      ...(first && { versions: typeof first.version === 'number' ? 'lastWrite' : 'siblings' }),
    }
  },
  violations,
  questions: [whatMoves, nextWrite],
  assumes: () => 'no server has counted a write twice after losing its disk',
  inputsFor: ({ versions: [first] }) => (first ? { picture: 'copies', followed: first.key } : {}),
  dialogFor: ({ protocol }) => (protocol === 'chord' ? CHORD_DIALOG : { base: QUIET_STORE }),
  findings: (start, context) =>
    context.config.protocol === 'chord'
      ? chordFindings(start)
      : [
          ...placementFindings(start, context),
          ...fingersInStore(start),
          ...versionFindings(start),
          ...hintFindings(start, context),
          ...readFindings(start, context),
        ],
}

/** One copy of each key, quick joins, and no background repair that would erase the given differences. */
const QUIET_STORE = {
  ...DEFAULT_CONFIG,
  n: 1,
  r: 1,
  w: 1,
  sloppyQuorum: false,
  gossipInterval: ms(40),
  antiEntropyInterval: 0,
}

const CHORD_DIALOG = {
  says: 'Give the ids of the nodes and keys. The nodes start as a stable ring.',
  limits: `At most m = 16, ${LIMITS.servers} nodes and ${LIMITS.keys} keys.`,
  fields: [
    { name: 'size', label: 'Number of ids', says: 'A power of two, such as 64, 2^6 or m = 6.', size: 'short' },
    { name: 'servers', label: 'Nodes', says: 'Their ids, in any order. 0x3A is hexadecimal.' },
    { name: 'keys', label: 'Keys', says: 'Their ids. Optional.' },
  ],
  examples: [
    {
      label: 'The paper’s ring',
      start: { size: 'm = 6', servers: '1 8 14 21 32 38 42 48 51 56', keys: '10 24 30 38 54' },
    },
  ],
  questions: [lookupFrom],
  opens: { speed: 0.03 },
  base: { ...DEFAULT_CONFIG, protocol: 'chord', stabilizeInterval: 0, peerTimeout: ms(80) },
} as const
