import type { ProcessId } from '../../../../kit/index.ts'
import type { Version } from '../../protocol/store/versions.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { dotText } from '../../protocol/store/versions.ts'

/** A version of a key that some replica still stores. */
export interface VersionNode {
  /** The write that created it: `n1:3`. */
  dot: string
  value: string | null
  version: Version
  holders: readonly { server: ProcessId; hintFor: ProcessId | null }[]
  /** The versions that supersede it, according to the replicas' version vectors. */
  after: readonly string[]
  /** The depth in the graph; 0 for a version with no predecessor. */
  depth: number
}

/**
 * The causal graph of a key's versions across replicas. A version is superseded if an object's vector covers its dot
 * but the object does not hold it. Unconnected versions are concurrent.
 */
export function versionGraph(key: KeyView): VersionNode[] {
  const nodes = new Map<string, { version: Version; holders: VersionNode['holders'][number][]; after: Set<string> }>()
  for (const { server, hintFor, versions } of key.copies) {
    for (const version of versions.siblings) {
      const name = dotText(version.dot)
      const node = nodes.get(name) ?? { version, holders: [], after: new Set<string>() }
      node.holders.push({ server, hintFor })
      nodes.set(name, node)
    }
  }
  for (const { versions } of key.copies) {
    const held = new Set(versions.siblings.map(({ dot }) => dotText(dot)))
    for (const [name, node] of nodes) {
      if (held.has(name) || !isCovered(versions.clock, name)) continue
      for (const later of held) if (!stoodBeside(key, name, later)) node.after.add(later)
    }
  }
  return [...nodes].map(([dot, { version, holders, after }]) => ({
    dot,
    value: version.value,
    version,
    holders,
    after: [...after],
    depth: depthOf(dot, nodes),
  }))
}

function isCovered(clock: Readonly<Record<string, number>>, name: string): boolean {
  const at = name.lastIndexOf(':')
  return (clock[name.slice(0, at)] ?? 0) >= Number(name.slice(at + 1))
}

/** Whether some replica holds both: then neither superseded the other. */
const stoodBeside = (key: KeyView, a: string, b: string): boolean =>
  key.copies.some(({ versions }) => {
    const names = versions.siblings.map(({ dot }) => dotText(dot))
    return names.includes(a) && names.includes(b)
  })

function depthOf(
  dot: string,
  nodes: ReadonlyMap<string, { after: ReadonlySet<string> }>,
  seen: readonly string[] = [],
): number {
  let depth = 0
  for (const [name, { after }] of nodes) {
    if (after.has(dot) && !seen.includes(name)) depth = Math.max(depth, 1 + depthOf(name, nodes, [...seen, dot]))
  }
  return depth
}
