import { crossingOf, type Dice, type Difficulty, listOf, mark, type Pose } from '../../../kit/index.ts'
import { laneId } from '../protocol/diagram.ts'
import { diagramStory, drawDiagram, LEGEND } from './diagrams.ts'

/** A message is always in flight, which is no fault. The cut has one orphan or none. */
function draw(dice: Dice, difficulty: Difficulty, orphans: number) {
  const { lanes, events } = drawDiagram(dice, difficulty)
  const cut = lanes.map(() => dice.between(1, 6))
  const counts = lanes.map((own, lane) => own.events.filter(({ slot }) => slot <= (cut[lane] ?? 0)).length)
  const messages = events.flatMap((sender) =>
    events
      .filter(({ from }) => from === sender.name)
      .map(({ name, lane, number }) => ({
        name: `${sender.name}-${name}`,
        crossing: crossingOf({ from: sender.lane, to: lane, sent: sender.number, received: number }, counts),
      })),
  )
  const named = (wanted: string) => messages.filter(({ crossing }) => crossing === wanted).map(({ name }) => name)
  const flying = named('in flight')
  // A straight cut would give the answer away.
  const bends =
    Math.max(...cut) - Math.min(...cut) > 1 && lanes.every((own, lane) => (counts[lane] ?? 0) % own.events.length > 0)
  return (
    bends &&
    named('orphan').length === orphans &&
    flying.length % messages.length > 0 && { lanes, cut, counts, messages, flying, orphan: named('orphan')[0] }
  )
}

const CROSSINGS = {
  before: 'is sent and received before the cut',
  after: 'is sent and received after the cut',
  'in flight': 'is sent before the cut, and received after it',
  lost: 'is lost',
  orphan: 'is received before the cut, but sent after it',
}

function marksOf(message: string, isOrphan: boolean) {
  const tone = isOrphan ? 'bad' : 'ok'
  const [from = '', to = ''] = message.split('-')
  return [mark.arrow(tone, from, to), mark.note(tone, from, isOrphan ? 'sent later' : 'in flight')]
}

export const pose: Pose = (dice, difficulty) => {
  const orphans = Number(dice.chance(0.6))
  const { lanes, cut, counts, messages, flying, orphan } = dice.until(() => draw(dice, difficulty, orphans))
  const names = messages.map(({ name }) => name)
  const verdict = (culprit: string | undefined) => (culprit ? `No, because of ${culprit}` : 'Yes')
  const why = orphan
    ? `The message ${orphan} ${CROSSINGS.orphan}.`
    : `Every message that is received before the cut is also sent before it. It does no harm that the cut catches ${listOf(flying)} in flight.`
  const at = Object.fromEntries(counts.map((count, lane) => [laneId(lane), count]))
  return {
    text: `${LEGEND} The dashed line is a cut. A message is named after the events that send and receive it.`,
    assumptions:
      'The cut holds each process’s events up to the dashed line. A message is in flight if the cut holds its sending but not its receipt.',
    figure: [{ type: 'diagram', lanes, cut }],
    parts: [
      {
        id: 'verdict',
        type: 'choice',
        weight: 2,
        label: 'Is the cut consistent?',
        options: [undefined, ...names].map(verdict),
        right: [verdict(orphan)],
        rule: 'A cut is consistent if it holds the sending of every message whose receipt it holds.',
        why,
      },
      {
        id: 'inFlight',
        type: 'set',
        label: 'Which messages are in flight at the cut?',
        options: names,
        right: flying,
        rule: 'A message is in flight if it has been sent and not yet received.',
        why: messages.map(({ name, crossing }) => `The message ${name} ${CROSSINGS[crossing]}.`),
      },
    ],
    asked: { last: lanes.map(({ events }, lane) => events[(counts[lane] ?? 0) - 1]?.name).join(' ') },
    reasons: () => ({
      marks: [...flying.flatMap((name) => marksOf(name, false)), ...(orphan ? marksOf(orphan, true) : [])],
    }),
    story: () =>
      diagramStory({ lanes }, 'vector', {
        tell: why,
        say: 'Drag the handles to try other cuts.',
        cut: { at, is: orphan ? 'inconsistent' : 'in flight' },
      }),
  }
}
