import { type JudgedAnswer, who, type WorldView } from '../../../../kit/index.ts'
import { answerBubble, Appear, Bubble, fitLine, Label, Person, Presence, useAnswers } from '../../../../ui/index.ts'
import { winnersOf } from '../../view-model/ballots.ts'
import type { PaxosView } from '../../view-model/view-types.ts'
import { clientXOf, type Frame } from './frame.ts'
import { operationText } from '../../narration/labels.ts'

interface Petition {
  client: string
  name: string
  title: string
  /** The title where room is short. */
  brief?: string | undefined
  text?: string | undefined
  color?: string
  verdict?: JudgedAnswer['verdict']
}

/** The words of a client that waits, or else of the one whose answer was judged last. Under a workload they would flicker. */
export function usePetition(view: PaxosView, { workload }: WorldView): Petition | null {
  const answer = useAnswers().at(-1)
  if (workload !== null) return null
  const [first, ...others] = view.clients.filter(({ text }) => text !== null)
  const rest = others.length > 1 ? `${others.length} others wait too` : others[0] && `${who(others[0].id)} waits too`
  if (first !== undefined)
    return {
      client: first.id,
      name: who(first.id),
      title: first.text ?? '',
      text: rest ?? (view.mode === 'log' ? 'no answer yet' : undefined),
    }
  if (answer === undefined) return null
  const { client } = answer
  const name = who(client)
  const winners = winnersOf(view).map(({ text }) => text)
  return winners.length > 1
    ? {
        client,
        name,
        verdict: 'wrong',
        title: '✕ Two winners',
        text: winners.slice(0, 2).join(' and '),
        color: 'var(--bad)',
      }
    : { client, name, verdict: answer.verdict, ...answerBubble(answer), brief: briefOf(view, answer) }
}

function briefOf({ clients }: PaxosView, answer: JudgedAnswer): string | undefined {
  const { what, outcome } = clients.find(({ id }) => id === answer.client)?.request ?? {}
  if (answer.verdict === 'unknown')
    return answerBubble({ ...answer, title: what?.type === 'write' ? 'Saved?' : 'Unknown' }).title
  const title = outcome?.type === 'chosen' ? outcome.value : outcome?.type === 'written' && what && operationText(what)
  return title && answer.verdict === 'right' ? answerBubble({ ...answer, title }).title : undefined
}

/** Whether a cut puts the client on the right. The flag or the house then takes the left. */
export const useIsSwapped = (view: PaxosView, world: WorldView, { wings }: Frame): boolean =>
  wings[usePetition(view, world)?.client ?? ''] === 'right'

/** One client at a time is drawn. With one value, servers also propose by themselves, so she waits for a request. */
export function Petitioner({ view, world, frame }: { view: PaxosView; world: WorldView; frame: Frame }) {
  const { style, footY, size, font, side } = frame
  const petition = usePetition(view, world)
  const { client = 'c1', name = who(client), title = '', brief = title, text, color, verdict } = petition ?? {}
  const x = clientXOf(frame, client)
  const tall = size * 1.12
  const room = side - 12 - 28
  const isRight = frame.wings[client] === 'right'
  const home = frame.wings[client] === 'neither' && world.processes.find(({ id }) => id === client)?.beside
  const left = isRight ? frame.width - side : 0
  const mood = verdict === undefined ? 'calm' : verdict === 'right' ? 'happy' : 'worried'
  return (
    <Presence>
      {style.petitionIn === 'bubble' && (view.mode === 'log' || petition !== null) && (
        <Appear key={left} x={x} y={footY}>
          <g role="img" aria-label={`${name}: ${title || 'no request'}`} data-verdict={verdict}>
            <Person size={tall} who={name} facing={isRight ? 'left' : 'right'} mood={mood} />
            <Label text={home ? `${name}, at ${home}` : name} y={font.small} size={font.small} weight={660} />
            {petition !== null && (
              <Bubble
                to={{ x: 0, y: -tall - 4 }}
                title={fitLine([title, brief], room, 16.4)}
                text={text && fitLine(text, room, 14)}
                {...{ color, size: 14, within: { x: left + 6 - x, y: 2 - footY, width: side - 12, height: footY } }}
              />
            )}
          </g>
        </Appear>
      )}
    </Presence>
  )
}
