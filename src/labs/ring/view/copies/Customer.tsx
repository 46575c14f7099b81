import { nameIds, who, type WorldView } from '../../../../kit/index.ts'
import {
  Arrow,
  Cross,
  type LabProps,
  Mark,
  pathOf,
  Plate,
  routeIn,
  setInputs,
  StagePart,
  Stroke,
  Tag,
  useForbidden,
  useInputs,
  usePicture,
  useShows,
  Wire,
} from '../../../../ui/index.ts'
import type { KeyOperation } from '../../protocol/operations.ts'
import { homeOf } from '../../view-model/controls.ts'
import { draftOf, inputsAfter } from '../../view-model/draft.ts'
import { isBusy } from '../../view-model/focus.ts'
import type { ClientView, RingLabView } from '../../view-model/view-types.ts'
import { seenBeforeConflict } from '../../view-model/vectors.ts'
import { Client } from '../stage/Client.tsx'
import { useWords, type Words } from '../stage/client-words.ts'
import { READ, WRITE } from '../stage/messages.ts'
import type { CopiesLayout } from './layout.ts'
import { obstacleOf } from './reach.ts'
import { vectorText } from '../../protocol/store/versions.ts'

/** A client at its server, with its latest answer and buttons for its next request. */
export function Customer(props: LabProps<RingLabView> & { client: ClientView; layout: CopiesLayout }) {
  const { client, layout, view, world, dispatch } = props
  const words = withSeen(useWords(view).speechOf(client), client, layout, view)
  const isFree = usePicture() === undefined
  const isThere = useIsThere()(client)
  const hasBubble = useShows('bubbles')
  const mayAsk = useForbidden('ask') === null
  const { key, value, badKey, badValue } = draftOf(view, world, useInputs())
  const { id } = client
  const stand = layout.stands.get(id)
  const home = homeOf(world, id)
  if (stand === undefined || !home || !isThere) return null
  const width = stand.buttonWidth
  const button = (operation: KeyOperation, place: number, text: string) => {
    const color = operation.type === 'get' ? READ : WRITE
    const press = () => {
      setInputs(inputsAfter(operation))
      dispatch({ type: 'invoke', client: id, operation: { ...operation, via: home } })
    }
    const label = `${who(id)}: ${text.toLowerCase()} ${key} at ${who(home)}`
    return (
      <Mark id={`${text} ${id}`} label={label} at={stand.buttons[place] ?? stand} onPress={press}>
        <Plate {...{ text, color, width }} height={30} rx={15} stroke={color} strokeWidth={1.5} />
      </Mark>
    )
  }
  const merged = mergeOf(client)
  const gap = obstacleOf(world, id, home) === 'cut' && routeIn(layout, id, home)?.(0.8)
  const hasButtons = mayAsk && badKey === null
  return (
    <>
      {gap && <Tag {...gap} text="wire cut" color="var(--fault)" hollow />}
      <Client id={id} stand={stand} words={isBusy(world) || !hasBubble ? null : words} />
      <StagePart name="read-buttons" usually={isFree}>
        {hasButtons && button({ type: 'get', key }, 0, 'Read')}
      </StagePart>
      <StagePart name="write-buttons" usually={isFree}>
        {hasButtons && badValue === null && button({ type: 'put', key, value: merged ?? value }, 1, 'Write')}
      </StagePart>
      <StagePart name="merge-button" usually={false}>
        {hasButtons && merged !== undefined && button({ type: 'put', key, value: merged }, 1, 'Merge')}
      </StagePart>
    </>
  )
}

export function useIsThere(): (client: ClientView) => boolean {
  const hasIdle = useShows('idle-clients')
  const hasCleo = useShows('cleo', false)
  return ({ id, asking, receipt }) => hasIdle || (hasCleo && id === 'c3') || (asking ?? receipt) !== null
}

/** The line to a client's server. It shows another server's answer, or how far an unanswered read gets. */
export function Connection({ client, world, layout }: { client: ClientView; world: WorldView; layout: CopiesLayout }) {
  const { id, asking, receipt } = client
  const home = homeOf(world, id) ?? ''
  if (!useIsThere()(client)) return null
  const to = asking?.server ?? viaOf(client) ?? receipt?.what.via ?? home
  const isSilent = asking === null && receipt?.what.type === 'get' && receipt.outcome.type === 'unknown'
  const obstacle = isSilent && obstacleOf(world, id, to)
  const route = routeIn(layout, id, to)
  const isFromOther = asking === null && to !== home && viaOf(client) !== undefined
  if (route === null || !(isFromOther || obstacle)) return <Wire from={id} to={to} dashed />
  if (!isSilent) return <Arrow route={(t) => route(1 - t)} width={3} gap={14} color={READ} />
  if (obstacle === 'paused') return <Arrow route={route} width={4} color={READ} />
  const end = obstacle === 'cut' ? 0.5 : 1
  return (
    <>
      <Stroke d={pathOf(route, 0, end)} width={4} color={READ} />
      <Cross {...route(end)} r={8} width={4} />
    </>
  )
}

/** A client that has just read siblings writes them as one value. */
const mergeOf = ({ receipt }: ClientView) =>
  receipt?.outcome.type === 'read' && receipt.outcome.values.length > 1
    ? receipt.outcome.values.toSorted().join('+')
    : undefined

/** Beside the vectors, a client shows what it has seen. If its write left a sibling, it shows what it had seen before. */
function withSeen(words: Words | null, client: ClientView, { vectors }: CopiesLayout, view: RingLabView): Words | null {
  const { seen, asking } = client
  if (!words || !seen || !vectors || asking !== null || words.mood === 'worried') return words
  const before = seenBeforeConflict(client, view.keys)
  const vector = nameIds(vectorText(before ?? seen))
  return { ...words, text: [`${before ? 'had' : 'has'} seen ${vector}`, vector, ''] }
}

const viaOf = ({ receipt }: ClientView) => (receipt?.outcome.type === 'read' ? receipt.outcome.via : undefined)
