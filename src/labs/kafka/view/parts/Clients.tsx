import type { WorldView } from '../../../../kit/index.ts'
import { memoByValue, useSpeeches } from '../../../../ui/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { ConsumerView, KafkaView, ProducerView } from '../../view-model/view-types.ts'
import { lostRecords } from '../../view-model/predict-crash.ts'
import { describe } from '../describe.ts'
import { spell } from '../../view-model/names.ts'
import { type BoardLine, isSentAgain, readBy, receiptsOf } from './board-lines.ts'
import { Board, type BoardProps } from './Board.tsx'
import { chosenPartition } from '../../view-model/chosen.ts'
import { boardIn, isTall, Party, type PartyProps, type Saying } from './Party.tsx'
import { footOf, type RackLayout } from './rack-layout.ts'
import { Side } from './Side.tsx'

export interface Shown {
  view: KafkaView
  world: WorldView
  layout: RackLayout
}

/** Where a client stands and what it is called. */
export function partyOf({ view, world, layout }: Shown, { id, status }: ProducerView | ConsumerView) {
  const box = layout.parties.get(id)
  return box && { id, status, box, unit: layout.unit, name: spell(id, view), label: describe(view, world, id) }
}

/** The producers with their receipts, and the consumers with what they have read. */
export function Clients(shown: Shown) {
  const { view } = shown
  const remarkOf = useProducerRemarks(shown)
  // The boards show the loss of a record’s last copy at once, before the next leader is elected.
  const lost = [...new Set([...view.exposed.filter(({ holders }) => holders.length === 0), ...lostRecords(view)])]
  const missed = lost.filter((one) => !isSentAgain(view, one))
  return [...view.producers, ...view.consumers].map((client) => {
    const party = partyOf(shown, client)
    if (party === undefined) return null
    const isProducer = 'requests' in client
    const lines = isProducer ? receiptsOf(view, client, lost) : readBy(client, missed)
    const title = isProducer ? (client.isFenced ? 'Fenced' : 'Acks') : 'Has read'
    const heading = isTall(party.box, party.unit) ? title : party.box.width < 120 ? client.id : party.name
    const speech = isProducer ? remarkOf({ ...client, lines }) : moodOf(lines)
    return (
      <Client key={client.id} {...party} {...speech} {...{ heading, lines }} surface={isProducer ? 'cork' : 'slate'} />
    )
  })
}

/** Marks each client that is cut off from its own broker. */
export function ClientSides({ world, layout: { parties, unit } }: Omit<Shown, 'view'>) {
  return [...parties].map(([id, box]) => {
    const [x, rise] = isTall(box, unit) ? [footOf(box, id), 68 * unit] : [box.x + 26, 10]
    return <Side key={id} world={world} of={id} x={x} y={box.y + box.height - rise} />
  })
}

const Client = memoByValue(function Client(props: PartyProps & Omit<BoardProps, 'box'>) {
  return (
    <Party {...props}>
      <Board {...props} box={boardIn(props.box, props.unit)} />
    </Party>
  )
})

const moodOf = (lines: readonly BoardLine[]): Saying => ({
  mood: lines.some(({ state }) => state === 'gap') ? 'worried' : lines.length > 0 ? 'happy' : 'calm',
})

type Producer = ProducerView & { lines: readonly BoardLine[] }

/** A producer speaks only about records that the user sends one by one. */
function useProducerRemarks({ view, world }: Shown): (producer: Producer) => Saying {
  const { acks } = world.config as KafkaConfig
  const { isr, minInsync } = chosenPartition(view)
  const isAnyDown = view.controller.brokers.some(({ status }) => status === 'down')
  const { speechOf } = useSpeeches<Producer>({
    request({ lines }) {
      if (lines.at(-1)?.state !== 'waiting') return null
      if (acks !== 'all') return {}
      if (isr.length < minInsync) return { mood: 'worried', text: ['I must try again.'] }
      return { text: [isAnyDown ? 'No ack? I resend!' : 'acks=all, so I wait.'] }
    },
    answer({ verdict }, { lines }) {
      if (verdict === 'lost') return { text: ['But I have an ack!'] }
      const isResent = verdict === 'right' && acks === 'all' && lines.at(-2)?.state === 'void'
      return { text: isResent ? ['Sent again, and safe!'] : [], color: undefined }
    },
  })
  if (view.transactions !== null || world.workload !== null || view.producers[0]?.requests.at(-1)?.isPoem)
    return () => ({ mood: 'calm' })
  return (producer) =>
    acks === '0' ? { mood: 'calm', text: ['I need no ack.'] } : (speechOf(producer) ?? { mood: 'calm' })
}
