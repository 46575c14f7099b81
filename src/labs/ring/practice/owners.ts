import { type Dice, type Difficulty, listOf, mark, type Pose, upTo } from '../../../kit/index.ts'
import { placeOfPosition } from '../protocol/store/positions.ts'
import { clockwise, presentCircle } from '../protocol/store/view.ts'
import { spread } from './spread.ts'

const SIZE = 100

type Token = { name: string; at: number; hue: number }

const positionsOf = (tokens: readonly Token[], id: string) =>
  tokens.filter(({ name }) => name === id).map(({ at }) => at)

/** The first servers of a key's preference list, by the engine's placement. */
function holders(tokens: readonly Token[], key: number, copies = 1): string[] {
  const members = tokens.map(({ name }) => {
    const places = positionsOf(tokens, name).map((at) => placeOfPosition(at, SIZE))
    return [name, { tokens: places, status: 'normal', rack: null, version: 1 }] as const
  })
  const circle = presentCircle(Object.fromEntries(members))
  return [...clockwise(circle, placeOfPosition(key, SIZE), copies, { labVersion: Infinity })]
}

const walkFrom = (tokens: readonly Token[], key: number) => [
  ...tokens.filter(({ at }) => at >= key),
  ...tokens.filter(({ at }) => at < key),
]

/** The position at which a key's walk first meets each server. */
const firstMet = (tokens: readonly Token[], key: number): number[] =>
  walkFrom(tokens, key).flatMap((one, _, all) => (one === all.find(({ name }) => name === one.name) ? one.at : []))

/** Beyond easy, a key lies after the last server or right on one. On hard, the walk for copies meets a server twice. */
function draw(dice: Dice, difficulty: Difficulty, moves: number | null) {
  const count = difficulty === 'easy' ? 4 : 5
  const hues = dice.some([...upTo(count + 1), ...(difficulty === 'hard' ? upTo(count) : [])])
  // The newcomer's arc needs room for the keys that move.
  const room = 9 * ((moves ?? 1) - 1)
  const after = spread(dice, SIZE - room, hues.length, 7).map((at, i) => ({
    name: `n${hues[i]}`,
    at: i < hues.indexOf(count + 1) ? at : at + room,
    hue: hues[i] ?? 0,
  }))
  const joiner = after[hues.indexOf(count + 1)] as Token
  const before = after.filter((one) => one !== joiner)
  const keys = spread(dice, SIZE, difficulty === 'easy' ? 6 : 8, 8)
  if (moves !== null && keys.filter((key) => walkFrom(after, key)[0] === joiner).length !== moves) return false
  const [first = 0, second = 0] = dice.some(keys, 2)
  const isEdge = before.every(({ at }) => at < first) || before.some(({ at }) => at === first)
  const met = walkFrom(before, second).map(({ name }) => name)
  const repeats = new Set(met.slice(0, 3)).size < 3
  if (!{ easy: true, medium: isEdge, hard: isEdge && repeats }[difficulty]) return false
  const moved = keys.filter((key) => holders(after, key)[0] !== holders(before, key)[0])
  const ids = upTo(count).map((i) => `n${i}`)
  return moved.length > 0 && moved.length < keys.length && { ids, before, after, joiner, keys, first, second, moved }
}

const RULE = 'A key belongs to the first server at or after its position. After 99 comes 0.'

type Drawn = Exclude<ReturnType<typeof draw>, false>

