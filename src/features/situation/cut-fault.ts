import { linkKey } from '../../base/link-key.ts'
import { listOf } from '../narration/list-of.ts'
import { who } from '../../base/names.ts'
import { keyOf, mainSide, sidesOf, without } from '../../base/sides.ts'
import type { ProcessId } from '../../kernel/types.ts'
import type { WorldView } from '../narration/world-view.ts'
import type { Fault } from './fault.ts'
import { namesBySite } from '../sites/sites.ts'
import { cableLinks, isCableCut } from '../sites/site-commands.ts'

type Network = Pick<WorldView, 'processes' | 'cuts' | 'sites'>

/** `n1`, `n1 and n2`, `4 servers`. */
function namesOf(ids: readonly ProcessId[], plural = 'servers', names = ids.map((id) => who(id))): string {
  if (names.length > 3) return `${ids.length} ${plural}`
  return listOf(names, { empty: '' })
}

/** `n1 is down`, `n1 and n2 are down`. */
export function allAre(world: Network, ids: readonly ProcessId[], state: string): string {
  const names = namesBySite(world, ids)
  return `${namesOf(ids, 'servers', names)} ${names.length === 1 ? 'is' : 'are'} ${state}`
}

/** All cut links, as one fault. */
export function cutFault(world: Network): Fault[] {
  const { cuts } = world
  if (cuts.length === 0) return []
  const sides = sidesOf(world)
  const undo = [{ type: 'mend', links: cuts } as const]
  if (!isClean(world, sides)) return [{ id: 'cut', kind: 'partial-cut', undo, ...partialWords(world) }]
  const main = new Set(mainSide(sides))
  const about = [...new Set(cuts.flatMap(({ from, to }) => (main.has(to) ? from : [])))]
  const servers = sides.flat().filter((id) => !main.has(id))
  const apart = servers[0] ? servers : about
  // A cut between a caller and an instance, say, parts nobody from the servers.
  const whoIsApart = apart[0] ? allAre(world, apart, 'cut off') : partialWords(world).clause
  const clause = sides.length > 2 ? `the network is cut into ${sides.length} sides` : whoIsApart
  return [{ id: 'cut', kind: 'cut', label: 'Cut', clause, about, undo }]
}

/** Whether each link is cut both ways, and each process reaches all of a side or none of it. */
function isClean({ processes, cuts }: Network, sides: readonly (readonly ProcessId[])[]): boolean {
  const cut = new Set(cuts.map(keyOf))
  if (cuts.some(({ from, to }) => !cut.has(linkKey(to, from)))) return false
  const sideOf = new Map(sides.flatMap((side) => side.map((id) => [id, side] as const)))
  if (cuts.some(({ from, to }) => sideOf.has(from) && sideOf.get(from) === sideOf.get(to))) return false
  return processes.every(
    ({ id, beside }) =>
      sideOf.has(id) ||
      sides.every((side) => {
        const isApart = beside === null ? cut.has(linkKey(id, side[0] ?? '')) : sideOf.get(beside) !== side
        return side.every((server) => cut.has(linkKey(id, server)) === isApart)
      }),
  )
}

/** `cable between Dublin and Paris`, for each cable that is cut. None if other links are cut too. */
export function cutCables(world: Network): string[] {
  const { sites = [], cuts } = world
  const cables = sites.flatMap((one, a) =>
    sites.flatMap((other, b) =>
      a < b && isCableCut(world, a, b)
        ? { text: `cable between ${one.name} and ${other.name}`, links: cableLinks(world, a, b) }
        : [],
    ),
  )
  const inCables = cables.flatMap(({ links }) => links)
  return cables[0] && without(cuts, inCables).length === 0 ? cables.map(({ text }) => text) : []
}

function partialWords(world: Network): Pick<Fault, 'label' | 'clause' | 'about'> {
  const { processes, cuts } = world
  const cut = new Set(cuts.map(keyOf))
  const homes = new Map(processes.map(({ id, beside }) => [id, beside ?? id]))
  // A client's link that is cut together with its server's is not told.
  const links = cuts.filter(({ from, to }) => {
    const home = linkKey(homes.get(from) ?? from, homes.get(to) ?? to)
    return home === linkKey(from, to) || !cut.has(home)
  })
  const oneWay = links.filter(({ from, to }) => !cut.has(linkKey(to, from)))
  const senders = new Set(links.map(({ from }) => from))
  const receivers = new Set(links.map(({ to }) => to))
  const about = [...new Set([...senders, ...receivers])]
  const cables = cutCables(world)
  if (cables.length === 1) return { label: 'Cut cable', clause: `the ${cables[0]} is cut`, about }
  if (cables.length > 1) return { label: 'Cut cables', clause: `${cables.length} cables are cut`, about }
  if (oneWay.length === links.length && (senders.size === 1 || receivers.size === 1)) {
    const clause = `messages from ${namesOf([...senders], 'others')} do not reach ${namesOf([...receivers], 'others')}`
    const label = links.length === 1 ? `One-way cut: ${about.map((id) => who(id)).join(' to ')}` : 'One-way cut'
    return { label, clause, about }
  }
  const client = processes.find(({ id, beside }) => beside !== null && cut.has(linkKey(id, beside)))?.id
  if (client !== undefined && oneWay.length === 0 && links.every(({ from, to }) => from === client || to === client))
    return {
      label: about.length === 2 ? `Cut link: ${namesOf(about)}` : 'Cut links',
      clause: `${who(client)} is cut off from ${namesOf(about.filter((id) => id !== client))}`,
      about,
    }
  const pairs = (links.length + oneWay.length) / 2
  const ways = oneWay.length === 0 ? '' : oneWay.length === links.length ? ' one way' : `, ${oneWay.length} one way`
  return pairs === 1
    ? { label: `Cut link: ${namesOf(about)}`, clause: `the link between ${namesOf(about)} is cut`, about }
    : { label: 'Cut links', clause: `${pairs} links are cut${ways}`, about }
}
