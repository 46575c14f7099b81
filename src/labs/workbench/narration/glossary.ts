import { glossaryOf } from '../../../kit/index.ts'

export const glossary = glossaryOf({
  handler: {
    forms: ['handlers'],
    says: 'A function of your program that runs when a message arrives or a timer expires. It never waits.',
    source: 'this lab',
  },
  idempotent: {
    forms: ['idempotence'],
    says: 'Doing it twice has the same effect as doing it once, so a repeated message does no harm.',
    source: 'RFC 9110, §9.2.2',
  },
  shrinking: {
    forms: ['shrunk'],
    says: 'Removing faults, requests and servers from a failed run for as long as it still fails.',
    source: 'Zeller and Hildebrandt 2002',
  },
  'compare and set': {
    forms: ['cas'],
    says: 'Writes a new value only if the key still holds the expected one.',
    source: 'Herlihy 1991',
  },
})
