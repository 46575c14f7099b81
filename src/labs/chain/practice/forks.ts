import { type Dice, type Difficulty, mark, must, plural, type Pose, Rehearsal, upTo } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import { above } from '../protocol/block.ts'
import type { Chain } from '../types.ts'
import { nodeState } from '../view-model/states.ts'

const MINERS = ['n2', 'n3', 'n4']

/** Each miner has a lane. The outer two share the middle one's blocks up to their forks. On hard, one ends with an invalid block. */
function draw(dice: Dice, difficulty: Difficulty) {
  const forks = [dice.between(0, 2), 0, dice.between(0, 3)]
  const blocks: { number: number; parent: number; height: number; lane: number; isInvalid: boolean }[] = []
  for (const number of upTo({ easy: dice.between(7, 9), medium: 9, hard: 11 }[difficulty])) {
    const lane = dice.int(difficulty === 'easy' ? 2 : 3)
    const parent =
      blocks.findLast((one) => one.lane === lane) ?? blocks.find((one) => one.lane === 1 && one.height === forks[lane])
    if (parent === undefined && forks[lane] !== 0) return false
    blocks.push({ number, lane, parent: parent?.number ?? 0, height: (parent?.height ?? 0) + 1, isInvalid: false })
  }
  const tips = blocks.filter(({ number }) => !blocks.some(({ parent }) => parent === number))
  const [first, second] = tips.toSorted((a, b) => b.height - a.height)
  if (!first || !second || first.height > 6 || first.height - second.height > 1) return false
  first.isInvalid = difficulty === 'hard' && dice.chance(0.7)
  return tips.length === (difficulty === 'easy' ? 2 : 3) && { blocks, forks }
}

/** n1 hears every miner, and passes nothing on. */
function play({ blocks, forks }: Exclude<ReturnType<typeof draw>, false>) {
  const config = { topic: 'forks', hashrate: 1, spacing: '600s', tieBreak: 'first' }
  const run = new Rehearsal<Chain>(lab, { servers: 4, latencyMs: 200, config })
  run.do(
    ...['n1', 'n2', 'n4'].flatMap((from) =>
      MINERS.flatMap((to) => (to === from ? [] : { loss: `${from} > ${to} 100%` })),
    ),
  )
  const chainOf = () => {
    const mined = run.notes.flatMap(({ note }) => (note.type === 'mined' ? note.block : []))
    return above(must(nodeState(run.world, 'n1'), 'a node').tip, 0).map(({ block }) => mined.indexOf(block.id) + 1)
  }
  const steps: { tell: string; chain: number[]; left: number | undefined }[] = []
  for (const { number, lane, height, isInvalid } of blocks) {
    const miner = MINERS[lane]
    const old = chainOf().at(-1)
    for (const i of [0, 2]) if (lane === 1 && forks[i] === height - 1) run.do({ loss: `n3 > ${MINERS[i]} 100%` })
    run.do(isInvalid ? { forge: `${miner} reward` } : { fire: `${miner} mine` }).wait(500)
    const chain = chainOf()
    const isSwitch = old !== undefined && !chain.includes(old)
    const result = isInvalid
      ? 'It is invalid, so n1 rejects it.'
      : isSwitch
        ? 'That branch is now the longest, so n1 switches to it.'
        : chain.includes(number)
          ? 'It extends n1’s chain.'
          : 'That branch is not longer than n1’s, so n1 stays.'
    const tell = `Block ${number} reaches n1, at height ${height}. ${result}`
    steps.push({ tell, chain, left: isSwitch ? old : undefined })
    run.tell(tell, {
      stage: { picture: 'forks', hide: ['payment', 'merchant', 'power'] },
      check: [`n1 has ${chain.length} blocks`, `not n1 has ${chain.length + 1} blocks`],
    })
  }
  return { run, chain: chainOf(), steps }
}

/** n1's chain after these steps. */
function marksOf(steps: ReturnType<typeof play>['steps']) {
  const { chain = [] } = steps.at(-1) ?? {}
  const notes = steps.flatMap(({ left }, i) => {
    const words = [left === undefined ? [] : 'switch', i + 1 === chain.at(-1) ? 'tip' : []].flat()
    return words.length > 0 ? mark.note('accent', i + 1, ...words) : []
  })
  return [...chain.map((block) => mark.frame('accent', block)), ...notes]
}

export const pose: Pose = (dice, difficulty) => {
  const drawn = dice.until(() => draw(dice, difficulty))
  const { run, chain, steps } = play(drawn)
  const switches = steps.flatMap(({ left }, i) =>
    left === undefined ? [] : `Block ${i + 1} makes its branch the longest, so n1 leaves block ${left}.`,
  )
  const paid = dice.pick(dice.chance(0.4) ? chain : drawn.blocks.map(({ number }) => number))
  const confirmations = chain.toReversed().indexOf(paid) + 1
  const marks = [...marksOf(steps), mark.note(confirmations > 0 ? 'ok' : 'bad', `above ${paid}`, 'payment')]
  const end = `n1’s chain ends with block ${chain.at(-1)}. The payment in block ${paid} has ${plural(confirmations, 'confirmation')}. n1 has switched ${plural(switches.length, 'time')}.`
  const panel = { type: 'blocks', blocks: drawn.blocks } as const
  return {
    text: 'Node n1 starts with block 0, and receives these blocks in the order of their numbers. Each block points to its parent.',
    assumptions:
      'All blocks have the same difficulty, and are valid unless marked. n1 follows Bitcoin’s rules: in a tie, it stays where it is. A payment in the last block of its chain has 1 confirmation.',
    figure: [panel],
    parts: [
      {
        id: 'tip',
        type: 'number',
        picks: 'name',
        label: 'With which block does n1’s chain end?',
        right: chain.slice(-1),
        rule: 'A node follows the valid branch with the most work. Of two equal branches, it keeps the one that was complete first.',
        why: `Block ${chain.at(-1)} is the first valid block at height ${chain.length}, and no valid block is higher.`,
      },
      {
        id: 'confirmations',
        type: 'number',
        label: `Only block ${paid} holds Ada’s payment. How many confirmations does it have in the end?`,
        right: [confirmations],
        rule: 'Count the payment’s block and those after it in the node’s chain. A payment on another branch has none.',
        why: `n1’s chain is 0, ${chain.join(', ')}. So the payment has ${plural(confirmations, 'confirmation')}.`,
      },
      {
        id: 'switches',
        type: 'number',
        label: 'How many times does n1 give up blocks for another branch?',
        right: [switches.length],
        rule: 'A node reorganises only when another valid branch gets strictly longer than its own.',
        why: switches.length > 0 ? switches : 'No other branch ever gets ahead.',
      },
    ],
    reasons: () => ({ marks }),
    replay: () => [
      ...steps.map(({ tell }, i) => ({
        tell,
        figure: [{ ...panel, until: i + 1 }],
        marks: marksOf(steps.slice(0, i + 1)),
      })),
      { tell: end, marks },
    ],
    story: () => run.story(0.5),
  }
}
