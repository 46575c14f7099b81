import { SetupError, type Suite } from '../suite.ts'
import { compare } from './compare.ts'

export const suite: Suite = {
  async run(_sandbox, args) {
    const [, from = '', to = ''] = /^--seeds (\d+)\.\.(\d+)$/.exec(args.join(' ') || '--seeds 1..1000') ?? []
    const runs = Number(to) - Number(from) + 1
    if (from === '' || runs < 1) throw new SetupError(`expected --seeds A..B, found “${args.join(' ')}”`)
    const results = Array.from({ length: runs }, (_, i) => compare(Number(from) + i))
    const differences = results.flatMap(({ difference }) => difference ?? [])
    const sum = (field: 'arrivals' | 'heldBack') => results.reduce((total, result) => total + result[field], 0)
    console.log(
      `${runs} runs, ${sum('arrivals')} arrivals, ${sum('heldBack')} held back, ${differences.length} different`,
    )
    for (const difference of differences.slice(0, 3)) console.log(difference)
    const noticesFifo = [1, 2, 3, 4, 5].some((seed) => compare(seed, { order: 'fifo' }).difference !== null)
    if (!noticesFifo) console.log('The comparison does not notice a weaker order.')
    return differences.length === 0 && sum('heldBack') > 0 && noticesFifo
  },
}
