import { linkKey } from './link-key.ts'

type Ids = readonly string[]

interface Link {
  from: string
  to: string
}

type Processes = readonly { id: string; role?: string; beside?: string | null }[]

/** The part of a frame's world that decides the sides. */
interface Network {
  processes: Processes
  cuts: readonly Link[]
}

/** How the cuts partition the servers. */
export interface Division {
  /** Servers that can talk both ways, directly or through others. One group: the network is whole. */
  groups: readonly Ids[]
  /** Every cut link between servers. */
  pairs: readonly CutPair[]
  /** Cuts between different groups. */
  between: readonly CutPair[]
  /** Cuts within a group, where an indirect route remains. */
  within: readonly CutPair[]
}

/** Two servers that cannot talk; which of the two ways is cut. */
export interface CutPair {
  a: string
  b: string
  ab: boolean
  ba: boolean
}

/** More cut links would slow down every frame. */
export const MOST_CUT_LINKS = 20_000

/** The processes that can be partitioned. Clients follow their server. */
export const serversOf = (processes: Processes): string[] =>
  processes.filter(({ beside, role }) => !beside && role !== 'client').map(({ id }) => id)

/** The servers that can talk both ways, directly or through others. The first server's side comes first. */
export const sidesOf = ({ processes, cuts }: Network): string[][] =>
  components(serversOf(processes), new Set(cuts.map(keyOf)))

/** The side that the others are cut off from: the largest, and among equals the last. */
export const mainSide = <Side extends Ids>(sides: readonly Side[]): Side | undefined =>
  sides.toSorted((a, b) => a.length - b.length).at(-1)

/** The servers that words and pictures call cut off. None if the network is whole. */
export function cutOffServers(network: Network): string[] {
  const main = new Set(mainSide(sidesOf(network)))
  return serversOf(network.processes).filter((id) => !main.has(id))
}

/** These servers in the order in which each side stands together, as near as possible to its usual place. */
export function bySides(servers: Ids, { cuts }: Pick<Network, 'cuts'>): string[] {
  const middle = (side: Ids) => side.reduce((sum, id) => sum + servers.indexOf(id), 0) / side.length
  return components(servers, new Set(cuts.map(keyOf)))
    .toSorted((a, b) => middle(a) - middle(b))
    .flat()
}

/** `clients` have links of their own but pass nothing on. Each joins the largest group that it can reach. */
export function divide(servers: Ids, cuts: readonly Link[], clients: Ids = []): Division {
  const cut = new Set(cuts.map(keyOf))
  const groups = components(servers, cut)
  const bySize = groups.toSorted((a, b) => b.length - a.length)
  for (const client of clients) {
    const group = bySize.find((ids) => ids.some((id) => !clients.includes(id) && !isApart(cut, client, id)))
    if (group === undefined) groups.push([client])
    else group.push(client)
  }
  const pairs = cutPairs([...servers, ...clients], cuts, cut)
  const groupOf = new Map(groups.flatMap((group, i) => group.map((id) => [id, i] as const)))
  const isBetween = ({ a, b }: CutPair) => groupOf.get(a) !== groupOf.get(b)
  return { groups, pairs, between: pairs.filter(isBetween), within: pairs.filter((pair) => !isBetween(pair)) }
}

/** The cut links between these servers, in the directions given, including those of their clients. */
export function linksToMend({ processes, cuts }: Network, pairs: readonly Link[]): Link[] {
  const wanted = new Set(pairs.map(keyOf))
  const homes = new Map(processes.map(({ id, beside }) => [id, beside ?? id]))
  return cuts.filter(({ from, to }) => wanted.has(linkKey(homes.get(from) ?? from, homes.get(to) ?? to)))
}

/**
 * All links between these servers and their clients, or none if all are cut. It names those that are cut too, because
 * the picture may be behind a heal.
 */
