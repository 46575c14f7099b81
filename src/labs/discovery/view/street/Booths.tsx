import { castName, type Micros, seconds } from '../../../../kit/index.ts'
import {
  Bubble,
  Label,
  Machine,
  memoByValue,
  Person,
  Plate,
  Server,
  SpeechBubble,
  StagePart,
  StatusBadge,
  useIsFreePlay,
  useShows,
  useSpeeches,
} from '../../../../ui/index.ts'
import type { Lookup } from '../../protocol/config.ts'
import { processAt } from '../../protocol/rules.ts'
import type { DiscoveryView, ListView } from '../../view-model/view-types.ts'
import { SOURCES, timeText } from '../../view-model/words.ts'
import { describeList } from '../describe.ts'
import { type Line, List } from './List.tsx'
import { type Booth, type Drawn, NAMES, type Street } from './places.ts'
import { Pile } from './Requests.tsx'
import { HELPER } from './routes.ts'

const TITLES: Record<Lookup, readonly string[]> = {
  hardcoded: ['In the code'],
  configured: ['Config file'],
  balancer: ['Address list', 'List'],
  dns: ['Cached answer', 'Cache'],
  watch: ['Address list', 'List'],
}
const NAME = { size: 17, least: 15, weight: 680 }
const MATERIALS: Partial<Record<Lookup, 'stone' | 'paper'>> = { hardcoded: 'stone', configured: 'paper' }

const linesOf = ({ list }: ListView, showsOpen: boolean): Line[] =>
  list.map(({ address, stale, ejected, pause, open }) => {
    if (ejected) return { address, state: 'out', wait: [`ejected for ${pause} s`, 'ejected', `${pause} s`] }
    const wait = showsOpen ? [`${processAt(address)}: ${open} open`] : undefined
    return { address, state: stale ? 'stale' : 'used', wait }
  })

/** The registry's list counts down for a machine or an instance that has gone silent. */
function waitOf({ instances }: DiscoveryView, address: string, isFree: boolean): string[] | undefined {
  const { lostIn = null, timesOutIn = null } = instances.find((one) => one.address === address)?.agent ?? {}
  const [left, fate] = lostIn === null ? [timesOutIn, isFree ? 'timeout' : 'fails'] : [lostIn, 'lost']
  return left === null ? undefined : [`${processAt(address)} ${fate} in ${left} s`, `${fate} in ${left} s`, `${left} s`]
}

function countdownOf({ refresh }: ListView, lookup: Lookup) {
  if (refresh === null) return null
  const time = timeText(seconds(refresh.seconds))
  const left = refresh.seconds === 0 ? ['expired'] : [`expires in ${time}`, `${time} left`]
  return { text: lookup === 'dns' ? left : [`rewrite in ${time}`, `${time} left`], share: refresh.share }
}

/** The callers and load balancers, each with its list. */
export function Booths({ view: { callers, balancers, lookup, toll, delays }, street }: Drawn) {
  const hasCountdown = useShows('countdown')
  const hasIndex = useShows('index', false)
  const hasOpen = useShows('open', false)
  const keepsNothing = lookup === 'dns' && delays.dnsTtl === 0
  return [...callers, ...balancers].map((one) => {
    const { id, status, list } = one
    const booth = street.booths.get(id)
    if (booth === undefined) return null
    const isCaller = callers.includes(one)
    const isFailing =
      list.length === 0 || list.some(({ results, ejected }) => !ejected && (results.at(-1) ?? 'ok') !== 'ok')
    const isWorried =
      (isFailing && (!isCaller || one.failed > 0)) ||
      (isCaller && balancers.length > 0 && toll.outage?.endedAt === null && one.failed > 0)
    const label = describeList(one)
    const isEmpty = keepsNothing && one.refresh?.seconds === 0
    const name = isCaller ? TITLES[lookup] : [status === 'down' ? 'No list' : 'Instances']
    const title = hasIndex ? [`Copy of index ${one.index}`, `Index ${one.index}`] : name
    const contents = isEmpty
      ? { lines: [], countdown: { text: ['nothing cached', 'empty'], share: 0 } }
      : { lines: linesOf(one, hasOpen && !isCaller), countdown: hasCountdown ? countdownOf(one, lookup) : null }
    const outage = status === 'down' ? (isCaller ? 'down' : `${id} is down`) : null
    return (
      <g key={id}>
        <StagePart name="lists">
          <List sheet={booth.sheet} material={MATERIALS[lookup]} {...{ title, outage }} {...contents} />
        </StagePart>
        <Figure {...{ id, status, label, booth, isCaller, isWorried }} below={street.road + NAMES / 2} />
        {!isCaller && status === 'down' && (
          <Pile x={booth.x + booth.size * 0.7} y={booth.y + 2} width={booth.size} count={toll.piles[id] ?? 0} />
        )}
      </g>
    )
  })
}

const ANSWER_LINGERS = seconds(4)

