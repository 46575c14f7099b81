import { listOf, percent, plural, type ProcessId, who, whoAll } from '../../../../kit/index.ts'
import { fitText, Label, Tag, tagWidth, type Wordings } from '../../../../ui/index.ts'
import type { Dropped } from '../../protocol/state.ts'
import { stampText, type Version } from '../../protocol/store/versions.ts'
import { writerOf } from '../../view-model/focus.ts'
import { partnersOf } from '../../view-model/circle-view.ts'
import { shownShares } from '../../view-model/shares.ts'
import type { ChangeView, KeyView, RingLabView } from '../../view-model/view-types.ts'
import { ownerColor } from '../colours.ts'
import { handoversOf } from './Handover.tsx'
import { isWalkInside } from './Keys.tsx'
import { type Drawn, positionIn, type Subject } from './subject.ts'

interface Statement {
  title: Wordings
  text: Wordings
  end?: Wordings | undefined
  /** Whether the title is a count, and the last line a warning. */
  isCount?: boolean
  /** A numbered list that replaces the last line, if it fits and the walk has no numbers. */
  owners?: readonly ProcessId[] | undefined
  color?: string
}

/** One short statement: about the server under the pointer, the keys that move, or the chosen key. */
export function Middle({ layout, subject, pointed }: Drawn & { pointed: ProcessId | undefined }) {
  const { centre, clearing } = layout
  const { title, text, end, isCount, owners = [], color = 'var(--ink)' } = statementOf(subject, pointed)
  const hasArrow = subject.chosen ? isWalkInside({ layout, subject }) : handoversOf({ layout, subject }).length > 0
  const width = 2 * clearing - (hasArrow ? 58 : 16)
  const isLarge = clearing >= 100
  if (clearing < 46) return null
  const tags = owners.map((id, i) => ({
    text: owners.length > 1 ? `${i + 1}. ${who(id)}` : who(id),
    color: ownerColor(subject.view.servers.findIndex((one) => one.id === id)),
  }))
  const pitch = Math.max(0, ...tags.map((tag) => tagWidth(tag.text))) + 3
  // Plates that spell out their keys reach into the clearing.
  const hasList = !hasArrow && tags.length > 0 && tags.length * pitch <= 2 * clearing - 28
  const big = isCount ? (isLarge ? 36 : 22) : isLarge ? 19 : 16
  const small = isLarge ? 16 : 14
  const endColor = isCount ? 'var(--notice)' : 'var(--ink)'
  const lines = [
    ...linesOf(title, width * 0.95, big, 700, 1, color),
    ...linesOf(text, width, small, 450, 1, isCount ? 'var(--ink)' : 'var(--dim)'),
    ...(end && !hasList ? linesOf(end, width * 0.9, small, 700, clearing < 60 ? 1 : 2, endColor) : []),
  ]
  const heightOf = (some: typeof lines) => some.reduce((sum, { size }) => sum + size + (isLarge ? 7 : 3), 0)
  const left = centre.x - ((tags.length - 1) / 2) * pitch
  const top = centre.y - (heightOf(lines) + (hasList ? 28 : 0)) / 2
  return (
    <>
      {lines.map((line, i) => (
        <Label key={line.text} {...line} x={centre.x} y={top + heightOf(lines.slice(0, i)) + heightOf([line]) / 2} />
      ))}
      {hasList &&
        tags.map((tag, i) => <Tag key={tag.text} {...tag} x={left + i * pitch} y={top + heightOf(lines) + 17} />)}
    </>
  )
}

function linesOf(wordings: Wordings, width: number, most: number, weight: number, count: number, color: string) {
  const { lines, size } = fitText(wordings, { width, size: most, least: 14, font: weight, lines: count })
  return lines.map((text) => ({ text, size, weight, color }))
}

function statementOf(subject: Subject, pointed: ProcessId | undefined): Statement {
  const { view, circle, chosen, dragged, balances, counter } = subject
  if (dragged)
    return {
      title: `${dragged.length} of ${view.keys.length}`,
      isCount: true,
      text: view.n > 1 ? ['keys get a new first server', 'change hands'] : ['keys would move', 'would move'],
    }
  const index = view.servers.findIndex(({ id }) => id === pointed)
  if (index >= 0) {
    const arcs = plural(circle.owner.filter((owner) => owner === index).length, 'arc')
    const share = percent(shownShares(circle, view.servers.length, view.size)[index] ?? 0)
    return { title: [`${who(pointed)} has ${arcs}`, arcs], text: [`${share} of the ring`, share] }
  }
  if (balances && view.change?.parts.length === 1) return aboutArcs(subject, view.change)
  if (counter) {
    const { count, noun, state, end } = counter
    const color = state === 'lost' ? 'var(--bad)' : 'var(--ink)'
    return { title: count, text: [`${noun} ${state}`, state], end, color, isCount: true }
  }
  if (chosen) return subject.loss ? aboutLoss(chosen, subject.loss, view) : aboutKey(chosen, subject)
  return {
    title: plural(view.keyCount, 'key'),
    text: `on ${plural(view.servers.filter(({ member }) => member !== 'left').length, 'server')}`,
    isCount: true,
  }
}

function aboutArcs({ view, circle }: Subject, { type, server, circle: former }: ChangeView): Statement {
  const index = view.servers.findIndex(({ id }) => id === server)
  const before = former ?? circle
  const color = `color-mix(in srgb, ${ownerColor(index)} 85%, var(--ink))`
  if (type === 'move') return { title: `${who(server)} moves`, text: '', color }
  const arcs = (type === 'leave' ? before : circle).owner.filter((owner) => owner === index).length
  const others = plural(partnersOf(index, before, circle).length, 'server')
  const [verb, way] = type === 'leave' ? ['gives up', 'to'] : ['takes', 'from']
  const count = plural(arcs, 'arc')
  return { title: [`${who(server)} ${verb} ${count}`, count], text: [`${way} ${others}`, ''], color }
}

function aboutLoss(key: KeyView, { lost, by }: Dropped, view: RingLabView): Statement {
  const line = (version: Version, mark: string, fate: string) => {
    const writer = writerOf(key, version, view)
    const stamp = stampText(version)
    const write = `${version.value ?? 'deletion'}, ${stamp}`
    return [`${writer ? `${who(writer)}’s ` : ''}${write}: ${fate}`, `${mark} ${write}`, `${mark} ${stamp}`]
  }
  const isTie = lost.stamp === by.stamp
  const title = isTie ? ['Equal timestamps', 'A tie'] : ['The later timestamp wins', 'Last write wins', 'Later wins']
  return { title, text: line(lost, '✕', 'lost'), end: line(by, '✓', 'kept') }
}

function aboutKey(chosen: KeyView, subject: Subject): Statement {
  const { key, owners, place } = chosen
  const position = positionIn(subject, place)
  const ids = whoAll([...new Set(owners)])
  const next = ids.length > 1 ? `next ${ids.length} servers` : 'next server'
  return {
    title: [`${key} hashes to ${position}`, `${key} at ${position}`, `hash ${position}`],
    text: [`${next} clockwise:`, `${next}:`, 'belongs to'],
    owners,
    end: [listOf(ids, { max: 5 }), ids.join(' ')],
  }
}
