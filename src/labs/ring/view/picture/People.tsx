import { chosenClient, plural, type ProcessId, repairs, who, type WorldView } from '../../../../kit/index.ts'
import {
  type Box,
  Client,
  Label,
  type LabProps,
  Mark,
  setInputs,
  SideSign,
  useInputs,
  Wire,
} from '../../../../ui/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { valuesOf } from '../../protocol/store/versions.ts'
import { homeOf, requestBy } from '../../view-model/controls.ts'
import { mergesOf } from '../../view-model/draft.ts'
import { isBusy } from '../../view-model/focus.ts'
import { NO_SIBLINGS, type ToldSiblings, toldSiblings } from '../../view-model/table/told-siblings.ts'
import type { ClientView, KeyView, RingLabView } from '../../view-model/view-types.ts'
import { BoxedBubble } from '../stage/Client.tsx'
import { useWords, type Words } from '../stage/client-words.ts'
import type { RingLayout } from './layout.ts'

interface PeopleProps extends Pick<LabProps<RingLabView>, 'view' | 'world' | 'at' | 'dispatch'> {
  layout: RingLayout
  of: KeyView | null
}

/** Ada and Ben. Cleo joins Ada once she is chosen or has asked, and where room is short she takes her place. */
export function People(props: PeopleProps) {
  const { view, layout } = props
  const chosen = useInputs((inputs) => chosenClient(inputs, view.clients)?.id)
  const [ada, ben, cleo] = view.clients
  const { speakerOf } = useWords(view)
  const isCleo = ada !== undefined && cleo !== undefined && (chosen === cleo.id || speakerOf([ada, cleo]) === cleo)
  const hasRoom = layout.people[2]?.x !== layout.people[0]?.x
  const isThere = cleo !== undefined && (isCleo || (hasRoom && (cleo.asking ?? cleo.receipt) !== null))
  return (
    <>
      {ada && (hasRoom || !isCleo) && <Asker {...props} client={ada} box={isCleo ? null : layout.speech[0]} />}
      {ben && <Asker {...props} client={ben} box={layout.speech[1]} />}
      {isThere && <Asker {...props} client={cleo} box={isCleo ? layout.speech[0] : null} />}
    </>
  )
}

/** The server that a client's next request goes to. */
function serverOf({ id, asking }: ClientView, world: WorldView, of: KeyView | null): ProcessId {
  const [{ routing }, home = ''] = [world.config as RingConfig, homeOf(world, id)]
  return routing === 'beside' ? home : (asking?.server ?? (routing === 'inTurn' ? home : (of?.owners[0] ?? home)))
}

/** The lines from Ada and Ben to their servers, which lie behind everything else. */
export const Wires = ({ view, world, of }: Pick<PeopleProps, 'view' | 'world' | 'of'>) =>
  view.clients
    .slice(0, 2)
    .map((client) => <Wire key={client.id} from={client.id} to={serverOf(client, world, of)} dashed />)

/** An answer leaves once the ring or the copies have moved on from it, and a failure once its cause is gone. */
function isOutdated({ asking, receipt }: ClientView, { mood }: Words, { view, world, at, of }: PeopleProps): boolean {
  if (asking === null && receipt !== null && mood !== 'worried' && receipt.at < view.activity.changedAt) return true
  if (asking !== null || receipt === null || at - receipt.at < (world.config as RingConfig).clientTimeout) return false
  const { outcome, what } = receipt
  if (outcome.type === 'failed' || outcome.type === 'unknown') return repairs(world).length === 0
  if (outcome.type !== 'read' || !('key' in what) || what.key !== of?.key) return false
  return of.copies.length > 0 && of.copies.every(({ versions }) => valuesOf(versions).join() !== outcome.values.join())
}

