import type { Tally, Totals } from '../../check/ledger/totals.ts'
import { LINEARIZABILITY } from '../../check/linearizability/linearizable.ts'
import { monitorsOf } from '../../features/definition/monitors-of.ts'
import type { RunResult } from '../../features/outcome/result.ts'
import type { Timeline } from '../timeline/timeline.ts'

export const ANSWERS_TOPIC = 'the answers to requests'

/** Sums up the requests of a workload, and those that prepared the run. */
export function otherAnswers(timeline: Timeline): RunResult[] {
  const totals = timeline.ledger.others
  if (totals.ended === 0) return []
  return judgesAnswers(timeline) ? [wrongAnswers(totals), failures(totals)] : [failures(totals)]
}

/** Whether anything looks for wrong answers. If not, the outcome must not say that there were none. */
const judgesAnswers = ({ lab, world }: Timeline): boolean =>
  lab.history !== undefined ||
  lab.monitors.some((monitor) => monitor.wrongAnswers !== undefined) ||
  monitorsOf(lab, world.config).some(({ name }) => name === LINEARIZABILITY)

function nounsOf({ hasWorkload }: Totals) {
  const one = hasWorkload ? 'automatic request' : 'request before your first action'
  return { one, many: one.replace('request', 'requests') }
}

/** Also tells of the writes that were sent without asking for an acknowledgement, and then lost. */
function wrongAnswers(totals: Totals): RunResult {
  const { wrong, dropped } = totals
  const { one, many } = nounsOf(totals)
  const common = { id: 'other answers', topic: ANSWERS_TOPIC, subject: null }
  const harms = [
    {
      tally: wrong,
      kind: 'wrong',
      says: `${wrong.count} ${wrong.count > 1 ? many : one} got a wrong answer`,
      generally: `some ${many} got a wrong answer`,
    } as const,
    {
      tally: dropped,
      kind: 'loss',
      says: `${dropped.count} ${dropped.count > 1 ? 'writes were' : 'write was'} sent and then lost`,
      generally: 'a write was sent and then lost',
    } as const,
  ].filter(({ tally }) => tally.count > 0)
  const [main] = harms
  if (main === undefined) return { ...common, state: 'right', weight: 0, says: `no ${one} got a wrong answer` }
  return {
    ...common,
    state: 'wrong',
    kind: main.kind,
    grade: harms.some(({ tally }) => tally.isBroken) ? 'broken' : 'allowed',
    weight: 70,
    isPast: true,
    says: harms.map(({ says }) => says).join(', and '),
    generally: main.generally,
    ...firstOf(main.tally),
  }
}

function failures(totals: Totals): RunResult {
  const { ended, failed } = totals
  const { one, many } = nounsOf(totals)
  return {
    id: 'other failures',
    topic: 'the share of failed requests',
    weight: 28,
    subject: null,
    amount: { title: 'Failed requests', value: (100 * failed.count) / ended, unit: '%', margin: 10 },
    says: `no ${one} failed`,
    ...(failed.count > 0 && {
      kind: 'failed',
      grade: 'allowed',
      says: `${failed.count} of ${ended} ${many} failed or timed out`,
      generally: `some ${many} failed or timed out`,
      isPast: true,
      ...firstOf(failed),
    }),
  }
}

const firstOf = ({ first }: Tally) =>
  first && ({ at: first.at, subject: { type: 'operation', id: first.operation } } as const)