export function linksToCut({ processes, cuts }: Network, pairs: readonly Link[]): Link[] {
  const links = withClients(processes, pairs)
  return without(links, cuts).length === 0 ? [] : links
}

/** The links to cut so that a new process starts on the side of the server `host`. Clients have no links to each other. */
export function cutsOfNewcomer(network: Network, { id, beside }: Processes[number], host: string): Link[] {
  const { processes, cuts } = network
  if (cuts.length === 0) return []
  const side = new Set(sidesOf(network).find((ids) => ids.includes(host)))
  const beyond = new Set(
    processes.flatMap((one) => (side.has(one.beside ?? one.id) || (beside && one.beside) ? [] : one.id)),
  )
  return [
    ...cuts.filter(({ from, to }) => from === host && beyond.has(to)).map(({ to }) => ({ from: id, to })),
    ...cuts.filter(({ from, to }) => to === host && beyond.has(from)).map(({ from }) => ({ from, to: id })),
  ]
}

/** Expands server-to-server links to include those of their clients. */
export function withClients(processes: Processes, pairs: readonly Link[]): Link[] {
  const clients = new Map<string, string[]>()
  for (const { id, beside } of processes) if (beside) clients.set(beside, [...(clients.get(beside) ?? []), id])
  return pairs.flatMap(({ from, to }) => [
    { from, to },
    ...(clients.get(from) ?? []).map((client) => ({ from: client, to })),
    ...(clients.get(to) ?? []).map((client) => ({ from, to: client })),
  ])
}

/** The links from each of these to each of those. */
export function pairsFrom(these: Ids, those: Ids): Link[] {
  const links: Link[] = []
  for (const from of these) for (const to of those) if (to !== from) links.push({ from, to })
  return links
}

/** All links, both ways, between different groups. */
export const pairsAcross = (groups: readonly Ids[]): Link[] =>
  groups.flatMap((group, i) => groups.flatMap((other, j) => (i === j ? [] : pairsFrom(group, other))))

/** The links to cut to isolate a process. A server keeps its clients; an isolated client loses its server too. */
export function linksAround(processes: Processes, id: string): Link[] {
  const unattached = processes.flatMap((one) => (one.beside ? [] : one.id))
  const pairs = pairsAcross([[id], unattached.filter((other) => other !== id)])
  return unattached.includes(id) ? withClients(processes, pairs) : pairs
}

export const keyOf = ({ from, to }: Link): string => linkKey(from, to)

export function without(links: readonly Link[], others: readonly Link[]): Link[] {
  const known = new Set(others.map(keyOf))
  return links.filter((link) => !known.has(keyOf(link)))
}

export function among(links: readonly Link[], others: readonly Link[]): Link[] {
  const known = new Set(others.map(keyOf))
  return links.filter((link) => known.has(keyOf(link)))
}

const isApart = (cut: ReadonlySet<string>, a: string, b: string): boolean =>
  cut.has(linkKey(a, b)) || cut.has(linkKey(b, a))

function cutPairs(ids: Ids, cuts: readonly Link[], cut: ReadonlySet<string>): CutPair[] {
  const places = new Map(ids.map((id, i) => [id, i]))
  return cuts.flatMap(({ from, to }) => {
    const i = places.get(from)
    const j = places.get(to)
    const isBoth = cut.has(linkKey(to, from))
    if (i === undefined || j === undefined || (i >= j && isBoth)) return []
    return i < j ? { a: from, b: to, ab: true, ba: isBoth } : { a: to, b: from, ab: false, ba: true }
  })
}

function components(servers: Ids, cut: ReadonlySet<string>): string[][] {
  const left = new Set(servers)
  const groups: string[][] = []
  for (const first of servers) {
    if (!left.delete(first)) continue
    const group = new Set([first])
    for (const a of group) for (const b of left) if (!isApart(cut, a, b) && left.delete(b)) group.add(b)
    groups.push(servers.filter((id) => group.has(id)))
  }
  return groups
}
