import { amountWords } from '../outcome/amounts.ts'
import { badNews, isBad, type RunResult, severityOf } from '../outcome/result.ts'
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

/** Names what was compared, the weightiest first. */
function comparedText({ outcomes: [own, twin] }: TwinVerdict): string {
  const compared = own.filter(({ id }) => !UNNAMED.has(id) && twin.some((one) => one.id === id))
  const topics = [...new Set(compared.map(({ topic }) => topic))].slice(0, MOST_TOPICS)
  return `Compared: ${topics.join('; ')}.`
}

/** Whether even the amounts of its bad news are equal. Otherwise they differ by less than their margin. */
const isExactTie = ({ outcomes: [own, twin] }: TwinVerdict): boolean =>
  badNews(own).every(({ id, amount }) => amount?.value === twin.find((one) => one.id === id)?.amount?.value)

/** A headline is whole sentences, so a clause leads it in. */
const asClause = ({ says, isSentence, generally }: RunResult): string =>
  isSentence && generally ? `${generally}: “${says}”` : says

/** What happens in the twin: `n1 stays leader, and Ada waits 100 ms, not 275 ms`. */
export function clauseOf(verdict: TwinVerdict): string {
  const { told } = verdict
  const [own, twin] = told[0]?.sides ?? []
  if (own === undefined || twin === undefined) return `the outcome is ${isExactTie(verdict) ? '' : 'about '}the same`
  if (twin.isSentence && isBad(twin)) return asClause(twin)
  if (twin.isSentence) return own.kind === 'stuck' ? 'the system is not stuck' : 'the run ends without a warning'
  const words = saysOf(told.map(({ sides }) => sides[1]))
  return told.map((one, i) => `${words[i]}${insteadOf(one)}`).join(isTradeOff(told) ? ', but ' : ', and ')
}

/** The played run's result, if the twin's alone would read as harm done by the change, or would say too little. */
function playedText({ told: [main] }: TwinVerdict): string | undefined {
  if (main === undefined || main.gain < 0 || insteadOf(main) !== '') return undefined
  const [own, twin] = main.sides
  const isNeeded = severityOf(twin) > 0 || own.isSentence || isOfAmounts(main)
  if (!isNeeded || own.says === twin.says) return undefined
  return own.isSentence ? `As played: “${own.says}”` : `As played, ${withFullStop(own.says)}`
}

/** The worst news of one side, if the told differences leave it out. */
export function untoldOf({ told, outcomes }: TwinVerdict, side: 0 | 1): RunResult | undefined {
  const shown = told.map(({ sides }) => sides[side])
  const [worst] = badNews(outcomes[side])
  const isTold = shown.some((one) => one.id === worst?.id || (isBad(one) && one.kind === worst?.kind))
  return isTold ? undefined : worst
}

/** The twin's bad news that the difference leaves out, so that no good news stands alone beside a disaster. */
function remainingText(verdict: TwinVerdict): string | undefined {
  const rest = untoldOf(verdict, 1)
  if (rest === undefined) return undefined
  const before = verdict.outcomes[0].find(({ id }) => id === rest.id)
  const isShared = before !== undefined && contrastOf(before, rest) === undefined
  // A twin that is only worse misleads nobody.
  if (isShared && (verdict.told[0]?.gain ?? 0) < 0) return undefined
  const isLater = verdict.told.length > 0 && (rest.at ?? 0) > verdict.at
  const ofBoth = before?.says === rest.says ? asClause(rest) : !rest.isSentence && rest.generally
  if (isShared && ofBoth) return `${isLater ? 'Later in' : 'In'} both runs, ${withFullStop(ofBoth)}`
  return `${isLater ? 'Later in' : 'In'} that run, ${withFullStop(asClause(rest))}`
}

/** What happens in the twin, in whole sentences. The first begins with a clause. */
export function resultSentences(verdict: TwinVerdict): string {
  const compared = verdict.told.length === 0 && comparedText(verdict)
  return [withFullStop(clauseOf(verdict)), playedText(verdict), remainingText(verdict), compared]
    .filter(Boolean)
    .join(' ')
}

/** Names the change and what differs. `name` is the twin's: `With pre-vote`, or that of a branch. */
export function sentenceOf(name: string, verdict: TwinVerdict, luck: Luck | null): string {
  const [main] = verdict.told
  const isShaky = luck && (main ? luck.runs.length === 0 || agreeing(luck) < luck.runs.length : luck.of)
  const change = /^With(out)? /.test(name) ? name : `In “${name}”`
  const start = (isShaky || isAccident(verdict)) && change === name ? `In this run, w${name.slice(1)}` : change
  const rest = resultSentences(verdict)
  // “Without the crash of n1, n2 and n3 …” would read as one list.
  const isListLike = /\d$/.test(start) && /^[a-z]+\d+(,| and) /.test(rest)
  return `${start}${isListLike ? ':' : ','} ${rest}`
}