/** The verdict on a caller's latest call, where the sky has room for it. */
export function Verdict({ street: { booths, narrow }, now }: { street: Street; now: Micros }) {
  const { speechOf, speakerOf } = useSpeeches<{ id: string; booth: Booth }>({
    answer: ({ at, title }) => (now - at > ANSWER_LINGERS || title.length > 20 ? null : {}),
  })
  const speaker = speakerOf(Array.from(booths, ([id, booth]) => ({ id, booth })))
  const speech = speaker && speechOf(speaker)
  if (!speaker || !speech) return null
  const { booth } = speaker
  const y = Math.min(booth.y - booth.size, booth.sheet.y - 6)
  const within = { x: 4, y: 4, width: booth.x + 160, height: y }
  return !narrow && y > 70 && <SpeechBubble to={{ x: booth.x, y }} size={15} {...{ within, speech }} />
}

interface FigureProps extends Pick<ListView, 'id' | 'status'> {
  label: string
  booth: Booth
  isCaller: boolean
  isWorried: boolean
  below: number
}

const Figure = memoByValue(function Figure({ id, status, label, booth, isCaller, isWorried, below }: FigureProps) {
  const { size, sheet, width } = booth
  const name = isCaller ? [`${castName(id)}, caller`, castName(id)] : ['Load balancer', 'Balancer']
  const middle = isCaller ? booth.x : (Math.min(booth.x - size / 4, sheet.x) + sheet.x + sheet.width) / 2
  const room = Math.min(width - 16, 2 * middle - 4)
  return (
    <>
      <Server {...{ id, label }}>
        {isCaller ? (
          <g opacity={status === 'down' ? 0.35 : 1}>
            <Person who={id} y={size / 2} size={size} mood={isWorried ? 'worried' : 'happy'} facing="right" />
          </g>
        ) : (
          <Machine size={size} color={HELPER} text={id} face={isWorried ? 'worried' : 'calm'} />
        )}
        {isCaller && <StatusBadge x={size * 0.2} y={-size * 0.45} />}
      </Server>
      <Label text={name} x={middle} y={booth.y + below} width={room} {...NAME} />
    </>
  )
})

/** The registry or its DNS: its servers on top of its catalogue. */
export function Source({ view, street, isMerged, isFrozen }: Drawn & { isMerged: boolean; isFrozen: boolean }) {
  const { lookup, servers, source: rows, delays } = view
  const { source, server: size, road, grounds } = street
  const hasIndex = useShows('index', false)
  const isFree = useIsFreePlay()
  const title = hasIndex ? [`foo, index ${view.index}`, `Index ${view.index}`] : ['Instances of foo', 'foo']
  if (source === null) return <OnCloud {...{ view, street }} />
  const isDown = servers.every(({ status }) => status === 'down')
  const ttl = `TTL ${timeText(delays.dnsTtl)}`
  const x = source.x + source.width / 2
  const posts = [-1, 1].map((side) => `M${x + (side * source.width) / 3} ${source.y + source.height}V${grounds[0]}`)
  const name = lookup === 'dns' ? ['Registry’s DNS', 'DNS'] : SOURCES[lookup]
  const [watcher, ...others] = view.callers
  const isWatched = lookup === 'watch' && isMerged && !street.narrow && others.length === 0 && watcher?.isWaiting
  const bubble = { to: { x: x - size * 0.55, y: source.y - size * 0.55 }, size: 14, color: HELPER }
  const awaited = hasIndex ? `index > ${watcher?.index}` : 'a change'
  return (
    <>
      <path d={posts.join('')} stroke="var(--scene-wood)" strokeWidth={7} />
      <List
        sheet={source}
        title={isFrozen && !isDown ? ['No majority'] : lookup === 'dns' ? [`foo, ${ttl}`, ttl] : title}
        lines={rows.map(({ address, status }) => ({
          address,
          state: status === 'critical' ? 'out' : 'used',
          wait: status === 'critical' || isFrozen ? undefined : waitOf(view, address, isFree),
        }))}
        outage={isDown ? 'no answer' : null}
      />
      {(isMerged ? servers.slice(0, 1) : servers).map(({ id, leads }) => (
        <Keeper key={id} {...{ id, leads, size, isMerged }} />
      ))}
      {isWatched && <Bubble {...bubble} side="left" title="Ada waits for" text={awaited} />}
      <Label text={name} box={source} y={grounds[0] + road + NAMES / 2} {...NAME} />
    </>
  )
}

function OnCloud({ view: { servers }, street: { spots, server: size, narrow } }: Drawn) {
  const first = spots.get(servers[0]?.id ?? '')
  const last = spots.get(servers.at(-1)?.id ?? '')
  if (first === undefined || last === undefined) return null
  const height = narrow ? 18 : 22
  const cloud = { x: first.x - size * 0.7, y: first.y + size / 2 - 2, width: last.x - first.x + size * 1.4, height }
  return (
    <>
      <Plate box={cloud} rx={11} text="Registry" size={narrow ? 13 : 15} weight={680} />
      {servers.map(({ id, leads }) => (
        <Keeper key={id} {...{ id, leads, size }} isMerged={false} />
      ))}
    </>
  )
}

type KeeperProps = { id: string; leads: boolean; size: number; isMerged: boolean }

const Keeper = memoByValue(function Keeper({ id, leads, size, isMerged }: KeeperProps) {
  return (
    <Server id={id} label={`${id}, registry ${leads ? 'leader' : 'server'}`}>
      <Machine size={size} color={HELPER} text={isMerged || size < 30 ? '' : id} crowned={leads && !isMerged} />
      {isMerged && <path className="sd-badge" transform={`scale(${size / 100})`} d="M-11 14h22m-22 7h22m-22 7h14" />}
    </Server>
  )
})
