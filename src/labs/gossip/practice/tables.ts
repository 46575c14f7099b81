import { type Dice, type Difficulty, listOf, mark, must, type Pose, type Posed, upTo } from '../../../kit/index.ts'
import { ageOf, isRise } from '../protocol/counters.ts'

/** Times are in whole seconds. */
type Row = { count: number; at: number }

const RULES = {
  merge:
    'A row changes only if the counter is higher, or if there is no row. It then gets the time on the receiver’s own clock.',
  fail: 'A row fails one failure time after its counter last rose, by the receiver’s own clock.',
  remove: 'A row is removed one cleanup time after it has failed. A counter that is not higher restarts nothing.',
}

const rowText = ({ count, at }: Row): string => `${count} at ${at} s`

/** On hard, g1 lacks one row, and others may have failed already. The sender's clock differs from g1's. */
function draw(dice: Dice, difficulty: Difficulty) {
  const now = dice.between(40, 120)
  const failTime = dice.between(6, 15)
  const times = { failTime, cleanupTime: dice.between(failTime, 2 * failTime) }
  const theirClock = now + dice.pick([-1, 1]) * dice.between(3, 20)
  const isHard = difficulty === 'hard'
  const missing = isHard ? dice.between(2, 5) : 0
  const members = upTo(difficulty === 'easy' ? 4 : 5).map((i) => {
    const count = dice.between(20, 90)
    const own = i === missing ? undefined : { count, at: now - dice.between(1, isHard ? failTime + 4 : failTime - 1) }
    const sent =
      i === 1
        ? { count: count + dice.between(1, 5), at: theirClock }
        : { count: count + dice.between(-3, 3), at: theirClock - dice.between(1, failTime - 1) }
    const rises = isRise(sent.count, own && { ...own, ...ageOf(own.at, now, times) })
    const after = rises || own === undefined ? { count: sent.count, at: now } : own
    return { id: `g${i + 1}`, own, sent, rises, after, failsAt: after.at + failTime }
  })
  const later = now + dice.between(2, failTime - 1)
  const others = members.slice(1)
  const risen = others.find(({ rises }) => rises)
  const kept = others.find(({ own, sent }) => own?.count === sent.count)
  const hasTie = members.some(({ own }) => own && [now, later].includes(own.at + failTime))
  const hasTrap = members.some(({ own, rises }) => rises && own && own.at + failTime < later)
  const isMixed = hasTrap && members.some(({ failsAt }) => failsAt < later)
  if (risen === undefined || kept === undefined || hasTie || (isHard && !isMixed)) return false
  return { ...times, now, theirClock, later, members, risen, kept }
}

type Drawn = Exclude<ReturnType<typeof draw>, false>

function partsOf(
  { now, later, failTime, cleanupTime, members, risen, kept }: Drawn,
  difficulty: Difficulty,
): Posed['parts'] {
  const among = { type: 'set', picks: 'name', options: members.map(({ id }) => id) } as const
  const changed = {
    ...among,
    id: 'changed',
    label: 'Which rows does g1 change or add?',
    right: members.flatMap(({ id, rises }) => (rises ? id : [])),
    rule: RULES.merge,
    why: members.map(
      ({ id, own, sent, rises, after }) =>
        `${id}: ${own ? `${sent.count} is ${rises ? '' : 'not '}higher than ${own.count}` : 'g1 has no row'}, so the row ${rises ? 'becomes' : 'stays'} ${rowText(after)}.`,
    ),
  }
  const fails = {
    id: 'fails',
    type: 'number',
    label: `At which second does g1 mark ${risen.id} as failed?`,
    right: [risen.failsAt],
    rule: RULES.fail,
    why: `${risen.id}’s counter rises at ${now} s on g1’s clock, and ${now} + ${failTime} = ${risen.failsAt}.`,
  } as const
  const failed = {
    ...among,
    id: 'failed',
    label: `Which members are marked as failed at g1 at ${later} s?`,
    right: members.flatMap(({ id, failsAt }) => (failsAt < later ? id : [])),
    rule: RULES.fail,
    why: members.map(({ id, after, failsAt }) => `${id} last rose at ${after.at} s, so it fails at ${failsAt} s.`),
  }
  const removed = {
    id: 'removed',
    type: 'number',
    label: `At which second does g1 remove its row for ${kept.id}?`,
    right: [kept.failsAt + cleanupTime],
    rule: RULES.remove,
    why: `${kept.id}’s counter is equal, so its time stays ${kept.after.at} s, and ${kept.after.at} + ${failTime} + ${cleanupTime} = ${kept.failsAt + cleanupTime}.`,
  } as const
  return { easy: [changed, fails], medium: [changed, fails, removed], hard: [changed, failed, removed] }[difficulty]
}

