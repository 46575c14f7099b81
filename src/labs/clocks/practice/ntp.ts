import { type Dice, type Difficulty, mark, type Pose, type Posed, type Sketch } from '../../../kit/index.ts'
import { ntpSample } from '../protocol/ntp/arithmetic.ts'

/** On easy the server answers at once, and is ahead. */
export const pose: Pose = (dice, difficulty) => dice.until(() => draft(dice, difficulty))

function draft(dice: Dice, difficulty: Difficulty): Posed | false {
  const out = 2 * dice.between(3, 25)
  const back = 2 * dice.between(3, 25)
  const [held, ahead] = difficulty === 'easy' ? [0, dice.between(30, 90)] : [dice.between(3, 20), dice.between(-90, 90)]
  const t1 = 10 * dice.between(10, 60)
  const t2 = t1 + out + ahead
  const t3 = t1 + out + ahead + held
  const t4 = t1 + out + held + back
  const { offset, delay } = ntpSample(t1, t2, t3, t4)
  if (offset === 0) return false
  const bounds = {
    id: 'bounds',
    type: 'list',
    length: 2,
    isAscending: true,
    label: 'What are the lowest and the highest value that the true offset can have?',
    right: [offset - delay / 2, offset + delay / 2],
    rule: 'All of the delay may lie on one way, so the estimate is wrong by up to half the delay.',
    why: `That is ${offset} ± ${delay / 2}.`,
  } as const
  const rows = [
    { name: 'Client', cells: [`sent ${t1}`, `received ${t4}`] },
    { name: 'Server', cells: [`received ${t2}`, `sent ${t3}`] },
  ]
  return {
    text: 'A client asks a time server once, as in NTP. Each stamps the request and the reply by its own clock, in milliseconds.',
    assumptions:
      'The offset is what the client must add to its clock, and may be negative. Neither clock drifts. A message may take any time from 0 up.',
    figure: [
      {
        type: 'table',
        hasServers: false,
        look: 'exchange',
        columns: ['Clock', 'Request', 'Reply'],
        rows: rows.map(({ name, cells }) => ({ name, cells: cells.map((text, i) => ({ text, hue: 1 + 2 * i })) })),
      },
    ],
    parts: [
      {
        id: 'delay',
        type: 'number',
        label: 'How many milliseconds do both messages spend in the network together?',
        right: [delay],
        rule: 'The delay is the client’s wait, less the time at the server.',
        why: `(${t4} - ${t1}) - (${t3} - ${t2}) = ${delay}.`,
      },
      {
        id: 'offset',
        type: 'number',
        label: 'Which offset does NTP estimate?',
        right: [offset],
        rule: 'NTP assumes that the reply took half the delay.',
        why: `On its arrival, the server’s clock would show ${t3} + ${delay / 2}, and the client’s shows ${t4}. The difference is ${offset}.`,
      },
      ...(difficulty === 'hard' ? [bounds] : []),
    ],
    typed: { t1, t2, t3, t4 },
    reasons: () => reasonsOf(t4 - t1, t3 - t2, delay / 2, t4 + offset),
    story: () => storyOf({ t1, out, held, back, ahead, offset, delay }),
  }
}

const reasonsOf = (waited: number, held: number, way: number, estimate: number): Sketch => ({
  marks: [
    mark.note('accent', 'waiting', `waits ${waited}`),
    mark.note('accent', 'holding', `holds ${held}`),
    ...['request', 'reply'].map((place) => mark.note('accent', place, `about ${way}`)),
    mark.note('ok', 'estimate', `by then ${estimate}`),
    mark.arrow('ok', 'arrival', 'estimate'),
  ],
})

const signed = (ms: number): string => `${ms < 0 ? '' : '+'}${ms}ms`

/** Alice asks at 100 ms. The server is paused for as long as it holds the request. */
function storyOf(drawn: Record<'t1' | 'out' | 'held' | 'back' | 'ahead' | 'offset' | 'delay', number>) {
  const { t1, out, held, back, ahead, offset, delay } = drawn
  const arrived = `${(100 + out) * 1000 + 1}us`
  const clocks = [{ clock: `alice ${signed(t1 - 100)}` }, { clock: `ntp1 ${signed(t1 - 100 + ahead)}` }]
  const beats = [
    {
      run: { script: [{ at: '0ms', do: [...clocks, { latency: `alice > ntp1 ${out}ms` }] }] },
      at: '101ms',
      tell: `Alice is the client. She sends her request when her clock shows ${t1}.`,
      stage: { picture: 'stamps', hide: ['offset'] },
      next: 'Wait for the reply',
      then:
        held === 0
          ? [{ at: arrived, do: { fire: 'ntp1 reply 1' } }]
          : [
              { at: arrived, do: { pause: 'ntp1' } },
              { at: `${100 + out + held}ms`, do: { resume: 'ntp1' } },
            ],
    },
    {
      at: `${101 + delay + held}ms`,
      tell: `Alice waited ${delay + held} ms, and the server held the request for ${held} ms. That leaves ${delay} ms in the network.`,
      check: [`alice measured a round trip of ${delay} ms`],
    },
    {
      tell: `She assumes ${delay / 2} ms for each way, and so estimates an offset of ${offset} ms.`,
      say: `In this run the ways took ${out} and ${back} ms, and the true offset was ${ahead} ms. The stamps cannot tell her that.`,
      stage: { show: ['offset'] },
      check: [`alice measured an offset of ${Math.abs(offset)} ms`],
    },
  ]
  const setup = {
    config: { plan: 'none', sync: 'single', timeServers: 1 },
    clocks: { offset: '0ms', driftPpm: 0 },
    network: { latency: `${back}ms` },
  }
  return { servers: 1, speed: 0.03, until: '1s', setup, beats }
}
