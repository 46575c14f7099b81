import type { WorldView } from '../../../features/narration/world-view.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { Person } from '../figures/Person.tsx'
import { type Box, clamp, type Point } from '../geometry.ts'
import { memoByValue } from '../memo-by-value.ts'
import { useScene } from '../scene/scene-context.ts'
import { SpeechBubble } from '../speech/SpeechBubble.tsx'
import type { Speech, Speeches } from '../speech/speeches.ts'
import { fitLine } from '../text/fit.ts'
import { Label, useLeastSize } from '../text/Label.tsx'
import { Tag, tagWidth } from '../text/Tag.tsx'
import { Client } from '../verbs/Client.tsx'
import type { Island } from './islands.ts'
import type { SiteLayout } from './layout.ts'
import { isDark } from './site-state.ts'

interface ClientsProps<C> extends Speeches<C> {
  world: WorldView
  layout: SiteLayout
  clients: readonly C[]
}

/** The clients on their islands. Those of a site share one bubble. */
export function SiteClients<C extends { id: ProcessId }>(props: ClientsProps<C>) {
  const { world, layout, clients, speakerOf, speechOf } = props
  return layout.islands.flatMap((island) => {
    const here = clients.filter(({ id }) => island.clients.some((one) => one.id === id))
    const speaker = speakerOf(here)
    const site = { island, isDark: isDark(world, island.site) }
    return here.map((one) => (
      <SiteClient key={one.id} id={one.id} {...site} words={one === speaker ? speechOf(one) : null} />
    ))
  })
}

interface Props {
  id: ProcessId
  island: Island
  words: Speech | null
  /** Its site is down, so it is faded and cannot be chosen. */
  isDark: boolean
}

/** A client on its island, with its request or its answer. */
const SiteClient = memoByValue(function SiteClient({ id, island, words, ...site }: Props) {
  const { clients, land, speech } = island
  const { room } = useScene()
  const spot = clients.find((one) => one.id === id)
  if (spot === undefined) return null
  const facing = spot.x < land.x + land.width / 2 ? 'right' : 'left'
  return (
    <g data-speaker={id} data-stage-part="clients">
      {site.isDark ? (
        <g transform={`translate(${spot.x} ${spot.y + spot.height / 2})`}>
          <g opacity={0.35}>
            <Person who={spot.name} size={spot.height} facing={facing} hue={null} />
          </g>
          <Label text={spot.name} width={2 * Math.min(52, spot.x, room.width - spot.x)} y={10} />
        </g>
      ) : (
        <Client {...{ id, spot, facing }} name={spot.name} drop={10} mood={words?.mood ?? 'calm'} isFixed />
      )}
      {words && (
        <g role="img" aria-label={`${spot.name}: ${words.title[0]}. ${words.text[0] ?? ''}`}>
          <Words words={words} box={speech} to={{ x: spot.x, y: spot.y - spot.height / 2 - 3 }} />
        </g>
      )}
    </g>
  )
})

function Words({ words, box, to }: { words: Speech; box: Box; to: Point }) {
  const { title, took, color } = words
  const size = useLeastSize()
  if (box.height > 4 * size)
    return <SpeechBubble speech={words} {...{ to, size }} room={Math.min(230, box.width - 2 * size)} within={box} />
  const line = fitLine([...(took ? title.map((one) => `${one} ${took}`) : []), ...title], box.width - 16, size)
  const half = tagWidth(line, size) / 2
  const y = box.y + size / 2 + 5
  const ink = color ?? 'var(--ink)'
  return (
    <>
      <path d={`M${to.x - 12} ${y}h24l-12 19z`} style={{ fill: ink }} />
      <Tag text={line} x={clamp(to.x, box.x + half, box.x + box.width - half)} {...{ y, size }} color={ink} hollow />
    </>
  )
}
