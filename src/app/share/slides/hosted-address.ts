import { fail, ok, type Result } from '../../../base/result.ts'
import { publicAddress } from './subject.ts'

export const EXAMPLE_ADDRESS = 'https://example.edu/netsplit/'
const MOST_CHARACTERS = 200

/** Reads the address of a hosted copy as a user types it. Without a scheme it is HTTPS. */
export function readHostedAddress(typed: string): Result<string> {
  const text = typed.trim()
  const whole = text.includes('://') ? text : `https://${text}`
  if (!/^https?:\/\/[^\s/@]+(\/.*)?$/i.test(whole) || !URL.canParse(whole))
    return fail(`Expected a web address, such as ${EXAMPLE_ADDRESS}`)
  if (/[?#]/.test(whole)) return fail('Expected the address without the part from ? or # on.')
  const address = publicAddress(new URL(whole))
  if (address === '') return fail('This address works only on this computer. Expected one that phones can open.')
  return address.length > MOST_CHARACTERS
    ? fail(`Expected an address of at most ${MOST_CHARACTERS} characters, found ${address.length}.`)
    : ok(address)
}
