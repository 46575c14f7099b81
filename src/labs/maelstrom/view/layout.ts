import type { ProcessId } from '../../../kit/index.ts'
import {
  type Box,
  circle,
  clamp,
  grid,
  inset,
  middleOf,
  type Room,
  row,
  type Spot,
  type Standing,
} from '../../../ui/index.ts'
import { SERVICES } from '../protocol/config.ts'

const SERVICE_HEIGHT = 34
/** More nodes stand in rows, where they can be larger. */
const MOST_ON_RING = 7

/** The nodes over the services, one client with its answer, and one node's output. A narrow room has no output. */
export function layOutStage({ width, height, narrow }: Room, client: ProcessId, processes: readonly Standing[]) {
  const all = inset({ x: 0, y: 0, width, height }, narrow ? 8 : 20, 10)
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const services = ids.filter((id) => SERVICES.some((name) => name === id))
  const nodes = ids.filter((id) => !services.includes(id))
  const side = all.width * (nodes.length > 30 ? 0.38 : 0.48)
  const main = narrow
    ? { ...all, height: all.height - 150 }
    : { ...all, x: all.x + side + 24, width: all.width - side - 24 }
  const low = narrow ? 142 : Math.max(150, all.height * 0.46)
  const lobby = { ...all, y: all.y + all.height - low, width: narrow ? all.width : side, height: low }
  const aside = narrow ? null : { ...all, width: side, height: all.height - low - 10 }
  const area = { ...main, height: main.height - SERVICE_HEIGHT - 12 }
  const { size, spots } = placeNodes(area, nodes)
  const shelf = row({ ...main, y: main.y + main.height - SERVICE_HEIGHT, height: SERVICE_HEIGHT }, services.length, 140)
  const serviceWidth = (shelf[0]?.width ?? 0) - 8
  for (const [i, cell] of shelf.entries())
    spots.set(services[i] ?? '', { ...middleOf(cell), width: serviceWidth, height: SERVICE_HEIGHT })
  const person = Math.min(narrow ? 100 : 160, lobby.height - 30)
  const x = narrow ? lobby.x + 40 : lobby.x + lobby.width - 56
  spots.set(client, { x, y: lobby.y + lobby.height - 26 - person / 2, width: person / 2, height: person })
  const floor = area.y + area.height + 12
  const service = { width: serviceWidth, height: SERVICE_HEIGHT }
  // Only the layout around the store has a width for a node's bubble, and a place for the window.
  return { spots, area, lobby, aside, size, person, floor, narrow, service, speech: 0, pane: null as Box | null }
}

export type StageLayout = ReturnType<typeof layOutStage>

function placeNodes(area: Box, nodes: readonly ProcessId[]): { size: number; spots: Map<ProcessId, Spot> } {
  if (nodes.length <= MOST_ON_RING) {
    const size = clamp(Math.min(area.width, area.height) / (nodes.length > 3 ? 4.4 : 3), 40, 104)
    const below = { ...area, y: area.y + size * 0.3, height: area.height - size * 0.4 }
    return { size, spots: circle(inset(below, 12, 0), nodes, size / 2, 1.8) }
  }
  const cells = grid(area, nodes.length)
  const size = Math.min((cells[0]?.width ?? 0) * 0.8, (cells[0]?.height ?? 0) * 0.76)
  const spotIn = (cell: Box): Spot => ({ x: middleOf(cell).x, y: middleOf(cell).y + size * 0.1, r: size / 2 })
  return { size, spots: new Map(cells.map((cell, i) => [nodes[i] ?? '', spotIn(cell)])) }
}

/** One or two nodes and a client stand on the floor, below the states of seq-kv. */
export function layOutAroundStore(room: Room, client: ProcessId, processes: readonly Standing[]): StageLayout {
  const { width, height, narrow } = room
  const usual = layOutStage(room, client, processes)
  const nodes = processes.filter(({ id, beside }) => beside === null && !SERVICES.some((name) => name === id))
  const all = inset({ x: 0, y: 0, width, height }, narrow ? 8 : Math.max(20, (width - 1300) / 2), 14)
  const left = narrow ? 0 : Math.max(230, all.width * 0.26)
  const area = { ...all, x: all.x + left, width: all.width - left, height: narrow ? all.height - 150 : all.height - 22 }
  const service = { width: area.width, height: clamp(height * 0.36, 122, 170) }
  const size = Math.min(130, height * (narrow ? 0.16 : 0.28))
  const spots = new Map<ProcessId, Spot>([
    ['seq-kv', { x: middleOf(area).x, y: area.y + service.height / 2, ...service }],
  ])
  const cells = row(area, nodes.length, area.width / 2)
  const indent = narrow ? area.width / 4 : area.width / (area.width > 700 ? 6 : 10)
  for (const [i, cell] of cells.entries())
    spots.set(nodes[i]?.id ?? '', { x: cell.x + indent, y: area.y + area.height - size / 2, r: size / 2 })
  const lobby = narrow ? usual.lobby : { ...usual.lobby, x: all.x, width: left + 20 }
  const { x = 0, y = 0 } = usual.spots.get(client) ?? {}
  spots.set(client, { x: narrow ? x : lobby.x + lobby.width - 56, y, width: usual.person / 2, height: usual.person })
  const speech = narrow ? 0 : area.width / 2 - indent - size * 0.56
  const pane = narrow ? null : { x: all.x + 20, y: all.y + 12, width: left - 80, height: service.height - 30 }
  return { ...usual, spots, area, lobby, aside: null, size, service, speech, pane, floor: area.y + area.height - 14 }
}
