import { castOf, plural, type ProcessId } from '../../../../kit/index.ts'
import {
  add,
  Appear,
  Camera,
  Card,
  distance,
  hueColor,
  hueSoft,
  Label,
  memoByValue,
  middleOf,
  pathOf,
  Plate,
  type Point,
  Presence,
  type Size,
  Tag,
} from '../../../../ui/index.ts'
import { MARKER_HUE } from '../../narration/labels.ts'
import type { PhotoLink, PhotoView } from '../../view-model/view-types.ts'
import { arrow, arrowhead, Coin, RECORDED } from './Coins.tsx'
import { type BankLayout, type Cards, laneOf, leftOf } from './layout.ts'

type Props = BankLayout['photo'] & { ids: readonly ProcessId[]; photo: PhotoView | null; coins: number }

/** The latest snapshot. Each server and each link appears when it has been recorded. */
export const Photograph = memoByValue(function Photograph({ frame, picture, cards, ids, photo, coins }: Props) {
  const { x } = middleOf(frame)
  const { headline, detail, color } = verdictOf(photo, coins)
  const top = picture.y + picture.height
  const footer = frame.y + frame.height - top
  const isBlind = photo?.isComplete === true && ids.length > 2 && photo.links.every(({ state }) => state === 'unknown')
  const text = { x, width: picture.width }
  const isTall = picture.height >= 200
  const [large, small] = footer > 60 ? [28, 18] : [19, 14]
  const corner = { x: picture.x + 10, y: picture.y + 19, anchor: 'start' } as const
  const centre = { x, y: middleOf(picture).y + (isTall ? 14 : 0), width: 0.6 * picture.width }
  return (
    <g role="group" aria-label={`Snapshot: ${headline}`} data-photo={photo?.isComplete ? 'complete' : 'open'}>
      <Card {...frame} rx={6} />
      <rect {...picture} rx={3} style={{ fill: photo === null ? 'var(--grey-soft)' : hueSoft(MARKER_HUE) }} />
      <Tape x={frame.x + frame.width - 34} y={frame.y + 5} />
      {isTall && <Label {...corner} text="Snapshot" size={18} weight={680} color={RECORDED} />}
      {photo === null && ids.length > 2 && isTall && (
        <g opacity={0.35}>
          <Camera {...middleOf(picture)} size={2} />
        </g>
      )}
      {isBlind && <Label {...centre} text="links not recorded" size={18} weight={650} color={color} />}
      <RecordedLinks links={photo?.links ?? []} cards={cards} />
      {ids.map((id, i) => {
        const card = cards.get(id)
        return card && <Slot key={id} id={id} card={card} balance={photo?.balances[i] ?? null} />
      })}
      <Label {...text} text={headline} y={top + 0.36 * footer} size={large} weight={750} color={color} />
      <Label {...text} text={detail} y={top + 0.74 * footer} size={small} color="var(--dim)" />
    </g>
  )
})

const Tape = ({ x, y }: Point) => (
  <path d="M-36,-9h72v18h-72z" fill="#f0d58c" opacity={0.75} transform={`translate(${x} ${y}) rotate(24)`} />
)

function verdictOf(photo: PhotoView | null, coins: number) {
  if (photo === null)
    return { headline: 'No snapshot yet', detail: `It should count ${coins} coins`, color: 'var(--dim)' }
  const { total, isComplete, problem, links, balances } = photo
  const onLinks = links.reduce((sum, link) => sum + link.coins, 0)
  const terms = balances.map((balance) => balance ?? '?').join(' + ')
  const extra = onLinks > 0 ? ` + ${onLinks} under way` : ''
  const detail = [`${terms}${extra}`, `${total - onLinks} in balances${extra}`]
  if (!isComplete) return { headline: `${total} so far`, detail, color: undefined }
  if (problem === null && total === coins)
    return { headline: `✓ All ${plural(total, 'coin')}`, detail, color: 'var(--ok)' }
  const off = total === coins ? 'inconsistent' : `${Math.abs(total - coins)} ${total < coins ? 'missing' : 'too many'}`
  return { headline: `✗ ${plural(total, 'coin')}: ${off}`, detail, color: 'var(--bad)' }
}

