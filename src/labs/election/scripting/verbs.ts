import { keyVerb, pairVerb, type Requests, serverVerb, type Verb } from '../../../kit/index.ts'
import type { Election } from '../types.ts'

export const elect = serverVerb<Election>('elect', 'n1', 'The server starts an election.')
export const request = serverVerb<Election>('request', 'n1', 'The server asks for the lock.')

export const storeVerbs: readonly Verb<Election>[] = [
  pairVerb<Election>(
    { name: 'write', says: 'A client asks the bully’s leader to save a value.', example: { write: 'x = 5' } },
    (key, value) => ({ type: 'write', key, value }),
  ),
  keyVerb<Election>(
    { name: 'read', says: 'A client asks the bully’s leader for a value.', example: { read: 'x' } },
    (key) => ({ type: 'read', key }),
  ),
]

export const requests: Requests<Election['action']['type'], Election['operation']['type']> = {
  actions: { elect: [], request: [] },
  operations: { write: ['key', 'value'], read: ['key'] },
}
