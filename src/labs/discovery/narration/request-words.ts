import type { Operation, Outcome } from '../protocol/state.ts'
import { operationText } from './story.ts'

const QUERIES = {
  where: 'foo’s addresses',
  health: 'foo’s health',
  config: 'foo’s configuration',
  leader: 'foo’s leader',
}

export function requestWords(what: Operation, outcome: Outcome | undefined) {
  if (what.type === 'write') return { request: `change to the registry (${operationText(what)})`, success: 'is saved' }
  if (what.type !== 'ask')
    return { request: `query for ${QUERIES[what.type]}`, success: 'is answered', refusal: 'gets no answer' }
  const refusal = what.each === true ? `gets ${outcome?.text}` : 'fails'
  return { request: 'call to foo', success: 'is answered', refusal, wrong: 'goes to a dead address' }
}
