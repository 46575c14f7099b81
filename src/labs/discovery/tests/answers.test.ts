import { expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { isWrong } from '../../../check/answers/judged-answer.ts'
import { beginWhatIf } from '../../../engine/what-if/what-if.ts'
import { answersIn } from '../../../check/answers/answers.ts'
import { recorders } from '../../../engine/timeline/recorders.ts'
import { Timeline } from '../../../engine/timeline/timeline.ts'
import { readScenarioOf } from '../../../files/scenario/scenario.ts'
import { lab } from '../lab.ts'

/** Ada calls foo some seconds after a crash. Returns her verdict, and the cure that replays have found. */
async function callAfter(lookup: string, victim: string, wait: number) {
  const setup = { preset: 'lecture', config: { lookup, callers: 1 } }
  const read = readScenarioOf(lab, { format: 1, lab: 'discovery', title: 'A call', seed: 240, setup, until: '60s' })
  if (!read.ok) throw new Error(JSON.stringify(read))
  const played = read.value.lab
  const line = new Timeline(played, read.value.scenario.run, { recorders })
  line.seek(seconds(2))
  line.act(
    victim === 'lb1' ? { type: 'crash', process: victim } : { type: 'act', process: victim, action: { type: 'stop' } },
  )
  line.seek(seconds(2 + wait))
  line.act({ type: 'invoke', client: 'c1', operation: { type: 'ask', each: true } })
  line.seek(seconds(5 + wait))
  const answer =
    answersIn(line.lab, line.chronicle.history.records, line.seq)[0] ?? expect.fail('the call is not answered')
  if (!isWrong(answer)) return answer.title
  for (const news of await beginWhatIf(line.lab, { run: line.run(), at: line.moment.at })) {
    if (typeof news === 'number') continue
    if (news.type !== 'tried') break
    if (news.trial.group.startsWith('without')) continue
    const { names, verdict } = news.trial
    if (verdict.outcomes[1].find(({ request }) => request)?.state === 'right')
      return `${answer.promise}, ${answer.note}; ${names[1].slice('With '.length)}`
  }
  return `${answer.promise}, ${answer.note}; none`
}

it.each([
  ['hardcoded', 'f2', 10, 'allowed, 2 of 3 answers; ejection of failing instances'],
  ['hardcoded', 'f2', 3, 'allowed, 2 of 3 answers; a registry and a health check every 1 s'],
  ['configured', 'f2', 10, 'allowed, 2 of 3 answers; the address file rewritten every 5 s'],
  ['dns', 'f2', 8, 'allowed, 2 of 3 answers; a DNS TTL of 2 s'],
  ['balancer', 'lb1', 8, 'allowed, 0 of 3 answers; two load balancers that eject failing instances'],
  ['watch', 'f2', 2, 'allowed, 2 of 3 answers; a health check every 0.5 s'],
  ['watch', 'f2', 0, 'allowed, 2 of 3 answers; none'],
  ['watch', 'f2', 8, '3 of 3 answers'],
])('judges a call with the lookup %s, after %s has been dead for %d s', async (lookup, victim, wait, expected) => {
  expect(await callAfter(lookup, victim, wait)).toBe(expected)
})
