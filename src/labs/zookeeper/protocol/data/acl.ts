import { sha1 } from '@noble/hashes/legacy.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'

/** `perms` has the letters of create, delete, read, write and admin, in the order `cdrwa`. */
export interface AclEntry {
  readonly scheme: string
  readonly id: string
  readonly perms: string
}
export type Acl = readonly AclEntry[]

/** What a connection has proven: its address, and `user:hash` for each `addauth digest`. */
export interface Identity {
  readonly ip: string
  readonly digests: readonly string[]
}

export const OPEN_ACL: Acl = [{ scheme: 'world', id: 'anyone', perms: 'cdrwa' }]

/** Only the znode's own list counts: ACLs are not inherited. */
export function allows(acl: Acl, permission: string, who: Identity): boolean {
  return acl.some(
    ({ scheme, id, perms }) =>
      perms.includes(permission) &&
      (scheme === 'world' || (scheme === 'digest' ? who.digests.includes(id) : inNetwork(who.ip, id))),
  )
}

/** Drops duplicates and replaces `auth` with the caller's digests. Null if the list is invalid. */
export function resolveAcl(acl: Acl, who: Identity): Acl | null {
  const unique = new Map(acl.map((entry) => [aclText([entry]), entry]))
  const resolved: AclEntry[] = []
  for (const entry of unique.values()) {
    if (entry.scheme === 'auth' && who.digests.length > 0)
      resolved.push(...who.digests.map((id) => ({ scheme: 'digest', id, perms: entry.perms })))
    else if (isValid(entry)) resolved.push(entry)
    else return null
  }
  return resolved.length === 0 ? null : resolved
}

function isValid({ scheme, id }: AclEntry): boolean {
  if (scheme === 'digest') return id.replace(/:+$/, '').split(':').length === 2
  return scheme === 'ip' ? networkOf(id) !== null : scheme === 'world' && id === 'anyone'
}

function networkOf(text: string): { address: number; bits: number } | null {
  const found = /^(\d+)\.(\d+)\.(\d+)\.(\d+)(?:\/(\d+))?$/.exec(text)
  const bytes = found?.slice(1, 5).map(Number) ?? []
  const bits = Number(found?.[5] ?? 32)
  if (found === null || bits > 32 || bytes.some((byte) => byte > 255)) return null
  return { address: bytes.reduce((sum, byte) => (sum << 8) | byte), bits }
}

function inNetwork(ip: string, text: string): boolean {
  const own = networkOf(ip)
  const network = networkOf(text)
  if (own === null || network === null) return false
  return network.bits === 0 || (own.address ^ network.address) >>> (32 - network.bits) === 0
}

/** `alice:secret` becomes `alice:` and the SHA-1 of the whole text in base 64. */
export function digestOf(credentials: string): string {
  const bits = [...sha1(utf8ToBytes(credentials))].map((byte) => byte.toString(2).padStart(8, '0')).join('')
  const letters = `${bits}00`.replace(/.{6}/g, (six) => BASE64.charAt(Number.parseInt(six, 2)))
  return `${credentials.split(':')[0]}:${letters}=`
}

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

export const aclText = (acl: Acl): string => acl.map(({ scheme, id, perms }) => `${scheme}:${id}:${perms}`).join(',')

/** Reads `scheme:id:perms,…` as zkCli does. It skips what is malformed, with a warning. */
export function parseAcl(text: string): { acl: Acl; warnings: string[] } {
  const acl: AclEntry[] = []
  const warnings: string[] = []
  for (const entry of text.replace(/,+$/, '').split(',')) {
    const [, scheme, id = '', letters = ''] = /^([^:]*):(.*):([^:]*)$/s.exec(entry) ?? []
    if (scheme === undefined) warnings.push(`${entry} does not have the form scheme:id:perm`)
    else acl.push({ scheme, id, perms: 'cdrwa'.replace(/./g, (letter) => (letters.includes(letter) ? letter : '')) })
    for (const letter of letters.replace(/[cdrwa]/g, '')) warnings.push(`Unknown perm type: ${letter}`)
  }
  return { acl, warnings }
}
