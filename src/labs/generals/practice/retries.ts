import { type Dice, type Difficulty, listOf, mark, plural, type Pose, Rehearsal, upTo } from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { TwoGenerals } from '../types.ts'

const TIMEOUT = 100
const LATENCY = 10
const TICK = 10
/** The shop sends its first request at this time of the run. */
const BEGIN = 210
const LOST = Infinity

/** Some answer arrives before the table runs out, and no two things happen at once. From version 2, on hard, it is late and not for try 1. */
function draw(dice: Dice, difficulty: Difficulty, version: number) {
  const way = (longest: number) => (dice.chance(0.35) ? LOST : TICK * dice.between(2, longest))
  const tries = upTo(difficulty === 'hard' ? 6 : 5).map((number) => {
    const sent = TIMEOUT * (number - 1)
    const out = way(difficulty === 'hard' ? 28 : 6)
    const back = out === LOST ? LOST : way(difficulty === 'easy' ? 4 : 28)
    return { number, sent, out, back, arrives: sent + out, answered: sent + out + back }
  })
  const times = tries.flatMap(({ sent, arrives, answered }) => [sent, arrives, answered]).filter(Number.isFinite)
  const first = Math.min(...tries.map(({ answered }) => answered))
  const isTricky = tries.some(({ sent, answered }) => answered === first && sent > 0 && answered > sent + TIMEOUT)
  if (version > 1 && difficulty === 'hard' && !isTricky) return false
  return new Set(times).size === times.length && first > TIMEOUT && first < TIMEOUT * tries.length && tries
}

type Tries = Exclude<ReturnType<typeof draw>, false>

/** Gives each message that the engine sends its fate. */
function play(tries: Tries) {
  const run = new Rehearsal<TwoGenerals>(lab, {
    servers: 2,
    latencyMs: LATENCY,
    config: { words: 1, capture: 'network', callTimeout: `${TIMEOUT}ms` },
  })
  run
    .do({ mistake: 'actOnEveryCopy' })
    .at(BEGIN - LATENCY)
    .do({ deed: 'c1' })
    .wait(1)
  run.tell('Ada pays. The shop will ask the bank every 100 ms until an answer arrives.', {
    say: 'The picture follows the newest try. It marks an older message as lost at the timeout, even if that arrives later.',
    stage: { picture: 'calls' },
  })
  const send = (id: string, takes: number) =>
    run.do(takes === LOST ? { drop: id } : { delay: `${id} by ${takes - LATENCY}ms` })
  const charges = () => run.notes.filter(({ note }) => note.type === 'did').length
  const sent: typeof tries = []
  const isUnderWay = (time: number) => sent.some(({ arrives }) => arrives !== LOST && arrives >= time)
  let answeredAt = 0
  for (let time = 0; answeredAt === 0 || isUnderWay(time); time += TICK) {
    const shop = run.at(BEGIN + time + 4).world.state('A1')
    if (answeredAt === 0 && shop?.kind === 'army' && Object.keys(shop.asked).length === 0) {
      answeredAt = time
      run.tell(`After ${time} ms and ${plural(sent.length, 'request')}, the shop has an answer and stops asking.`)
    }
    const next = tries.find((one) => one.sent === time)
    const arrived = sent.find((one) => one.arrives === time)
    // The first message of this link was the generals' letter.
    if (next && answeredAt === 0) send(`A1>A2#${sent.push(next) + 1}`, next.out)
    if (arrived) send(`A2>A1#${charges()}`, arrived.back)
  }
  run.wait(LATENCY).tell(`The bank ran every request that arrived, which makes ${plural(charges(), 'charge')}.`, {
    check: [`a deed was done ${charges()} times`],
  })
  return { run, sent, answeredAt, charges: charges() }
}

