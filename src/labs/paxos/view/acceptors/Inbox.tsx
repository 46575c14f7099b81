import { useState } from 'react'
import { type Flying, listOf, type ProcessId, who } from '../../../../kit/index.ts'
import {
  type Box,
  clamp,
  column,
  hueColor,
  inset,
  Label,
  type LabProps,
  Mark,
  middleOf,
  Plate,
  row,
} from '../../../../ui/index.ts'
import type { PaxosView } from '../../view-model/view-types.ts'
import { messageWords } from './words.ts'
import type { Message } from '../../protocol/messages.ts'

/** The smallest place of a message. */
const LEAST = { width: 108, height: 22 }

/** The messages on their way to a server. Each fills as it comes closer, and a click delivers it. */
export function Inbox(props: LabProps<PaxosView> & { server: ProcessId; box: Box; size: number }) {
  const { view, world, at, dispatch, server, box, size } = props
  const [page, setPage] = useState(0)
  const all = world.flights.filter(({ to }) => to === server).toSorted((a, b) => a.sentAt - b.sentAt)
  if (all.length === 0) {
    const away = view.servers
      .map(({ id }) => id)
      .filter((id) => world.cuts.some(({ from, to }) => from === id && to === server))
    const text = [`cut off from ${listOf(away)}`, 'cut off']
    return away.length > 0 && <Label {...{ text, box, size }} color="var(--fault)" />
  }
  const lines = clamp(Math.floor(box.height / LEAST.height), 1, all.length)
  const across = clamp(Math.floor(box.width / LEAST.width), 1, Math.ceil(all.length / lines))
  const pages = Math.ceil(all.length / (lines * across))
  const pager = { ...box, x: box.x + box.width - 30, width: 30 }
  const cells = column({ ...box, width: box.width - (pages > 1 ? pager.width : 0) }, lines, 44).flatMap((line) =>
    row(line, across),
  )
  const shown = all.slice((page % pages) * cells.length).slice(0, cells.length)
  return (
    <>
      {shown.map((flight, i) => (
        <Letter key={flight.id} {...{ flight, at, dispatch, size }} cell={inset(cells[i] ?? box, 2, 2)} />
      ))}
      {pages > 1 && (
        <Mark id={`more ${server}`} label={`Show other messages to ${server}`} onPress={() => setPage(page + 1)}>
          <rect {...pager} fill="transparent" />
          <Label text={`+${all.length - shown.length}`} {...middleOf(pager)} size={14} weight={700} />
        </Mark>
      )}
    </>
  )
}

function Letter(props: Pick<LabProps<PaxosView>, 'at' | 'dispatch'> & { flight: Flying; cell: Box; size: number }) {
  const { flight, at, dispatch, cell, size } = props
  const { id, from, to, facts, hue, type, held, sentAt, arrivesAt } = flight
  const text = messageWords(facts as Message, who(from))
  const color = type === 'Reject' ? 'var(--bad)' : hueColor(hue)
  const share = held ? 1 : clamp((at - sentAt) / Math.max(1, arrivesAt - sentAt), 0, 1)
  const deliver = () => dispatch({ type: 'message', id, do: 'deliver' })
  return (
    <Mark id={id} label={`Deliver to ${to}: ${text[0]}`} onPress={deliver}>
      <Plate box={cell} stroke={color} strokeWidth={1.5} dashed={!held} />
      <rect {...cell} width={cell.width * share} rx={8} fill={color} opacity={0.14} />
      <Label text={text} box={inset(cell, 3)} size={Math.min(size, cell.height - 6)} weight={600} />
    </Mark>
  )
}
