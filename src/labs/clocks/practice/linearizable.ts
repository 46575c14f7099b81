import { type Dice, type Difficulty, type Pose, upTo } from '../../../kit/index.ts'
import { judged, LEGEND, type Operations, shown } from './histories.ts'

const LAST = 19
const VALUES = ['0', '1', '2', '3']

/** A linearizable history with three writes. Operations start at even times and end at odd ones, so none just touch. */
function drawHistory(dice: Dice, processes: number) {
  const operations = upTo(processes).flatMap((number) => {
    const times: [number, number][] = []
    for (let start = dice.pick([0, 0, 2, 4]); start < LAST - 2 && times.length < (processes > 3 ? 2 : 3);) {
      const end = Math.min(LAST, start + dice.pick([3, 3, 5, 5, 7, 11]))
      times.push([start, end])
      start = end + dice.pick([1, 1, 3])
    }
    return times.map((time) => ({ process: `P${number}`, key: 'x', value: '', time, point: dice.between(...time) }))
  })
  const writes = dice.some(operations, 3)
  let value = '0'
  for (const one of operations.toSorted((a, b) => a.point - b.point)) {
    if (writes.includes(one)) value = `${writes.indexOf(one) + 1}`
    one.value = value
  }
  return operations.map((one) => ({ ...one, type: writes.includes(one) ? ('write' as const) : ('read' as const) }))
}

/** On hard, a value fits the writes, and only the other reads rule it out. */
function draw(dice: Dice, difficulty: Difficulty, holds: boolean) {
  const drawn = drawHistory(dice, { easy: 2, medium: 3, hard: 4 }[difficulty])
  const reads = drawn.filter(({ type }) => type === 'read')
  if (reads.length < 2) return false
  const read = dice.pick(reads)
  const returning = (value: string, among: Operations = drawn) =>
    among.map((one) => (one === read ? { ...one, value } : one))
  const allowedAmong = (some: Operations) =>
    VALUES.filter((value) => judged(returning(value, some), 'linearizable').holds)
  const allowed = allowedAmong(drawn)
  const subtle = allowedAmong(drawn.filter((one) => one === read || one.type === 'write')).filter(
    (value) => !allowed.includes(value),
  )
  const wrong = subtle.length > 0 || difficulty === 'hard' ? subtle : VALUES.filter((value) => !allowed.includes(value))
  // A read of the first value is too easy to spot.
  if (subtle.length === 0 && wrong[0] === '0') wrong.shift()
  if (wrong.length === 0 || (difficulty === 'medium' && allowed.length + subtle.length < 2)) return false
  return {
    operations: returning(dice.pick(holds ? allowed : wrong)),
    read,
    place: drawn.indexOf(read),
    allowed,
    returning,
  }
}

const RULE =
  'Each operation takes effect at one instant between its start and its end, and a read returns the latest write before that instant.'

export const pose: Pose = (dice, difficulty) => {
  const holds = dice.chance(0.5)
  const { operations, read, place, allowed, returning } = dice.until(() => draw(dice, difficulty, holds))
  const verdict = judged(operations, 'linearizable')
  return {
    text: `Clients share one register x. A bar lasts from an operation’s call to its return. ${LEGEND}`,
    assumptions: 'x starts as 0. All times are real times, and there are no other operations.',
    ...shown(operations, place),
    parts: [
      {
        id: 'verdict',
        type: 'choice',
        label: 'Is this history linearizable?',
        options: ['Yes', 'No'],
        right: [verdict.holds ? 'Yes' : 'No'],
        rule: RULE,
        why: verdict.why(),
      },
      {
        id: 'values',
        type: 'set',
        weight: 2,
        options: VALUES,
        right: allowed,
        rule: RULE,
        label: `With which results of ${read.process}’s read from time ${read.time.join(' to ')} is it linearizable, if all else stays the same?`,
        why: VALUES.map(
          (value) =>
            `${value} is ${allowed.includes(value) ? '' : 'not '}possible. ${judged(returning(value), 'linearizable').why()}`,
        ),
      },
    ],
    reasons(missed) {
      const other = VALUES.includes(missed) ? returning(missed) : operations
      const marks = judged(other, 'linearizable').marks()
      const panels = shown(other, place).figure
      const isOther = other[place]?.value !== operations[place]?.value
      const row = { name: 'What if', cells: [`the framed read returns ${missed}?`] }
      const caption = { type: 'table', hasServers: false, columns: ['', ''], rows: [row] } as const
      return { marks, figure: isOther ? [caption, ...panels] : panels }
    },
  }
}