/** The tries that were sent, up to a time. */
function sketchOf(tries: Tries, answeredAt: number, until = Infinity) {
  const way = (kind: number, from: number, to: number) =>
    to === LOST ? { kind, from, to: from + TIMEOUT / 3, isLost: true } : { kind, from, to }
  const rows = tries.map(({ number, sent, arrives, answered }) => ({
    name: `Try ${number}`,
    spans: [way(0, sent, arrives), ...(arrives === LOST ? [] : [way(1, arrives, answered)])],
  }))
  const marks = tries.map(({ number, arrives, answered }) => {
    const words = [
      arrives !== LOST && arrives <= until ? 'charged' : [],
      answered === answeredAt && answered <= until ? 'its answer is the first' : [],
    ]
    return mark.note('accent', `Try ${number}`, ...words.flat())
  })
  const kinds = [
    { text: 'request, in ms', hue: 1 },
    { text: 'answer', hue: 3 },
  ]
  const moment = answeredAt <= until && { moment: { at: answeredAt, text: 'the shop stops' } }
  return { marks, figure: [{ type: 'spans', kinds, rows, until, ...moment } as const] }
}

function replayOf(tries: Tries, answeredAt: number) {
  const charges = tries.filter(({ out }) => out !== LOST).toSorted((a, b) => a.arrives - b.arrives)
  const events = [
    ...tries.map(({ number, sent, out }) => ({
      at: sent,
      text: `the shop ${number > 1 ? 'has no answer, and ' : ''}sends try ${number}.${out === LOST ? ' It is lost.' : ''}`,
    })),
    ...charges.map(({ number, arrives, back }, i) => ({
      at: arrives,
      text: `try ${number} reaches the bank. That makes ${plural(i + 1, 'charge')}.${back === LOST ? ' Its answer is lost.' : ''}`,
    })),
    {
      at: answeredAt,
      text: `the answer to try ${tries.find(({ answered }) => answered === answeredAt)?.number} reaches the shop, which stops asking.`,
    },
  ]
  return [
    ...events
      .toSorted((a, b) => a.at - b.at)
      .map(({ at, text }) => ({ tell: `At ${at} ms, ${text}`, ...sketchOf(tries, answeredAt, at) })),
    {
      tell: `The first answer came at ${answeredAt} ms, and the card has ${plural(charges.length, 'charge')}.`,
      ...sketchOf(tries, answeredAt),
    },
  ]
}

const cellOf = (takes: number, hue: number) => (takes === LOST ? 'lost' : { text: `${takes} ms`, hue })

export const pose: Pose = (dice, difficulty, version) => {
  const tries = dice.until(() => draw(dice, difficulty, version))
  const { run, sent, answeredAt, charges } = play(tries)
  const rows = tries.map(({ number, sent: at, out, back }) => ({
    name: `${number}`,
    cells: [`${at} ms`, cellOf(out, 1), out === LOST ? '' : cellOf(back, 3)],
  }))
  const table = {
    type: 'table',
    hasServers: false,
    columns: ['Try', version > 1 ? 'Sent at' : 'Due at', 'Request', 'Answer'],
    rows,
  } as const
  return {
    text: 'A shop asks a bank to charge a card, and repeats the request every 100 ms until an answer arrives. The table says how long each message would travel, if that try is sent at all.',
    assumptions:
      'The bank cannot recognise a repeat: it charges for each request that arrives, and answers at once. The shop takes an answer to any try, however late.',
    figure: [table],
    parts: [
      {
        id: 'answered',
        type: 'number',
        label: 'At which time, in ms, does the shop get its first answer?',
        right: [answeredAt],
        rule: 'A timeout cancels nothing. The first answer to arrive counts, whichever try it belongs to.',
        why: sent.flatMap(({ number, sent: at, out, back, answered }) =>
          answered === LOST ? [] : `Try ${number} is answered at ${at} + ${out} + ${back} = ${answered} ms.`,
        ),
      },
      {
        id: 'charges',
        type: 'number',
        label: 'How many times is the card charged in the end?',
        right: [charges],
        rule: 'Every request that arrives is run, even if its answer is lost or the shop has stopped waiting.',
        why: `The shop sends ${sent.length} tries before ${answeredAt} ms. The bank gets ${listOf(sent.flatMap(({ number, out }) => (out === LOST ? [] : `try ${number}`)))}.`,
      },
    ],
    reasons() {
      const { marks, figure } = sketchOf(sent, answeredAt)
      return { marks, figure: [...figure, table] }
    },
    replay: () => replayOf(sent, answeredAt),
    story: () => ({ ...run.story(0.05), ...(charges > 1 && { expect: ['violation of "Done Once"'] }) }),
  }
}
