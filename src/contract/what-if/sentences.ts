import { amountWords } from '../outcome/amounts.ts'
import { badNews, isBad, resultText, type RunResult } from '../outcome/result.ts'
import { withFullStop } from '../situation/sentences.ts'
import { agreeing, isAccident, type Luck } from './luck.ts'
import { type Contrast, contrastOf, isOfAmounts, isTradeOff, type TwinVerdict } from './verdict.ts'

const MOST_TOPICS = 3
/** Every run has these results, so naming them says nothing about this one. */
const UNNAMED = new Set(['lost writes', 'headline', 'other failures'])

/** The clauses of one side. The second does not name the request of the first again. */
export const saysOf = (results: readonly RunResult[]): string[] =>
  results.map(({ says }, i) => {
    const named = results[i - 1]?.request
    return named && says.startsWith(named) && results[i - 1]?.says.startsWith(named)
      ? `it${says.slice(named.length)}`
      : says
  })

/** What the played run had instead, if the twin's clause needs it: `, not 275 ms`. */
function insteadOf(contrast: Contrast): string {
  const [own, twin] = contrast.sides
  const { amount } = own
  if (amount === undefined || amount.value === twin.amount?.value) return ''
  if (own.id === 'lost writes') return isBad(own) ? `, instead of ${amount.value}` : ''
  if (!isOfAmounts(contrast) || !twin.amount || !twin.says.endsWith(amountWords(twin.amount))) return ''
  return `, not ${amountWords(['ms', '%'].includes(amount.unit) ? amount : { ...amount, unit: '' })}`
}

/** What was compared, the weightiest first: `the answers, the rules or who leads`. */
function topicsOf({ outcomes: [own, twin] }: TwinVerdict): string {
  const compared = own.filter(({ id }) => !UNNAMED.has(id) && twin.some((one) => one.id === id))
  const topics = [...new Set(compared.map(({ topic }) => topic))].slice(0, MOST_TOPICS)
  return [topics.slice(0, -1).join(', '), topics.at(-1)].filter(Boolean).join(' or ')
}

/** Whether even the amounts of its bad news are equal. Otherwise they differ by less than their margin. */
const isExactTie = ({ outcomes: [own, twin] }: TwinVerdict): boolean =>
  badNews(own).every(({ id, amount }) => amount?.value === twin.find((one) => one.id === id)?.amount?.value)

/** What happens in the twin: `n1 stays leader, and Ada waits 100 ms, not 275 ms`. */
export function clauseOf(verdict: TwinVerdict): string {
  const { told } = verdict
  const words = saysOf(told.map(({ sides }) => sides[1]))
  const clauses = told.map((one, i) => `${words[i]}${insteadOf(one)}`)
  return (
    clauses.join(isTradeOff(told) ? ', but ' : ', and ') ||
    `${isExactTie(verdict) ? 'nothing' : 'little'} changes in ${topicsOf(verdict)}`
  )
}

/** The worst news of one side, if the told differences leave it out. */
export function untoldOf({ told, outcomes }: TwinVerdict, side: 0 | 1): RunResult | undefined {
  const shown = told.map(({ sides }) => sides[side])
  const [worst] = badNews(outcomes[side])
  const isTold = shown.some((one) => one.id === worst?.id || (isBad(one) && one.kind === worst?.kind))
  return isTold ? undefined : worst
}

/** What happens in the twin, and the bad news that remains, so that no good news stands alone beside a disaster. */
export function resultSentences(verdict: TwinVerdict): string {
  const first = withFullStop(clauseOf(verdict))
  const rest = untoldOf(verdict, 1)
  if (rest === undefined) return first
  const before = verdict.outcomes[0].find(({ id }) => id === rest.id)
  const isShared = before !== undefined && contrastOf(before, rest) === undefined
  // A twin that is only worse misleads nobody.
  if (isShared && (verdict.told[0]?.gain ?? 0) < 0) return first
  const ofBoth = before?.says === rest.says ? rest.says : rest.generally
  const says = isShared && ofBoth !== undefined ? ofBoth : rest.says
  const lead = isShared ? (ofBoth ? 'In both runs' : 'Still') : (rest.at ?? 0) > verdict.at ? 'Later' : 'Also'
  return `${first} ${lead}${rest.isSentence && says === rest.says ? `: ${resultText(rest)}` : `, ${withFullStop(says)}`}`
}

/** Names the change and what differs. `name` is the twin's: `With pre-vote`, or that of a branch. */
export function sentenceOf(name: string, verdict: TwinVerdict, luck: Luck | null): string {
  const [main] = verdict.told
  const isShaky = luck && (main ? luck.runs.length === 0 || agreeing(luck) < luck.runs.length : luck.of)
  const change = /^With(out)? /.test(name) ? name : `In “${name}”`
  const start = (isShaky || isAccident(verdict)) && change === name ? `In this run, w${name.slice(1)}` : change
  return `${start}${main?.sides[1].isSentence ? ':' : ','} ${resultSentences(verdict)}`
}
