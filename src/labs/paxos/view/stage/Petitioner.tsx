import { type JudgedAnswer, type ProcessId, who, type WorldView } from '../../../../kit/index.ts'
import {
  Appear,
  Label,
  Person,
  Presence,
  signed,
  type Speech,
  SpeechBubble,
  useSpeeches,
} from '../../../../ui/index.ts'
import type { Operation, Outcome } from '../../protocol/operations.ts'
import { winnersOf } from '../../view-model/ballots.ts'
import type { ClientView, PaxosView } from '../../view-model/view-types.ts'
import { clientXOf, type Frame, type IslandProps } from './frame.ts'
import { operationText } from '../../narration/labels.ts'

/** The client that speaks, and its words. Under a workload they would flicker. */
export function usePetition(view: PaxosView, { workload }: WorldView): (Speech & { client: ProcessId }) | null {
  const { speechOf, speakerOf } = useSpeeches<ClientView>({
    request: ({ asking }) => asking && { title: [operationText(asking.what)], text: waitingText(view) },
    answer: (answer, _, { title }) => twoWinners(view) ?? { title: [...title, ...briefOf(answer)] },
  })
  const speaker = workload === null && speakerOf(view.clients)
  const speech = speaker && speechOf(speaker)
  return speaker && speech ? { ...speech, client: speaker.id } : null
}

function waitingText({ clients, mode }: PaxosView): string[] {
  const [, second, ...more] = clients.filter(({ asking }) => asking !== null)
  if (second === undefined) return mode === 'log' ? ['no answer yet'] : []
  return [more.length > 0 ? `${more.length + 1} others wait too` : `${who(second.id)} waits too`]
}

function twoWinners(view: PaxosView): Speech | null {
  const winners = winnersOf(view).map(({ text }) => text)
  if (winners.length < 2) return null
  const text = [winners.slice(0, 2).join(' and ')]
  return { verdict: 'wrong', title: ['✕ Two winners'], text, color: 'var(--bad)', mood: 'worried' }
}

function briefOf(answer: JudgedAnswer): string[] {
  const what = answer.what as Operation
  const outcome = answer.outcome as Outcome
  if (answer.verdict === 'unknown') return [signed(answer, what.type === 'write' ? 'Saved?' : 'Unknown')]
  const title = outcome.type === 'chosen' ? outcome.value : outcome.type === 'written' && operationText(what)
  return title && answer.verdict === 'right' ? [signed(answer, title)] : []
}

/** Whether a cut puts the client on the right. The flag or the house then takes the left. */
export const useIsSwapped = (view: PaxosView, world: WorldView, { wings }: Frame): boolean =>
  wings[usePetition(view, world)?.client ?? ''] === 'right'

/** One client at a time is drawn. With one value, servers also propose by themselves, so she waits for a request. */
export function Petitioner({ view, world, frame }: IslandProps) {
  const { style, footY, size, font, side } = frame
  const petition = usePetition(view, world)
  const { client = 'c1', mood = 'calm', verdict } = petition ?? {}
  const name = who(client)
  const x = clientXOf(frame, client)
  const tall = size * 1.12
  const isRight = frame.wings[client] === 'right'
  const home = frame.wings[client] === 'neither' && world.processes.find(({ id }) => id === client)?.beside
  const left = isRight ? frame.width - side : 0
  return (
    <Presence>
      {style.petitionIn === 'bubble' && (view.mode === 'log' || petition !== null) && (
        <Appear key={left} x={x} y={footY}>
          <g role="img" aria-label={`${name}: ${petition?.title[0] ?? 'no request'}`} data-verdict={verdict}>
            <Person size={tall} who={name} facing={isRight ? 'left' : 'right'} mood={mood} />
            <Label text={home ? `${name}, at ${home}` : name} y={font.small} size={font.small} weight={660} />
            {petition !== null && (
              <SpeechBubble
                speech={petition}
                to={{ x: 0, y: -tall - 4 }}
                size={14}
                room={side - 12 - 28}
                within={{ x: left + 6 - x, y: 2 - footY, width: side - 12, height: footY }}
              />
            )}
          </g>
        </Appear>
      )}
    </Presence>
  )
}
