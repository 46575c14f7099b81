import { expect, it } from 'vitest'
import { readRecording } from '../trials/suite-of.ts'
import { compare } from '../trials/trials.ts'
import { simulated } from './simulated.ts'

it('the gossip lab’s preset agrees with the recording of Consul', async () => {
  const rows = compare(readRecording(new URL('recording.json', import.meta.url)), await simulated())
  expect(rows.filter(({ agrees }) => !agrees)).toEqual([])
})
