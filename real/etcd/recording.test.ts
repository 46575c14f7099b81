import { expect, it } from 'vitest'
import { readRecording } from '../trials/suite-of.ts'
import { compare } from '../trials/trials.ts'
import { simulated } from './simulated.ts'

it('the Raft lab’s preset agrees with the recording of etcd', async () => {
  const rows = compare(readRecording(new URL('recording.json', import.meta.url)), await simulated())
  expect(rows.filter(({ agrees }) => !agrees)).toEqual([])
})
