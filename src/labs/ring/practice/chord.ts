import { type Dice, type Difficulty, mark, type Pose } from '../../../kit/index.ts'
import { fingersOf, fingerStarts, lookupPath, nameOf, successorOf } from '../protocol/chord/ids.ts'
import { spread } from './spread.ts'

const RINGS = {
  easy: { size: 16, nodes: 5, gap: 1, least: 2 },
  medium: { size: 32, nodes: 8, gap: 2, least: 3 },
  hard: { size: 64, nodes: 11, gap: 3, least: 4 },
}

/** On hard, a finger on the way points at the key's owner, and must not be taken. */
function draw(dice: Dice, difficulty: Difficulty) {
  const { size, nodes, gap, least } = RINGS[difficulty]
  const ids = spread(dice, size, nodes, gap)
  const from = dice.pick(ids)
  const key = dice.int(size)
  const path = lookupPath(from, key, ids, size)
  const owner = successorOf(key, ids)
  const tempts = difficulty !== 'hard' || path.slice(0, -1).some((id) => fingersOf(id, ids, size).includes(owner))
  return path.length >= least && owner !== from && owner !== key && tempts && { size, ids, from, key, path, owner }
}

/** From version 2, each right hop earns a share of the route's marks. */
export const pose: Pose = (dice, difficulty, version) => {
  const drawn = dice.until(() => draw(dice, difficulty))
  const { size, ids, from, key, path, owner } = drawn
  const fingers = fingerStarts(from, size).map((start, i) => ({
    id: `finger${i + 1}`,
    type: 'number' as const,
    label: `Finger ${i + 1} of node ${from}`,
    right: [successorOf(start, ids)],
    rule: `The fingers are the first nodes at or after the node’s id plus 1, 2, 4 and so on, modulo ${size}.`,
    why: `(${from} + ${1 << i}) mod ${size} = ${start}, and the first node from there is ${successorOf(start, ids)}.`,
  }))
  const hops = path.map((id, i) =>
    i === path.length - 1
      ? `Key ${key} lies between ${id} and its successor ${owner}, so ${owner} stores it.`
      : `Node ${id} has the fingers ${fingersOf(id, ids, size).join(', ')}. The last one before ${key} is ${path[i + 1]}.`,
  )
  const ring = {
    type: 'ring',
    size,
    servers: ids.map((at) => ({ at, hue: at === from ? 2 : 1 })),
    keys: [key],
  } as const
  const row = { name: `of ${from}`, cells: fingers.map(({ id }) => ({ blank: id })) }
  const table = {
    type: 'table',
    hasServers: false,
    columns: ['Finger', ...fingers.map((_, i) => `${i + 1}`)],
    rows: [row],
  } as const
  const aims = { name: 'aims at', cells: fingerStarts(from, size).map(String) }
  return {
    text: `A Chord ring has m = ${fingers.length}, so its ids run from 0 to ${size - 1}. Fill in the finger table of node ${from}. Then follow its lookup of key ${key}.`,
    assumptions:
      'All finger tables are correct, and finger 1 is the successor. A node passes a lookup to the finger that lies closest before the key, or to its successor if there is none. It uses no successor list.',
    figure: [ring, table],
    parts: [
      ...fingers,
      {
        id: 'route',
        type: 'list',
        picks: 'name',
        weight: fingers.length,
        label: `Which nodes does the lookup visit? Begin with ${from}, and end with the node that stores key ${key}.`,
        right: [...path, owner],
        rule: 'A lookup never jumps past the key. Only the last node before the key names its successor.',
        why: hops,
        isRoute: version > 1,
      },
    ],
    asked: { key: `${key}` },
    reasons: (missed) => ({
      figure: [ring, { ...table, rows: [aims, row] }],
      marks: missed.startsWith('finger')
        ? fingersOf(from, ids, size).flatMap((id) => (id === from ? [] : mark.arrow('accent', from, id)))
        : path.map((id, i) => mark.arrow('ok', id, path[i + 1] ?? owner)),
    }),
    story: () => storyOf(drawn, hops),
  }
}

function storyOf(
  { size, ids, from, key, path, owner }: Exclude<ReturnType<typeof draw>, false>,
  hops: readonly string[],
) {
  return {
    speed: 0.02,
    until: '1s',
    setup: {
      config: { protocol: 'chord', stabilizeInterval: '0s', peerTimeout: '50ms' },
      network: { latency: '15ms' },
      start: { size, servers: ids.join(' '), keys: `${key}` },
    },
    beats: [
      {
        before: { lookup: `${key}`, via: nameOf(from) },
        tell: hops[0],
        check: fingersOf(from, ids, size).map((id, i) => `finger ${i + 1} of ${nameOf(from)} is ${nameOf(id)}`),
      },
      ...path.slice(1).map((id, i) => ({ when: `the lookup has reached ${nameOf(id)}`, tell: hops[i + 1] })),
      {
        when: `the lookup of ${key} found ${nameOf(owner)}`,
        tell: `Node ${from} has its answer: ${owner}.`,
        check: [`the lookup took ${path.length - 1} hops`],
      },
    ],
  }
}