/** From version 2, one to three keys move. */
export const pose: Pose = (dice, difficulty, version) => {
  const moves = version > 1 ? dice.between(1, 3) : null
  const drawn = dice.until(() => draw(dice, difficulty, moves))
  const { ids, before, after, joiner, keys, first, second, moved } = drawn
  const meets = (tokens: readonly Token[], key: number) =>
    `Clockwise from ${key}, the first server is ${holders(tokens, key)[0]}, at ${walkFrom(tokens, key)[0]?.at}`
  const owner = (id: string, key: number) =>
    ({
      id,
      type: 'choice',
      picks: 'name',
      word: `key ${key}`,
      positions: firstMet(before, key),
      label: `Who owns key ${key} before the join?`,
      options: ids,
      right: holders(before, key),
      rule: RULE,
      why: `${meets(before, key)}.`,
    }) as const
  const servers = after.map((one) => (one === joiner ? { ...one, isJoining: true } : one))
  const ring = { type: 'ring', size: SIZE, keys, servers } as const
  return {
    text: `${ids.length} servers share a ring by consistent hashing${difficulty === 'hard' ? ', with two virtual nodes each' : ''}. The squares are keys, named after their positions. Then ${joiner.name} joins with one position, at ${joiner.at}.`,
    assumptions: `Keys look for servers clockwise, starting at their own position.${difficulty === 'hard' ? ' Copies go to the next different servers.' : ''}`,
    figure: [ring],
    parts: [
      owner('owner', first),
      difficulty === 'hard' ? copiesOf(drawn) : owner('secondOwner', second),
      {
        id: 'moved',
        type: 'set',
        picks: 'key',
        weight: 2,
        label: `Which keys get a new owner when ${joiner.name} joins?`,
        options: keys.map(String),
        right: moved,
        rule: 'A newcomer takes the keys after the server before it, up to its own position. No other key moves.',
        why: keys.map((key) => `${meets(after, key)}, so that key ${moved.includes(key) ? 'moves' : 'stays'}.`),
      },
    ],
    asked: { joins: `${joiner.at}` },
    reasons: () => ({
      figure: [{ ...ring, hasArcs: true }],
      marks: moved.map((key) => mark.arrow('ok', `key ${key}`, joiner.at)),
    }),
    story: () => storyOf(drawn),
  }
}

function copiesOf({ ids, before, second }: Drawn) {
  const order = holders(before, second, ids.length)
  const why = (id: string) =>
    `Clockwise from ${second}, the ${ORDINALS[order.indexOf(id)]} different server is ${id}, at ${walkFrom(before, second).find(({ name }) => name === id)?.at}, so it holds ${order.indexOf(id) < 3 ? 'a' : 'no'} copy.`
  return {
    id: 'copies',
    type: 'set',
    picks: 'name',
    word: 'copy',
    positions: firstMet(before, second),
    label: `If each key had three copies, who would hold key ${second} before the join?`,
    options: ids,
    right: order.slice(0, 3).toSorted(),
    rule: 'Copies go to the first three different servers clockwise. A second position of the same server is skipped.',
    why: ids.map(why),
    worked: order.map(why),
  } as const
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth']

function storyOf({ ids, before, after, joiner: { name, at }, keys, first, second, moved }: Drawn) {
  const owners = (tokens: readonly Token[]) => keys.map((key) => `${holders(tokens, key)[0]} owns ${key}`)
  return {
    speed: 0.05,
    until: '2s',
    setup: {
      config: { n: 1, r: 1, w: 1, gossipInterval: '20ms', antiEntropyInterval: '0s' },
      network: { latency: '15ms' },
      start: {
        size: SIZE,
        servers: Object.fromEntries(ids.map((id) => [id, positionsOf(before, id).join(' ')])),
        keys: keys.join(' '),
      },
    },
    beats: [
      {
        tell: `Key ${first} belongs to ${holders(before, first)[0]}, and key ${second} to ${holders(before, second)[0]}.`,
        say: RULE,
        stage: { picture: 'ring', hide: ['clients', 'middle'] },
        check: owners(before),
        next: `Let ${name} join`,
        after: [{ join: name }, { moveToken: name, to: `${at}` }],
      },
      {
        when: `${name} is in the ring and all servers know the same ring`,
        tell: `${name} has taken ${listOf(moved.map(String))}. No other key has moved.`,
        check: owners(after),
      },
    ],
  }
}
