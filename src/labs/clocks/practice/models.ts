import { type Dice, type Difficulty, type Pose, upTo } from '../../../kit/index.ts'
import { judged, LEGEND, type Operations, shown } from './histories.ts'

const VERDICTS = ['Sequential and causal', 'Only causal', 'Neither']

const SIZES = {
  easy: { lengths: [1, 2, 2, 2], keys: ['x', 'x'] },
  medium: { lengths: [2, 2, 2, 2], keys: ['x', 'x', 'x'] },
  hard: { lengths: [3, 3, 3], keys: ['x', 'x', 'y', 'y'] },
}

/** Each write has a value of its own. A read returns a write that is earlier in one hidden order, so causes form no cycle. */
function draw(dice: Dice, difficulty: Difficulty): Operations | false {
  const { lengths, keys } = SIZES[difficulty]
  const places = dice.some(lengths).flatMap((length, i) => upTo(length).map((turn) => ({ process: `P${i + 1}`, turn })))
  const early = places.filter(({ turn }) => turn < 3)
  const writes = dice.some(early, keys.length)
  const turns = dice.some(places)
  const timeOf = ({ process, turn }: (typeof places)[number]) =>
    turns.flatMap((one, i) => (one.process === process ? i : []))[turn - 1] ?? 0
  const operations: Operations[number][] = []
  for (const place of places) {
    const { process } = place
    const isWrite = writes.includes(place)
    const sources = writes.filter((one) => timeOf(one) < timeOf(place))
    const source = writes.indexOf(isWrite ? place : dice.pick(sources.length > 0 ? sources : writes))
    const key = keys[source] ?? 'x'
    const seen = operations.filter((one) => one.process === process && one.key === key).map(({ value }) => value)
    const value = !isWrite && (sources.length === 0 || (seen.length === 0 && dice.chance(0.2))) ? '0' : `${source + 1}`
    if (seen.includes(value) && (difficulty !== 'easy' || dice.chance(0.5))) return false
    operations.push({ process, type: isWrite ? 'write' : 'read', key, value })
  }
  return operations
}

const verdictOf = (operations: Operations): number =>
  judged(operations, 'sequential').holds ? 0 : judged(operations, 'causal').holds ? 1 : 2

export const pose: Pose = (dice, difficulty) => {
  const verdict = dice.int(VERDICTS.length)
  const operations = dice.until(() => {
    const drawn = draw(dice, difficulty)
    return drawn && verdictOf(drawn) === verdict && drawn
  })
  const reason = (model: 'sequential' | 'causal') => {
    const { holds, why } = judged(operations, model)
    return `It is ${holds ? '' : 'not '}${model}. ${why()}`
  }
  return {
    text: `Each row has one process’s operations in their order. There are no times, so places in different rows say nothing. ${LEGEND}`,
    assumptions:
      'Every variable starts as 0. Causal means causal memory: each process may see concurrent writes in an order of its own.',
    ...shown(operations),
    parts: [
      {
        id: 'verdict',
        type: 'choice',
        label: 'Which consistency does this history have?',
        options: VERDICTS,
        right: VERDICTS.slice(verdict, verdict + 1),
        rule: 'Sequential consistency needs one order of all operations. Causal consistency needs an order for each process, of all writes and its own reads, with causes first.',
        why: [...(verdict < 2 ? [reason('sequential')] : []), ...(verdict > 0 ? [reason('causal')] : [])],
      },
    ],
    reasons: () => ({ marks: judged(operations, verdict < 2 ? 'sequential' : 'causal').marks() }),
  }
}
