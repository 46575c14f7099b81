import { expect, it } from 'vitest'
import { layOutSandbox } from '../../view/sandbox/layout.ts'

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5']
const FREE = { isStaged: false, banners: true, clients: true, applied: true, rules: false }
const STAGED = { isStaged: true, banners: false, clients: false, applied: false, rules: true }

it.each([
  [1240, 514],
  [883, 370],
  [1880, 860],
])('a beat that hides parts has the servers where free play has them, in a room of %i × %i', (width, height) => {
  const room = { width, height, narrow: false }
  expect(layOutSandbox(room, SERVERS, STAGED).spots).toEqual(layOutSandbox(room, SERVERS, FREE).spots)
})
