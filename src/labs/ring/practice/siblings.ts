import { type Dice, listOf, mark, type Pose, upTo } from '../../../kit/index.ts'
import {
  descends,
  merge,
  NOTHING,
  valuesOf,
  type Versions,
  type VersionVector,
  write,
} from '../protocol/store/versions.ts'

const WRITERS = ['A', 'B', 'C']
const VALUES = ['latte', 'mocha', 'tea', 'cocoa', 'juice', 'water']

const entriesOf = (vector: VersionVector): number[] => WRITERS.map((id) => vector[id] ?? 0)
const vectorText = (vector: VersionVector): string => `[${entriesOf(vector).join(', ')}]`

/** Each write has seen its server's last one, and perhaps another. Each replica is left with one of them. */
function draw(dice: Dice, count: number, survivors: number) {
  const writes: { by: string; seen: VersionVector; made: Versions }[] = []
  for (const _ of upTo(count + dice.between(2, 5))) {
    const by = dice.pick(WRITERS)
    const other = writes.length > 0 && dice.chance(0.7) ? dice.pick(writes.slice(-3)).made : NOTHING
    const read = merge(writes.findLast((one) => one.by === by)?.made ?? NOTHING, other)
    writes.push({ by, seen: read.clock, made: write(read, read.clock, '', by, 0) })
  }
  const replicas = dice.some(writes.slice(-count - 1), count).map(({ by, seen }, i) => {
    const value = VALUES[i] ?? ''
    return { id: `n${i + 1}`, value, ...write({ clock: seen, siblings: [] }, seen, value, by, 0) }
  })
  const merged = replicas.reduce<Versions>(merge, NOTHING)
  return merged.siblings.length === survivors && { replicas, merged }
}

export const pose: Pose = (dice, difficulty) => {
  const survivors = dice.pick({ easy: [1, 2, 2], medium: [1, 2, 2, 2, 3], hard: [2, 2, 3] }[difficulty])
  const { replicas, merged } = dice.until(() => draw(dice, { easy: 3, medium: 4, hard: 6 }[difficulty], survivors))
  const kept = replicas.filter(({ value }) => valuesOf(merged).includes(value))
  const writer = dice.pick(WRITERS)
  const next = write(merged, merged.clock, '', writer, 0).clock
  const afterRead = `The context is ${vectorText(merged.clock)}, and a write through ${writer} makes it ${vectorText(next)}.`
  const newerThan = (one: Replica) => kept.find((other) => other !== one && descends(other.clock, one.clock))
  const why = replicas.map((one) => {
    const newer = newerThan(one)
    const own = `${one.id}’s ${vectorText(one.clock)}`
    return newer
      ? `${newer.id}’s ${vectorText(newer.clock)} is nowhere below ${own}, and replaces it.`
      : `Every other vector is below ${own} in some entry, so it survives.`
  })
  const rows = replicas.map(({ id, value, clock }, i) => ({
    name: id,
    cells: [{ text: value, hue: i + 1 }, ...entriesOf(clock).map(String)],
  }))
  return {
    text: 'Each replica holds one version of the same key. Its version vector counts the writes through the coordinators A, B and C. A client reads from all replicas.',
    assumptions:
      'As in Dynamo, a read drops each version that another supersedes, and returns the rest: one version, or several siblings. The client’s next write carries the context of that read. There have been no later writes.',
    figure: [{ type: 'table', hasServers: true, columns: ['Replica', 'Value', ...WRITERS], rows }],
    parts: [
      {
        id: 'survivors',
        type: 'set',
        picks: 'name',
        weight: 2,
        label: 'Whose versions does the read return?',
        options: replicas.map(({ id }) => id),
        right: kept.map(({ id }) => id),
        rule: 'A version replaces another only if it is at least as high in every entry. The sum of the entries decides nothing.',
        why,
      },
      {
        id: 'next',
        type: 'list',
        length: WRITERS.length,
        label: `The client then writes through ${writer}. What is the new vector, in the order A, B, C?`,
        right: entriesOf(next),
        rule: 'The context has the highest of each entry, and the coordinator adds one to its own.',
        why: afterRead,
      },
    ],
    asked: { through: writer },
    reasons: () => ({ marks: replicas.flatMap((one) => marksOf(one, newerThan(one), merged.clock)) }),
    story: () => storyOf(replicas, kept, afterRead),
  }
}

type Replica = Versions & { id: string; value: string }

/** The framed entries make up the context. */
function marksOf({ id, clock }: Replica, newer: Replica | undefined, context: VersionVector) {
  if (newer) return mark.note('bad', id, `replaced by ${newer.id}`)
  const highest = WRITERS.flatMap((by, i) => (clock[by] === context[by] ? mark.frame('accent', `${id} ${i + 2}`) : []))
  return [mark.note('ok', id, 'survives'), ...highest]
}

function storyOf(replicas: readonly Replica[], kept: readonly Replica[], afterRead: string) {
  const values = kept.map(({ value }) => value)
  const versions = replicas.map(({ id, value, clock }) => [id, `drink = ${value} [${Object.entries(clock).join(' ')}]`])
  return {
    speed: 0.03,
    until: '1s',
    setup: {
      config: {
        n: replicas.length,
        r: replicas.length,
        w: 1,
        sloppyQuorum: false,
        readRepair: false,
        antiEntropyInterval: '0s',
      },
      network: { latency: '15ms' },
      start: { versions: Object.fromEntries(versions) },
    },
    beats: [
      {
        tell: 'These are the versions of the question.',
        stage: { picture: 'copies' },
        next: 'Read from all',
        after: { read: 'drink', via: 'n1', as: 'all' },
      },
      {
        when: `all read ${values.length > 1 ? `${values.length} siblings` : values[0]}`,
        tell: `The read returns ${listOf(values)}.`,
        say: afterRead,
      },
    ],
  }
}
