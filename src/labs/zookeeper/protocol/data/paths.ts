export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'
export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
export const childOf = (path: string, name: string): string => (path === '/' ? `/${name}` : `${path}/${name}`)

/** The number that the server appended to a sequential znode, or null. */
export const sequenceOf = (name: string): number | null => (/\d{10}$/.test(name) ? Number(name.slice(-10)) : null)

/** Why the client library refuses this path, in its own words (`PathUtils`), or null. */
export function pathProblem(given: string, sequential = false): string | null {
  const path = sequential ? `${given}1` : given
  if (path === '') return 'Path length must be > 0'
  if (!path.startsWith('/')) return 'Path must start with / character'
  if (path === '/') return null
  if (path.endsWith('/')) return 'Path must not end with / character'
  const found = FORBIDDEN.exec(path)
  if (found === null) return null
  const [text] = found
  const reason =
    text === '//' ? 'empty node name specified' : text.startsWith('/') ? 'relative paths not allowed' : null
  const character = text === '\0' ? 'null character not allowed' : 'invalid character'
  return `Invalid path string "${path}" caused by ${reason ?? character} @${found.index + text.length - 1}`
}

const FORBIDDEN = /\/\/|\/\.\.?(?=\/|$)|[^\x20-\x7e\xa0-\ud7ff\uf900-\uffef]/

/** Orders texts, given oldest first, as a Java `HashSet` with room for `capacity` does. ZooKeeper keeps names in those. */
export function inHashOrder(texts: readonly string[], capacity: number): string[] {
  const mask = tableSize(capacity) - 1
  const placed = texts.map((text) => ({ text, bucket: javaHash(text) & mask }))
  return placed.toSorted((a, b) => a.bucket - b.bucket).map(({ text }) => text)
}

function tableSize(atLeast: number): number {
  let size = 1
  while (size < atLeast) size *= 2
  return size
}

function javaHash(text: string): number {
  let hash = 0
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0
  return hash ^ (hash >>> 16)
}