export const pose: Pose = (dice, difficulty) => {
  const drawn = dice.until(() => {
    const one = draw(dice, difficulty)
    return one && one.members.every(({ failsAt }) => failsAt + one.cleanupTime > one.later) && one
  })
  const { now, failTime, cleanupTime, members } = drawn
  const rows = members.map(({ id, own, sent }) => ({
    name: id,
    cells: [own ? { text: rowText(own), hue: 1 } : 'no row', { text: rowText(sent), hue: 3 }],
  }))
  return {
    text: `Servers gossip tables of heartbeat counters. A row has a member’s counter, and the second at which it last rose. The times in a table are on the clock of the server that keeps that table. g2’s table reaches g1 when g1’s clock shows ${now} s. The failure time is ${failTime} s, and a failed row is removed after a cleanup time of ${cleanupTime} s more.`,
    assumptions:
      'No other table arrives afterwards. The clocks are not synchronized. A higher counter revives a failed row.',
    figure: [{ type: 'table', hasServers: true, columns: ['Member', 'In g1’s table', 'In g2’s table'], rows }],
    parts: partsOf(drawn, difficulty),
    typed: startOf(drawn, now),
    reasons: () => ({
      marks: members.map(({ id, rises, after, failsAt }) =>
        mark.note(
          rises ? 'ok' : 'accent',
          id,
          `g1 ${rises ? 'notes' : 'keeps'} ${rowText(after)}`,
          `fails ${failsAt}, gone ${failsAt + cleanupTime}`,
        ),
      ),
    }),
    story: () => storyOf(drawn, difficulty === 'hard'),
  }
}

function startOf({ members, theirClock, failTime, cleanupTime }: Drawn, clock: number) {
  const tableOf = (side: 'own' | 'sent') =>
    members.flatMap((one) => (one[side] ? `${one.id} ${one[side].count} ${one[side].at}` : [])).join(', ')
  return {
    counters: { g1: tableOf('own'), g2: tableOf('sent') },
    clocks: { g1: clock, g2: theirClock },
    fail: failTime,
    cleanup: cleanupTime,
  }
}

/** The table travels for one second. Nobody else gossips, and the run's checks confirm each time to the millisecond. */
function storyOf(drawn: Drawn, isHard: boolean) {
  const { now, later, members, risen, kept, cleanupTime } = drawn
  const ms = (second: number) => 1000 * (second - now + 1)
  const failed = members.filter(({ failsAt }) => failsAt < later).map(({ id }) => id)
  const moments = [
    isHard
      ? {
          second: later,
          tell: `At ${later} s, g1 holds ${listOf(failed)} as failed.`,
          check: members.map(({ id }) => `g1 believes ${id} is ${failed.includes(id) ? 'dead' : 'alive'}`),
        }
      : {
          second: risen.failsAt,
          tell: `At ${risen.failsAt} s, g1 marks ${risen.id} as failed.`,
          check: [`g1 believes ${risen.id} is dead`],
        },
    {
      second: kept.failsAt + cleanupTime,
      tell: `At ${kept.failsAt + cleanupTime} s, g1 removes its row for ${kept.id}.`,
      check: [`g1 believes ${kept.id} is unknown`],
    },
  ].toSorted((a, b) => a.second - b.second)
  return {
    servers: members.length + 1,
    speed: 3,
    until: `${ms(must(moments.at(-1), 'a moment').second) + 1000}ms`,
    setup: { config: { heartbeatInterval: '3600s' }, network: { latency: '1s' }, start: startOf(drawn, now - 1) },
    expect: [
      'always no violation',
      `always not g1 believes ${kept.id} is unknown within ${ms(kept.failsAt + cleanupTime) - 1}ms`,
      ...(isHard ? [] : [`always not g1 believes ${risen.id} is dead within ${ms(risen.failsAt) - 1}ms`]),
    ],
    beats: [
      {
        run: { script: [{ at: '0ms', do: { sendTable: 'g2', to: 'g1' } }] },
        at: '900ms',
        tell: 'g2’s table is on its way to g1. It carries only the counters, because g2’s times mean nothing on g1’s clock.',
        stage: { picture: 'counters' },
        next: 'Merge it',
      },
      {
        at: '1001ms',
        tell: `g1 takes the counters of ${listOf(members.flatMap(({ id, rises }) => (rises ? id : [])))}, and notes ${now} s for each.`,
        check: members.map(({ id, after }) => `g1 holds ${id} with counter ${after.count} since second ${after.at}`),
      },
      ...moments.map(({ second, ...beat }, i) => ({ at: `${ms(second) + 2 + i}ms`, ...beat })),
    ],
  }
}
