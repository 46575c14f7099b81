import { numberOf } from '../protocol/config.ts'

const NAMES = ['blue', 'green', 'violet', 'orange', 'pink', 'teal', 'gold']

const nameOf = (client: string | null): string =>
  client === null ? 'grey' : (NAMES[(numberOf(client) + NAMES.length - 1) % NAMES.length] ?? 'grey')

/** A client's colour, which its session, znodes, watches and messages share. */
export const colorOf = (client: string | null): string => `var(--${nameOf(client)})`
export const softOf = (client: string | null): string => `var(--${nameOf(client)}-soft)`