function Asker(props: PeopleProps & { client: ClientView; box: Box | null }) {
  const { view, world, dispatch, layout, of, client, box } = props
  const { id, asking, receipt } = client
  const said = useWords(view, { namesSource: true }).speechOf(client)
  const spot = layout.spots.get(id)
  if (spot === undefined || 'r' in spot) return null
  const { routing } = world.config as RingConfig
  const home = homeOf(world, id) ?? ''
  const asks = serverOf(client, world, of)
  const what = (asking ?? receipt)?.what
  const tried = view.route?.legs[0]
  const isHeard =
    what !== undefined &&
    !isBusy(world) &&
    (asking !== null || of !== null || view.change === null) &&
    (!('key' in what) || what.via !== undefined || what.key === of?.key)
  const siblings = asking === null && of !== null ? toldSiblings(client, of) : NO_SIBLINGS
  const words = isHeard && said && !isOutdated(client, said, props) ? withKey(said, client, view, siblings) : null
  const side = layout.sectors.find((one) => one.id === home)?.side ?? 0
  const isLeft = spot.x < layout.centre.x
  const letter = { x: spot.x + (isLeft ? -1 : 1) * (spot.width / 2 + 14), y: spot.y + spot.height / 2 - 14 }
  const ask = (beside: ProcessId) =>
    dispatch(
      { type: 'move', process: id, beside },
      routing === 'beside' ? [] : [{ type: 'configure', config: { routing: 'beside' } }],
    )
  return (
    <g data-says={id}>
      <Client
        id={id}
        name={who(id)}
        asks={asks}
        tries={words && tried?.from === id && tried.to !== asks ? tried.to : undefined}
        onAsk={ask}
        mood={words?.mood ?? 'calm'}
        facing={isLeft ? 'right' : 'left'}
      />
      {layout.lettered.has(id) && <SideSign of={who(id)} side={side} {...letter} />}
      {words && box && (
        <BoxedBubble
          box={box}
          words={box.width < 140 && words.text.length === 1 ? { ...words, text: [] } : words}
          from={{ x: spot.x, y: spot.y - spot.height / 4 }}
        />
      )}
      {words && box && layout.kind === 'roomy' && siblings.values.length > 1 && !siblings.isEarlier && of && (
        <Merges {...props} {...{ box, of }} values={siblings.values} />
      )}
    </g>
  )
}

/** A bubble names its key, and counts the answers to an open request. */
function withKey(words: Words, { asking, receipt }: ClientView, view: RingLabView, siblings: ToldSiblings): Words {
  const what = (asking ?? receipt)?.what
  if (what === undefined || what.type === 'find') return words
  const { values, isEarlier } = siblings
  const count = `${values.length} siblings`
  const text = [values.join(' | ')]
  if (values.length > 1)
    return isEarlier
      ? { title: [`Earlier: ${count}`, 'Earlier'], text, color: 'var(--dim)', mood: 'calm' }
      : { title: [`${count}. Keep which?`, count], text, color: 'var(--warn)', mood: 'worried' }
  const [title = '', short = title] = words.title
  if (asking !== null) {
    const tally = view.route?.at === asking.at && !view.route.isDecided ? view.route.tally : null
    return {
      ...words,
      ...(what.type === 'put' && { title: [`Write ${what.key} = ${what.value}`, title] }),
      ...(tally && {
        text: [`${tally.got} of ${plural(tally.need, what.type === 'get' ? 'answer' : 'confirmation')}`],
      }),
    }
  }
  const outcome = receipt?.outcome
  if (words.mood !== 'happy') return words
  if (outcome?.type === 'read' && outcome.values.length === 1)
    return { ...words, title: [`✓ ${what.key} = ${outcome.values[0]}`, short] }
  return what.type === 'put'
    ? { ...words, title: [`✓ Saved ${what.key} = ${what.value}`, title, `✓ ${what.value}`, short] }
    : words
}

/** Above the bubble, or below a client in an upper corner. */
const mergeBox = ({ centre }: RingLayout, { x, y, width }: Box, buttons: number): Box => ({
  x: x < centre.x ? x : x + width - 100,
  y: y < centre.y / 2 ? y + 200 : y - 2 - 29 * buttons,
  width: 100,
  height: 29 * buttons,
})

/** The room that the clients' buttons for merging take. */
export const mergeBoxes = (layout: RingLayout, { clients }: RingLabView, key: KeyView | null): Box[] =>
  clients.flatMap((client, i) => {
    const { values, isEarlier } = key && layout.kind === 'roomy' ? toldSiblings(client, key) : NO_SIBLINGS
    return values.length > 1 && !isEarlier
      ? mergeBox(layout, layout.speech[i === 1 ? 1 : 0], mergesOf(values).slice(-4).length)
      : []
  })

/** A button above the bubble for each way to merge. */
function Merges(props: PeopleProps & { client: ClientView; box: Box; of: KeyView; values: readonly string[] }) {
  const { world, dispatch, client, box, of, values } = props
  const merges = mergesOf(values).slice(-4)
  const { x, y } = mergeBox(props.layout, box, merges.length)
  const merge = (value: string) => {
    const { commands: [write] = [], inputs = {} } = requestBy(world, client.id, { type: 'put', key: of.key, value })
    setInputs(inputs)
    if (write !== undefined) dispatch(write)
  }
  return merges.map(({ label, short, value }, i) => (
    <Mark
      key={value}
      id={`${client.id} ${label}`}
      label={`${who(client.id)}: ${label.replace('K', 'k')}`}
      className="ring-merge"
      at={{ x: x + 50, y: y + 13 + 29 * i }}
      onPress={() => merge(value)}
    >
      <rect x={-50} y={-13} width={100} height={26} rx={13} />
      <Label text={[label, short]} width={90} size={14} weight={640} color="var(--accent)" />
    </Mark>
  ))
}
