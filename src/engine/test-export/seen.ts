import type { Micros } from '../../base/units.ts'
import { actionsOf, isSetting, keptCommands, type Replay, type UserAction } from '../../features/pace/played.ts'
import type { OutcomeParts } from '../outcome/outcome.ts'
import { badResults } from '../pace/bad-news.ts'
import { findOutcomes, headlineNow, narratorAt } from '../pace/outcomes.ts'
import { seek, type Work } from '../pace/work.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'
import { factsNow, firstPassing, passes, type Support, type Touched, touchedBy } from './facts.ts'

/** An action, and what the user saw come of it. */
export interface SeenAction extends UserAction {
  outcomeAt: Micros
  headline: string
  /** Its request had its answer by then, so a test may wait for that. */
  isAnswered: boolean
  touched: Touched
  /** The conditions that held at its outcome. */
  facts: readonly string[]
  /** Those of the facts that the headline reports, or that have come true since the last outcome. */
  news: readonly string[]
  /** Whether another run shows the same headline, answers, refusals, violations and other bad news. */
  isShownBy(timeline: Timeline): boolean
}

export interface Reader {
  support: Support
  parts: OutcomeParts
}

/** Replays the run without its removed actions, and notes the outcome of each other one. */
export function* seenActions(shown: Timeline, replay: Replay, { support, parts }: Reader): Work<SeenAction[]> {
  const { situate } = parts
  const { lab } = shown
  const run = shown.run()
  const { outcomes } = yield* findOutcomes(shown, parts, replay)
  const commands = keptCommands(lab, run.commands, replay)
  const timeline = new Timeline(lab, { ...run, commands }, { recorders: pageRecorders })
  const seen: SeenAction[] = []
  for (const action of actionsOf(lab, run.commands, replay)) {
    const outcome = outcomes.find((one) => one.action?.id === action.id)
    if (outcome === undefined) continue
    const narrator = situate && narratorAt(situate, replay, action.at)
    const touchedNow = () => touchedBy(timeline, [...seen, action], narrator?.inputs['followed'])
    if (outcome.at === action.commands.at(-1)?.at) {
      // The next action shares its instant, so the user saw nothing come of this one alone.
      const unseen = { isAnswered: false, facts: [], news: [], isShownBy: () => true }
      seen.push({ ...action, ...unseen, outcomeAt: outcome.at, headline: outcome.headline, touched: touchedNow() })
      continue
    }
    const since = (seen[0] ?? action).at
    yield* seek(timeline, Math.min(seen.at(-1)?.outcomeAt ?? Infinity, Math.max(0, action.at - 1)))
    const before = factsNow(timeline, support, touchedNow(), since)
    yield* seek(timeline, outcome.at)
    const touched = touchedNow()
    const summary = firstPassing(timeline, support?.summary?.(timeline.world, touched))
    const facts = [...new Set([...summary, ...factsNow(timeline, support, touched, since)])]
    yield facts.length
    const asked = action.commands.flatMap(({ command }) =>
      command.type === 'act' && timeline.world.has(command.process) ? command.process : [],
    )
    const look = (other: Timeline) =>
      JSON.stringify([
        narrator && headlineNow(other, narrator),
        ...verdictsOf(other),
        [...badResults(other, parts).keys()],
        asked.map((id) => support?.lastValueRead?.(other.world, id)),
      ])
    const looked = look(timeline)
    const request = timeline.chronicle.history.records.findLast(({ byCommand, call }) => byCommand && call >= action.at)
    seen.push({
      ...action,
      outcomeAt: outcome.at,
      headline: outcome.headline,
      isAnswered: !action.commands.every(isSetting) && request !== undefined && request.return !== null,
      touched,
      facts,
      news: facts.filter((fact) => summary.includes(fact) || !before.includes(fact)),
      isShownBy: (other) => look(other) === looked && facts.every((fact) => passes(other, fact)),
    })
  }
  return seen
}

const verdictsOf = ({ lab, chronicle: { history, refusals, violations } }: Timeline) => [
  history.records.filter((one) => one.byCommand).map((one) => one.return !== null && lab.outcomeText(one.outcome).text),
  refusals.map(({ why }) => why),
  [...new Set(violations.map(({ monitor }) => monitor))],
]
