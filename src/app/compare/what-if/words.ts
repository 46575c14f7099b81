import { ownNamesNow } from '../../../base/names.ts'
import { amountWords } from '../../../contract/outcome/amounts.ts'
import type { Observation } from '../../../contract/what-if/model.ts'
import {
  agreeing,
  type Contrast,
  isOfAmounts,
  isTradeOff,
  type Luck,
  type TwinVerdict,
} from '../../../contract/what-if/verdict.ts'

/** A server's id or own name keeps its small letter. */
export function capitalized(text: string): string {
  const isName = /^\w\d/.test(text) || Object.values(ownNamesNow()).some((name) => text.startsWith(name.slice(0, 6)))
  return isName ? text : text.charAt(0).toUpperCase() + text.slice(1)
}

export const MARKS = { good: '✓', allowed: '⚠', bad: '✕', plain: '' }

/** How one side has fared against the other. Only a broken rule is bad; other harm is allowed by the settings. */
export function toneOf({ told, outcomes }: TwinVerdict, side: 0 | 1): keyof typeof MARKS {
  const [main] = told
  if (main === undefined) return 'plain'
  const harm = Math.max(...told.map(({ sides }) => sides[side].harm ?? 0))
  if (harm === 2 && outcomes[side].some(({ id, harm }) => id === 'rules' && harm)) return 'bad'
  if (harm > 0) return 'allowed'
  if (main.gain * (side === 1 ? 1 : -1) > 0) return 'good'
  return main.gain === 0 || isTradeOff(told) ? 'plain' : 'allowed'
}

/** The results to tell of one side. Without a difference, that is its weightiest. */
export function resultsOf({ told, outcomes }: TwinVerdict, side: 0 | 1): Observation[] {
  if (told.length > 0) return told.map(({ sides }) => sides[side])
  const id = outcomes[0].toSorted((a, b) => a.weight - b.weight).at(-1)?.id
  return outcomes[side].filter((one) => one.id === id)
}

/** The side of a difference that other runs are checked for. */
export const worseOf = ({ sides, gain }: Contrast): Observation => sides[gain < 0 ? 1 : 0]

const middleOf = (values: number[]) => values.toSorted((a, b) => a - b)[Math.ceil(values.length / 2) - 1]

export function luckText(main: Contrast, luck: Luck): string {
  const { runs, tried } = luck
  if (runs.length === 0) return `It may be luck: in none of ${tried} other runs did your actions hit the same roles.`
  const of = `of ${runs.length} other ${runs.length === 1 ? 'run' : 'runs'}`
  const { amount, state, says, generally = says } = worseOf(main)
  if (amount && isOfAmounts(main)) {
    const [own, twin] = [0, 1].map((i) => middleOf(runs.map(({ sides }) => sides[i]?.amount?.value ?? Infinity)))
    const text = (value = 0) => (value === Infinity ? 'no result' : amountWords({ ...amount, value }))
    const medians =
      text(twin) === text(own)
        ? `Yet both have the median ${text(own)}`
        : `The median is ${text(twin)}, against ${text(own)} as played`
    const [before, after] = [0, 1].map((i) => runs.filter(({ sides }) => sides[i]?.amount === undefined).length)
    const measured = { ...luck, runs: runs.filter(({ sides }) => sides.every((one) => one?.amount)) }
    const unfinished =
      before || after ? `, and ${after || 'none'} did not get that far (${before || 'none'} as played)` : ''
    return `The figure is ${main.gain > 0 ? 'lower' : 'higher'} in ${agreeing(main, measured)} ${of}${unfinished}. ${medians}.`
  }
  const [own = 0, twin = 0] = [0, 1].map((i) => runs.filter(({ sides }) => sides[i]?.state === state).length)
  if (Math.abs(own - twin) === runs.length && agreeing(main, luck) > 0) return `The same in ${runs.length} ${of}.`
  const [more, fewer] = own >= twin ? ['as played', 'with the change'] : ['with the change', 'as played']
  if (own + twin === 0) return `That difference is in none ${of}.`
  return `${capitalized(generally)} in ${Math.max(own, twin)} ${of} ${more}, and in ${Math.min(own, twin) || 'none'} ${fewer}.`
}
