import { type Dice, type Difficulty, listOf, mark, type Pose, type Posed, upTo } from '../../../kit/index.ts'
import { partitionOf } from '../protocol/text/partition.ts'
import { addUp, pairsOf, totalOf } from '../protocol/text/words.ts'

const WORDS = ['ant', 'bee', 'cat', 'dog', 'elk', 'fox', 'hen', 'owl', 'pig', 'yak']
const reducerOf = (word: string): number => partitionOf(word, 2, 'mapreduce')

const count = (id: string, label: string, sent: readonly (readonly unknown[])[], rule: string) =>
  ({
    id,
    type: 'number',
    label,
    right: [sent.flat().length],
    rule,
    why: `The maps send it ${sent.map((pairs) => pairs.length).join(' + ')} pairs.`,
  }) as const

export const pose: Pose = (dice, difficulty) => dice.until(() => draft(dice, difficulty))

function draft(dice: Dice, difficulty: Difficulty): Posed | false {
  const [maps, length, kinds] = ({ easy: [3, 4, 3], medium: [4, 5, 4], hard: [5, 6, 5] } as const)[difficulty]
  const words = dice.some(WORDS, kinds)
  const blocks = upTo(maps).map(() => upTo(length).map(() => dice.pick(words)))
  const word = dice.pick(blocks.flat())
  const own = WORDS.filter((one) => blocks.flat().includes(one) && reducerOf(one) === reducerOf(word))
  const plain = blocks.map((block) => pairsOf(block).filter(([key]) => own.includes(key)))
  const combined = plain.map((pairs) => [...addUp(pairs)])
  const values = combined.flat().filter(([key]) => key === word)
  if (own.length < 2 || plain.flat().length === maps * length || totalOf(values) === values.length) return false
  const sum = `The reducer adds up ${listOf(values.map(([, count]) => `${count}`))} for “${word}”, which makes ${totalOf(values)}.`
  const arrivals = `R is reducer ${reducerOf(word)}. It gets ${combined.flat().length} pairs, in place of ${plain.flat().length} without a combiner.`
  const rows = blocks.map((block, i) => ({
    name: `${i + 1}`,
    cells: block.map((text) => ({ text, hue: words.indexOf(text) + 1 })),
  }))
  return {
    text: `MapReduce counts words, and each map task reads one row. The hash sends ${listOf(own)} to reducer R, and all other words to another reducer.`,
    assumptions:
      'A map emits the pair (word, 1) for each word that it reads. A combiner, if there is one, runs once on the whole output of each map task. No task fails.',
    figure: [{ type: 'table', hasServers: false, columns: ['Map', ...upTo(length).map(String)], rows }],
    parts: [
      count(
        'plain',
        'How many pairs reach R without a combiner?',
        plain,
        'The shuffle brings every pair of a word to the same reducer.',
      ),
      count(
        'combined',
        'How many reach R with a combiner?',
        combined,
        'A combiner leaves one pair for each different word of its own map task.',
      ),
      {
        id: 'values',
        type: 'list',
        label: `With a combiner, which values does R get for “${word}”, in the order of the maps?`,
        right: values.map(([, value]) => value),
        rule: 'Each map sends its own count of the word. A map that has not read the word sends nothing, not 0.',
        why: sum,
      },
    ],
    reasons: () => ({ marks: blocks.flatMap((block, i) => marksOf(i + 1, block, own, word)) }),
    story: () => storyOf(blocks, `${arrivals} ${sum}`, `the count of ${word} is ${totalOf(values)}`),
  }
}

function marksOf(map: number, block: readonly string[], own: readonly string[], word: string) {
  const sent = block.filter((one) => own.includes(one))
  const times = block.filter((one) => one === word).length
  return [
    ...block.flatMap((one, i) => (own.includes(one) ? mark.frame('accent', `${map} ${i + 1}`) : [])),
    mark.note(
      'accent',
      map,
      `${sent.length} to R, ${new Set(sent).size} if combined`,
      ...(times > 0 ? [`${word}: ${times}`] : []),
    ),
  ]
}

const storyOf = (blocks: readonly string[][], sum: string, check: string) => ({
  servers: Math.max(4, blocks.length),
  speed: 1,
  until: '20s',
  setup: {
    config: {
      system: 'mapreduce',
      text: blocks.map((block) => block.join(' ')).join('\n'),
      reducers: 2,
      combiner: true,
    },
    network: { latency: '300ms' },
  },
  beats: [
    {
      when: `${blocks.length} maps are done`,
      tell: 'Each map has added up its own pairs, and sorted them by reducer.',
      stage: { picture: 'mapreduce' },
      next: 'Shuffle',
    },
    { when: 'the count is finished', tell: sum, check: [check] },
  ],
})
