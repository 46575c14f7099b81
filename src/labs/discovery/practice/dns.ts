import { type Dice, type Difficulty, mark, must, type Pose, type Posed, Rehearsal, upTo } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Discovery } from '../types.ts'
import { isStale, listOf } from '../view-model/states.ts'

/** In seconds. Calls are at even times, and TTLs and checks are odd, so there are no ties. */
function draw(dice: Dice, difficulty: Difficulty) {
  const calls = dice
    .some(upTo(14), difficulty === 'easy' ? 6 : 8)
    .map((i) => 2 * i)
    .toSorted((a, b) => a - b)
  return {
    calls,
    ttl: dice.pick([5, 7, 9]),
    every: dice.pick([4, 6]),
    dies: 2 * dice.between(1, 5),
    failures: difficulty === 'easy' ? 1 : 2,
    lowered: difficulty === 'hard' ? 2 * dice.between(5, 9) + 1 : null,
  }
}

function play({ calls, ttl, every, dies, failures, lowered }: ReturnType<typeof draw>) {
  const config = {
    lookup: 'dns',
    callers: 1,
    instances: 2,
    dnsTtl: '0s',
    requestEvery: '60s',
    checkInterval: `${every}s`,
    failuresBeforeCritical: failures,
  }
  const run = new Rehearsal<Discovery>(lab, { servers: 3, latencyMs: 10, config })
  // This uses up the caller's own timer, while nothing is cached yet.
  run
    .do({ fire: 'c1 request' })
    .at(1000)
    .do({ configure: { dnsTtl: `${ttl}s` } }, { fire: 'm2 check' })
  const caller = () => must(listOf(run.world, 'c1'), 'a caller')
  let expires = 0
  let dropped = 0
  const played = upTo(Math.max(...calls)).flatMap((time) => {
    const before = caller().lookups
    run.at(1000 * time)
    if (time === dies) run.do({ stop: 'f2' })
    if (time === lowered) run.do({ configure: { dnsTtl: '3s' } })
    if (calls.includes(time)) run.do({ ask: 'foo' })
    run.wait(500)
    if (dropped === 0 && run.notes.some(({ note }) => note.type === 'health')) dropped = time
    if (!calls.includes(time)) return []
    const looksUp = caller().lookups > before
    if (looksUp) expires = time + run.world.config.dnsTtl / 1e6
    const hasDead = caller().list.some(({ address }) => isStale(run.world, address))
    const why = `At ${time} s, Ada ${looksUp ? 'asks DNS, and caches the answer' : 'uses her cached answer, which lasts'} until ${expires} s.`
    run.tell(`${why} ${hasDead ? 'It lists f2, which is dead.' : 'All its addresses work.'}`, {
      stage: { picture: 'street', show: ['agents'], hide: ['servers'] },
      check: [`${hasDead ? '' : 'not '}c1 has a stale address`],
    })
    return { time, looksUp, expires, why, isCured: time >= dies && !hasDead }
  })
  return { run, played, dropped }
}

export const pose: Pose = (dice, difficulty) => dice.until(() => draft(dice, difficulty))

function draft(dice: Dice, difficulty: Difficulty): Posed | false {
  const drawn = draw(dice, difficulty)
  const { calls, ttl, every, dies, failures, lowered } = drawn
  const { run, played, dropped } = play(drawn)
  const cured = played.find(({ isCured }) => isCured)
  if (cured === undefined || cured === played[0] || played.every(({ looksUp }) => looksUp)) return false
  const checks = upTo(28).filter((time) => time % every === 1)
  const lanes = [
    { name: 'Ada calls', times: calls, hue: 4, isPicked: true },
    { name: 'f2 dies', times: [dies], hue: 0 },
    { name: 'Checks', times: checks, hue: 3 },
    ...(lowered ? [{ name: 'New TTL', times: [lowered], hue: 7 }] : []),
  ]
  const spans = played.flatMap(({ time, looksUp, expires }) => (looksUp ? [[time, expires] as const] : []))
  return {
    text: `Ada finds the instances f1 and f2 by DNS, with a TTL of ${ttl} s. DNS drops an instance at its ${failures === 1 ? 'first' : 'second'} failed health check.${lowered ? ` At ${lowered} s, an operator lowers the TTL to 3 s.` : ''}`,
    assumptions:
      'Ada’s cache is empty at first. She asks DNS only when she makes a call and has no unexpired answer. A failed call changes nothing in her cache. Messages take no time.',
    figure: [{ type: 'times', lanes }],
    parts: [
      {
        id: 'lookups',
        type: 'set',
        picks: 'name',
        label: 'After her first call, at which calls does Ada ask DNS again?',
        options: calls.slice(1).map(String),
        right: played.slice(1).flatMap(({ time, looksUp }) => (looksUp ? time : [])),
        rule: 'An answer lasts for the TTL that it came with, from the moment of its lookup. Using it does not extend it.',
        why: played.slice(1).map(({ why }) => why),
      },
      {
        id: 'cured',
        type: 'number',
        label: 'At which second does she first get an answer without f2?',
        right: [cured.time],
        rule: 'Two delays add up: the health checks must notice, and then the cached answer must expire.',
        why: `f2 dies at ${dies} s, and DNS drops it at ${dropped} s. Ada’s next lookup is at ${cured.time} s.`,
      },
    ],
    reasons: () => ({
      figure: [{ type: 'times', lanes, bars: { name: 'a cached answer', spans } }],
      marks: [mark.note('bad', `Checks ${dropped}`, 'drop'), mark.note('ok', `Ada calls ${cured.time}`, 'no f2')],
    }),
    story: () => run.story(2),
  }
}
