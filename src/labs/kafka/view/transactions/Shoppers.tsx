import { memoByValue } from '../../../../ui/index.ts'
import type { ConsumerView, KafkaView, ProducerView } from '../../view-model/view-types.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { Clients, partyOf, type Shown } from '../parts/Clients.tsx'
import { boardIn, isTall, Party, type PartyProps, type Saying } from '../parts/Party.tsx'
import { isAbandoned, isShop, newestColour, shownColours, SIDES, storedValues } from '../../view-model/boots.ts'
import { Cabinet, isHarmful, type Pair } from './Cabinet.tsx'

/** While all records are boots, the producer shows those not sent yet, and each consumer those that it has read. */
export function Shoppers(shown: Shown) {
  const { view } = shown
  if (!isShop(view)) return <Clients {...shown} />
  const gone = [...storedValues(view), ...view.traffic.flatMap(({ values }) => values)]
  const colours = shownColours(view)
  const unsent = (colour: string): Pair => ({
    colour,
    boots: isAbandoned(view, colour) ? [] : pairOf(colour).filter((one) => !gone.includes(one)),
    outcome: null,
  })
  return [...view.producers, ...view.consumers].map((client) => {
    const party = partyOf(shown, client)
    const own =
      'requests' in client
        ? { heading: 'To send', pairs: colours.map(unsent), ...orderOf(view, client) }
        : { heading: 'Received', pairs: colours.map((one) => received(view, client, one)), ...commentOf(view, client) }
    return party && <Shopper key={client.id} {...party} {...own} />
  })
}

const pairOf = (colour: string): string[] => SIDES.map((side) => `${colour} ${side}`)

const cellsOf = ({ partitions }: KafkaView, colour: string) =>
  partitions.flatMap((one) => shownCopy(one)?.cells ?? []).filter(({ value }) => value.startsWith(colour))

function received(view: KafkaView, { recent }: ConsumerView, colour: string): Pair {
  const boots = pairOf(colour).filter((boot) => recent.some(({ value }) => value === boot))
  const cells = cellsOf(view, colour)
  const isAborted = cells.some(({ transaction }) => transaction === 'aborted')
  // Partitions are read separately, so the records of a transaction do not arrive in the same instant.
  const isComing = cells.some(({ value, transaction }) => !boots.includes(value) && transaction !== 'aborted')
  return {
    colour,
    boots,
    aborted: boots.filter((boot) => cells.findLast(({ value }) => value === boot)?.transaction === 'aborted'),
    note: cells.at(-1)?.transaction ?? 'no transaction',
    outcome: isComing ? null : (([isAborted ? 'neither' : null, 'half', 'both'] as const)[boots.length] ?? null),
  }
}

const WRONG = 'var(--warn)'
const ORDERS: Readonly<Record<string, string>> = {
  open: 'My transaction is open.',
  committing: 'Commit!',
  aborting: 'Abort!',
}

/** The producer says where its transaction stands. */
function orderOf(view: KafkaView, { isFenced }: ProducerView): Saying {
  if (isFenced) return { mood: 'worried', text: ['I am fenced off.'], color: WRONG }
  const state = view.transactions?.latest.at(-1)?.state ?? ''
  const isComplete = pairOf(newestColour(view)).every((boot) => storedValues(view).includes(boot))
  const says = state === 'open' && isComplete ? 'Both are sent.' : ORDERS[state]
  return says === undefined ? { mood: 'calm' } : { mood: 'happy', text: [says] }
}

function commentOf(view: KafkaView, consumer: ConsumerView): Saying {
  const pair = received(view, consumer, newestColour(view))
  const { outcome } = pair
  if (outcome === 'half')
    return { mood: 'worried', text: ['Only one boot?'], color: isHarmful(pair) ? WRONG : undefined }
  const cells = cellsOf(view, newestColour(view))
  const isAborted = cells.some(({ value }) =>
    cells.every((one) => one.value !== value || one.transaction === 'aborted'),
  )
  if (outcome === 'both' && isAborted) return { mood: 'worried', text: ['An aborted boot?'], color: WRONG }
  return outcome === 'both' ? { mood: 'happy', text: ['A whole pair!'] } : { mood: 'calm' }
}

const Shopper = memoByValue(function Shopper(props: PartyProps & { heading: string; pairs: readonly Pair[] }) {
  const { box, unit, heading, name, pairs } = props
  return (
    <Party {...props}>
      <Cabinet box={boardIn(box, unit)} heading={isTall(box, unit) ? heading : name} pairs={pairs} />
    </Party>
  )
})
