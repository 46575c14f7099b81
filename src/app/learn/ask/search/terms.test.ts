import { expect, test } from 'vitest'
import { termsOf } from './terms.ts'

test.each([
  'neighbour neighbours neighbouring neighbor neighboring',
  'colour coloured colourful colored',
  'behaviour behavioural behavioral',
  'serialiser serialisers serializer',
  'organisational organizational',
  'analyse analysed analysing analyser analyze',
  'centre centres centred centring centered',
  'catalogue catalogs',
  'acknowledge acknowledgement acknowledgment',
  'cancelled canceled',
  'string strings',
  'resource resources',
])('these are one term: %s', (words) => {
  const [first = [], ...others] = words.split(' ').map(termsOf)
  expect(first).toHaveLength(1)
  expect(others).toEqual(others.map(() => first))
})
