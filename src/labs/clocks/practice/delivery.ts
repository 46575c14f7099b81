import { type Dice, type Difficulty, listOf, mark, type Pose, upTo } from '../../../kit/index.ts'
import { deliveriesOf } from '../scripting/start/multicasts.ts'

const SIZES = { easy: [3, 3, 1], medium: [3, 4, 1], hard: [4, 5, 2] } as const

/** Some message is held. Beyond easy, another overtakes an earlier one and need not wait for it. On hard, a sender holds one too. */
function draw(dice: Dice, difficulty: Difficulty) {
  const [processes, count, held] = SIZES[difficulty]
  const lane = dice.int(processes)
  const senders = upTo(count).map(() => (lane + dice.between(1, processes - 1)) % processes)
  const sent = senders.map((_, i) => 3 * i + dice.between(1, 3))
  if (new Set(senders).size < 2) return false
  const times = upTo(processes).map((_, process) =>
    dice.until(() => {
      const longest = (i: number) => (process === lane || (i === 0 && difficulty === 'hard') ? 14 : 6)
      const row = sent.map((at, i) => (senders[i] === process ? at : at + dice.between(1, longest(i))))
      return new Set(row).size === count && row
    }),
  )
  const { delivered } = deliveriesOf({ senders, times }, 'causal')
  const messages = senders.map((sender, i) => ({
    name: `M${i + 1}`,
    sender,
    sent: sent[i] ?? 0,
    arrives: times[lane]?.[i] ?? 0,
    at: delivered[lane]?.find(({ message }) => message === i)?.at ?? 0,
    causes: (delivered[sender] ?? []).filter(({ at }) => at < (sent[i] ?? 0)).map(({ message }) => `M${message + 1}`),
  }))
  const sendsWhileHolding = messages.some(
    ({ sender, causes }, i) => (times[sender] ?? []).filter((at) => at < (sent[i] ?? 0)).length > causes.length,
  )
  if (difficulty === 'hard' && !sendsWhileHolding) return false
  const overtakes = messages.some(({ at }, i) => at < (messages[i - 1]?.at ?? 0))
  return (
    messages.filter(({ at, arrives }) => at > arrives).length >= held &&
    (overtakes || difficulty === 'easy') && { lane, senders, times, messages }
  )
}

type Drawn = Exclude<ReturnType<typeof draw>, false>
type Message = Drawn['messages'][number]

/** The messages on their way to one process, up to a time. */
function sketchOf(process: string, messages: readonly Message[], until = Infinity) {
  const kinds = [
    { text: `travels to ${process}`, hue: 1 },
    { text: 'waits there', hue: 2, isWait: true },
  ]
  const rows = messages.map(({ name, sent, arrives, at }) => ({
    name,
    spans: [{ kind: 0, from: sent, to: arrives }, ...(at > arrives ? [{ kind: 1, from: arrives, to: at }] : [])],
  }))
  const marks = messages.flatMap(({ name, causes, arrives, at }) => {
    const needs = `needs ${causes.join(' ') || 'nothing'}`
    if (at > until)
      return mark.note(arrives > until ? 'accent' : 'bad', name, needs, ...(arrives > until ? [] : ['waits']))
    return [mark.note('ok', name, needs, `delivered at ${at}`), mark.frame('ok', `${name} ${at}`)]
  })
  return { marks, figure: [{ type: 'spans', kinds, rows, until } as const] }
}

const replayOf = (process: string, messages: readonly Message[]) =>
  messages
    .toSorted((a, b) => a.arrives - b.arrives)
    .map(({ name, sender, arrives, causes }) => {
      const namesOf = (wanted: (one: Message) => boolean) => messages.filter(wanted).map((one) => one.name)
      const lacking = namesOf((one) => causes.includes(one.name) && one.at > arrives)
      const result =
        lacking.length > 0
          ? `${process} has not delivered ${listOf(lacking)} yet, so ${name} waits.`
          : `${process} delivers ${listOf(namesOf(({ at }) => at === arrives))}.`
      const tell = `${name} reaches ${process} at ${arrives}. P${sender + 1} had delivered ${listOf(causes, { empty: 'nothing' })} when it sent it. ${result}`
      return { tell, ...sketchOf(process, messages, arrives) }
    })

export const pose: Pose = (dice, difficulty) => {
  const drawn = dice.until(() => draw(dice, difficulty))
  const { lane, senders, times, messages } = drawn
  const process = `P${lane + 1}`
  const names = messages.map(({ name }) => name)
  const rows = times.map((row, own) => ({
    name: `P${own + 1}`,
    cells: row.map((at, i) => (senders[i] === own ? { text: `${at}*`, hue: i + 1 } : `${at}`)),
  }))
  const table = { type: 'table', hasServers: true, columns: ['Process', ...names], rows } as const
  const row = { name: `at ${process}`, cells: names.map((blank) => ({ blank })) }
  const blanks = { type: 'table', hasServers: false, columns: ['Delivery', ...names], rows: [row] } as const
  return {
    text: `${times.length} processes multicast in causal order. The table gives the time at which each message is sent (*) or arrives. When does ${process} deliver each one?`,
    assumptions:
      'A sender delivers its own message at once. Any other is delivered as early as causal order allows. Delivering takes no time. A message that has only arrived is no cause of anything.',
    figure: [table, blanks],
    parts: messages.map(({ name, sender, arrives, at, causes }) => ({
      id: name,
      type: 'number',
      label: `${process} delivers ${name} at`,
      right: [at],
      rule: 'A message waits for all that its sender had delivered before sending it, and for nothing else.',
      why: `P${sender + 1} had delivered ${listOf(causes, { empty: 'nothing' })} when it sent ${name}. It reaches ${process} at ${arrives}, and ${at > arrives ? `waits until ${at}` : 'need not wait'}.`,
    })),
    reasons() {
      const { marks, figure } = sketchOf(process, messages)
      return { marks, figure: [...figure, blanks, table] }
    },
    replay: () => replayOf(process, messages),
    story: () => storyOf(drawn),
  }
}

function storyOf({ lane, senders, times, messages }: Drawn) {
  const multicasts = times.map((row, own) => [
    `P${own + 1}`,
    row.map((at, i) => `${at}${senders[i] === own ? '*' : ''}`).join(' '),
  ])
  const beats = [
    {
      tell: `This diagram has the deliveries in their order. M1.${lane + 1} is the delivery of M1 at P${lane + 1}.`,
      next: 'Run it',
    },
    {
      when: times.map((_, own) => `p${own + 1} has had ${messages.length} events`).join(' and '),
      tell: `P${lane + 1} delivers ${listOf(messages.toSorted((a, b) => a.at - b.at).map(({ name, at }) => `${name} at ${at}`))}.`,
      check: messages.flatMap(({ name, causes }) =>
        causes.map((cause) => `event ${cause}.${lane + 1} precedes event ${name}.${lane + 1}`),
      ),
    },
  ]
  return { speed: 2, until: '20s', setup: { start: { multicasts: Object.fromEntries(multicasts) } }, beats }
}