const isOpen = ({ state, coins }: PhotoLink): boolean => state === 'recording' && coins === 0

const isEmpty = ({ state, coins }: PhotoLink): boolean => state === 'closed' && coins === 0

function RecordedLinks({ links, cards }: { links: readonly PhotoLink[]; cards: Cards }) {
  const lanes = links.flatMap((link) => {
    const route = laneOf(cards, link.from, link.to)
    return route ? { ...link, route } : []
  })
  const path = (has: (lane: PhotoLink) => boolean, draw = arrow) =>
    lanes.map((lane) => (has(lane) ? draw(lane.route) : '')).join('')
  const r = cards.size > 4 ? 14 : 0.34 * ([...cards.values()][0]?.height ?? 0)
  // A coin without room shrinks to a dot. The sum below still counts it.
  const taken: Point[] = []
  const coins = lanes
    .filter((lane) => lane.coins > 0)
    .map(({ from, to, coins: amount, route, isWrong }) => {
      const isFree = (at: Point) =>
        taken.every((other) => distance(other, at) > 2 * r + 2) &&
        ![...cards.values()].some((card) => isOn(at, card, 0.7 * r))
      const at = (cards.size > 3 && distance(route(0), route(1)) > 9 * r ? [0.25, 0.75, 0.5] : [0.5, 0.3, 0.7])
        .map((share) => add(route(share), leftOf(route(0), route(1)), 0.2 * r))
        .find(isFree)
      if (at) taken.push(at)
      return { key: from + to, at: at ?? route(0.5), amount: at ? amount : null, isWrong }
    })
  return (
    <>
      <g fill="none" strokeWidth={2} strokeLinecap="round" strokeLinejoin="round" style={{ stroke: RECORDED }}>
        {lanes.length <= 12 && (
          <>
            <path d={path(isEmpty)} opacity={0.4} />
            <path d={path(isOpen, pathOf)} strokeDasharray="2 7" />
            <path d={path(isOpen, arrowhead)} />
          </>
        )}
        <path d={path((lane) => lane.coins > 0)} strokeWidth={lanes.length > 12 ? 2 : 3.5} />
      </g>
      {lanes
        .filter((lane) => cards.size < 4 && isEmpty(lane) && distance(lane.route(0), lane.route(1)) > 130)
        .map(({ from, to, route }) => (
          <Tag key={from + to} text="0" {...route(0.25)} size={16} color={RECORDED} hollow />
        ))}
      <Presence>
        {coins
          .toSorted((a, b) => (a.amount ?? 0) - (b.amount ?? 0))
          .map(({ key, at, amount, isWrong }) => (
            <Appear key={key} {...at}>
              {isWrong && <circle r={r + 6} strokeWidth={4} style={{ fill: 'var(--panel)', stroke: 'var(--bad)' }} />}
              <Coin amount={amount} r={amount === null ? 5 : r} />
            </Appear>
          ))}
      </Presence>
    </>
  )
}

const isOn = (at: Point, card: Point & Size, gap: number): boolean =>
  Math.abs(at.x - card.x) < card.width / 2 + gap && Math.abs(at.y - card.y) < card.height / 2 + gap

function Slot({ id, card, balance }: { id: ProcessId; card: Point & Size; balance: number | null }) {
  const { x, y, width, height } = card
  const paint = balance === null ? { fill: 'none', stroke: 'var(--field)', dashed: true } : { stroke: RECORDED }
  const color = balance === null ? 'var(--dim)' : undefined
  const own = `color-mix(in srgb, ${hueColor(castOf(id).hue)} 75%, var(--ink))`
  const text = `${balance ?? '?'}`
  return (
    <g transform={`translate(${x} ${y})`} data-slot={id}>
      <Plate {...{ width, height }} {...paint} rx={10} />
      {height < 40 ? (
        <Label text={`${id}${height < 30 ? ': ' : '\n'}${text}`} lines={2} size={13} weight={650} color={color} />
      ) : (
        <>
          <Label text={id} y={-0.25 * height} size={0.28 * height} weight={750} color={own} />
          <Label text={text} y={0.18 * height} size={0.44 * height} weight={750} color={color} />
        </>
      )}
    </g>
  )
}
