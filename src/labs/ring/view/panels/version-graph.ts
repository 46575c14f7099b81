import { covers, dotText, type Version } from '../../protocol/store/versions.ts'
import type { KeyView } from '../../view-model/view-types.ts'

/** A version of a key that some replica still stores. */
export interface VersionNode {
  /** The write that created it: `n1:3`. */
  dot: string
  value: string | null
  version: Version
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
  const all = key.copies.flatMap(({ versions }) => versions.siblings)
  const nodes = new Map(all.map((version) => [dotText(version.dot), { version, after: new Set<string>() }]))
  for (const { versions } of key.copies) {
    const held = new Set(versions.siblings.map(({ dot }) => dotText(dot)))
    for (const [name, node] of nodes) {
      if (held.has(name) || !covers(versions.clock, node.version.dot)) continue
      for (const later of held) if (!stoodBeside(key, name, later)) node.after.add(later)
    }
  }
  return [...nodes].map(([dot, { version, after }]) => ({
    dot,
    value: version.value,
    version,
    after: [...after],
    depth: depthOf(dot, nodes),
  }))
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
